package io.ringkv.node.core.cluster.coordinator;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.ringkv.model.access.Catalog;
import io.ringkv.model.actor.Network;
import io.ringkv.model.legacy.ImpliedRules;
import io.ringkv.model.library.Libraries;
import io.ringkv.node.port.NodeDisk;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Tags;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.codec.RequestEncoder;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The users that this node enforces, the function libraries and the settings. It fetches them when the coordinator or a peer reports a newer
 * version, and saves them before enforcing them, so that a restart without a coordinator enforces the same users.
 * Changes that clients send here are forwarded to the coordinator.
 */
public final class CatalogSync {
    private static final long TIMEOUT_NANOS = 4_000_000_000L;
    private static final int PENDING_MAX = 100;
    private static final int LINE_BYTES_MAX = 8 << 10;

    private record Change(Consumer<Reply> respond, long deadline) {}

    private final Network network;
    private final NodeDisk disk;
    private final CoordinatorLink coordinator;
    private final Map<Long, Change> pending = new LinkedHashMap<>();
    private final Consumer<Catalog> onChange;
    private Catalog catalog = Catalog.NONE;
    private long fetchedVersion;
    private long lastChangeId;
    private long reportedVersion = Long.MAX_VALUE;
    private long lastTick;

    public CatalogSync(
            Network network,
            NodeDisk disk,
            CoordinatorLink coordinator,
            Consumer<Catalog> onChange) {
        this.onChange = onChange;
        this.network = network;
        this.disk = disk;
        this.coordinator = coordinator;
    }

    public Catalog catalog() {
        return catalog;
    }

    /** Enforces the users that were on disk at startup; {@link Catalog#UNKNOWN} for a new disk. */
    public void restore(Catalog saved) {
        fetchedVersion = saved.version();
        enforce(saved);
        if (!saved.isKnown()) {
            // Must be saved before any view: a saved view without a users file means that the
            // cluster has no users.
            disk.saveCatalog(saved);
        }
    }

    public Libraries libraries() {
        return catalog.libraries();
    }

    /** Whether this copy is as new as the coordinator last reported. */
    public boolean isCurrent() {
        return coordinator.registered() && catalog.version() >= reportedVersion;
    }

    private void enforce(Catalog next) {
        catalog = next;
        network.enforceCatalog(ImpliedRules.addTo(next));
        onChange.accept(next);
    }

    /** Handles the version that the leading coordinator reports, and fetches the users if it is newer. */
    public void onVersion(long version) {
        reportedVersion = version;
        if (version <= fetchedVersion) {
            return;
        }
        if (version == Catalog.NONE.version()) {
            // Nothing to fetch.
            save(Catalog.NONE);
            return;
        }
        coordinator.send(Request.builder(Verb.GET_USERS), (now, reply) -> received(reply));
    }

    /** Whether to fetch a peer's version. A new disk waits for the coordinator, because the peer may be behind too. */
    public boolean isBehind(long version) {
        return catalog.isKnown() && version > fetchedVersion;
    }

    /** Handles a reply to {@code GET_USERS}. */
    public void received(Reply reply) {
        byte[] block = reply.block();
        if (block != null) {
            save(Catalog.decode(block));
        }
    }

    private void save(Catalog received) {
        if (received.version() > fetchedVersion) {
            fetchedVersion = received.version();
            disk.saveCatalog(received);
        }
    }

    public void saved(Catalog saved) {
        if (saved.version() > catalog.version()) {
            enforce(saved);
            if (saved.version() > Catalog.NONE.version()) {
                coordinator.reportSoon();
            }
        }
    }

    /** Forwards a client's change to the leading coordinator. */
    public void change(long now, long connection, long sequence, Request request) {
        if (exceedsLineLimit(request)) {
            network.sendReply(
                    connection,
                    sequence,
                    Reply.error(
                            ErrorCode.TOO_LARGE,
                            "the user's name and rules are too long for one request; nothing was changed. Send the rules in several requests"));
            return;
        }
        forward(now, request, reply -> network.sendReply(connection, sequence, reply));
    }

    /** Forwards a validated change of the libraries. */
    public void change(Request request, Consumer<Reply> respond) {
        forward(lastTick, request, respond);
    }

    private void forward(long now, Request request, Consumer<Reply> respond) {
        if (pending.size() >= PENDING_MAX) {
            respond.accept(
                    Reply.error(
                            ErrorCode.OVERLOADED,
                            "too many changes of users wait for the coordinator; nothing was changed. Try again soon"));
            return;
        }
        if (!coordinator.registered()) {
            respond.accept(Reply.error(
                    ErrorCode.UNAVAILABLE,
                    "this node cannot reach a coordinator, which stores the users and libraries; nothing was"
                            + " changed. Try again soon"));
            return;
        }
        long number = ++lastChangeId;
        pending.put(number, new Change(respond, now + TIMEOUT_NANOS));
        coordinator.send(request.toBuilder(), (at, reply) -> {
            Change change = pending.remove(number);
            if (change != null) {
                change.respond.accept(reply.withTag(null));
            }
        });
    }

    public void tick(long now) {
        lastTick = now;
        if (pending.isEmpty()) {
            return;
        }
        // A reply may start the next change, so remove these first.
        List<Change> late = pending.values().stream()
                .filter(change -> change.deadline <= now)
                .toList();
        pending.values().removeAll(late);
        late.forEach(change -> change.respond.accept(timeoutError()));
    }

    private static Reply timeoutError() {
        return Reply.error(
                ErrorCode.TIMEOUT,
                "the coordinator did not answer in time, so the change may have been made. See"
                        + " LIST_USERS, FUNCTION LIST or CONFIG GET, then try again");
    }

    /** The coordinator would close this node's connection at such a line. RESP clients are not bound by its limit. */
    private static boolean exceedsLineLimit(Request request) {
        ByteBuf line = Unpooled.buffer();
        RequestEncoder.encode(request.withTag("0".repeat(Tags.CHARS_MAX)), line);
        return line.readableBytes() > LINE_BYTES_MAX;
    }
}
