package io.ringkv.node.core.service.copy;

import io.ringkv.model.access.Catalog;
import io.ringkv.model.actor.NodesOnly;
import io.ringkv.model.memory.Purpose;
import io.ringkv.model.request.CopyStep;
import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.cluster.peer.Peers;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.config.NodePorts;
import io.ringkv.node.core.service.backup.Backups;
import io.ringkv.node.core.service.rounds.Primaries;
import io.ringkv.node.core.service.turn.Service;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.redis.rdb.RdbTarget;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Handles the {@link CopyStep}s of {@code BACKUP}: those of a node's own clients, and those that other nodes send to a primary. */
public final class LiveCopies implements Service {
    /** Longer than a replica may stop reading. */
    private static final long IDLE_TIMEOUT_NANOS = 90_000_000_000L;

    private static final Reply ENDED = Reply.error(
            ErrorCode.BAD_ARGUMENT,
            "this node has no such live copy; start one with BACKUP FOLLOW");

    private record Open(long connection, CopyRelay relay) {}

    private final NodePorts ports;
    private final Backups backups;
    private final CopySources sources;
    private final Supplier<Catalog> catalog;
    private final Primaries primaries;

    /** The primaries limit their number. */
    private final Map<String, Open> byId = new LinkedHashMap<>();

    public LiveCopies(
            NodeConfig config,
            NodePorts ports,
            DurableView views,
            Peers peers,
            Backups backups,
            CopySources sources,
            Supplier<Catalog> catalog) {
        this.ports = ports;
        this.backups = backups;
        this.sources = sources;
        this.catalog = catalog;
        primaries = new Primaries(config, views, peers, sources::request);
    }

    public static boolean serves(Request backup) {
        return backup.argumentCount() > 1 && CopyStep.of(backup) != null;
    }

    /** @param isFromNode whether the connection belongs to another node */
    public void request(
            long now,
            long connection,
            boolean isFromNode,
            Request request,
            Consumer<Reply> onReply) {
        CopyStep step = Objects.requireNonNull(CopyStep.of(request));
        Open open = byId.get(request.argument(1));
        if (request.has(Option.FORWARDED) && isFromNode) {
            sources.request(now, request, onReply);
        } else if (request.has(Option.FORWARDED) || step.isOnlyForNodes()) {
            onReply.accept(NodesOnly.refusal(request.verb()));
        } else if (step == CopyStep.FOLLOW) {
            follow(now, connection, request, onReply);
        } else if (open == null) {
            onReply.accept(ENDED);
        } else if (step == CopyStep.CHANGES) {
            open.relay.poll(now, onReply);
        } else if (step == CopyStep.KEEP) {
            open.relay.use(now);
            onReply.accept(Reply.ok());
        } else {
            closeIf(now, open::equals);
            onReply.accept(Reply.ok());
        }
    }

    private void follow(long now, long connection, Request request, Consumer<Reply> onReply) {
        String targetName = request.argument(1);
        RdbTarget target = RdbTarget.parseAny(targetName);
        if (target == null) {
            onReply.accept(Reply.error(
                    ErrorCode.BAD_ARGUMENT,
                    "FOLLOW takes a target such as redis-7.4 or valkey-9.0"));
            return;
        }
        backups.begin(now, request, targetName, (reply, positions) -> {
            String id = reply.field("backup");
            if (id != null) {
                CopyRelay relay = new CopyRelay(
                        now,
                        id,
                        target,
                        primaries,
                        new CopiedDefinitions(target, Catalog.ofBackup(reply).libraries(), catalog),
                        ports.memory().reservation(Purpose.CHANGE_FEEDS));
                positions.forEach(relay::advance);
                byId.put(id, new Open(connection, relay));
            }
            onReply.accept(reply);
        });
    }

    private void closeIf(long now, Predicate<Open> condition) {
        for (Iterator<Open> all = byId.values().iterator(); all.hasNext(); ) {
            Open open = all.next();
            if (condition.test(open)) {
                all.remove();
                open.relay.close(now, ENDED);
            }
        }
    }

    @Override
    public void tick(long now) {
        sources.tick(now);
        closeIf(now, open -> now - open.relay.usedAt() > IDLE_TIMEOUT_NANOS);
        byId.values().forEach(open -> open.relay.tick(now));
    }

    /** A round needs a read confirmation, so call this before the confirmations of this event loop turn are requested. */
    @Override
    public void beginTurnEnd(long now) {
        if (!byId.isEmpty()) {
            byId.values().forEach(open -> open.relay.sendRequests(now));
        }
    }

    @Override
    public void endTurn(long now) {
        sources.endTurn(now);
        if (!byId.isEmpty()) {
            byId.values().forEach(open -> open.relay.endTurn(now));
        }
    }

    @Override
    public boolean hasPendingWork() {
        return !byId.isEmpty()
                && byId.values().stream().anyMatch(open -> open.relay.hasPendingWork());
    }

    @Override
    public void disconnected(long now, long connection) {
        closeIf(now, open -> open.connection == connection);
    }

    /** Discards all snapshots, because the store needs their disk space. The copies continue without them if they can. */
    public void diskFull() {
        sources.diskFull();
    }
}
