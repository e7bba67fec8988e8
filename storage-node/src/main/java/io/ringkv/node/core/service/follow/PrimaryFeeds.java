package io.ringkv.node.core.service.follow;

import io.ringkv.model.memory.MemoryAccount;
import io.ringkv.model.record.PageKeys;
import io.ringkv.model.record.Row;
import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.execution.append.AppendListener;
import io.ringkv.node.core.execution.buffer.WholeStrings;
import io.ringkv.node.core.execution.context.LocalSlots;
import io.ringkv.node.core.execution.serving.RequestPath;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.replication.primary.RoleTable;
import io.ringkv.node.core.replication.recovery.PrimaryRoles;
import io.ringkv.node.core.service.rounds.Primaries;
import io.ringkv.node.core.service.scan.MultiSlotReadBarrier;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;

import org.jspecify.annotations.Nullable;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The primary's side of change feeds: serves the nodes that poll, on behalf of their subscribers, for changes in this
 * node's slots.
 */
final class PrimaryFeeds implements AppendListener {
    /** Starts a feed at the current positions, and replies with them. */
    static final String START = "START";
    /** Starts a feed after the positions in the block. */
    static final String FROM = "FROM";
    /** Polls an open feed. */
    static final String NEXT = "NEXT";

    private static final int OPEN_MAX = 256;
    private static final long CONFIRM_TIMEOUT_NANOS = 2_000_000_000L;

    /**
     * A feed is closed this long after its last poll. A subscriber that reconnects sooner still finds the recently
     * written keys tracked.
     */
    private static final long IDLE_TIMEOUT_NANOS = 10_000_000_000L;

    private final NodeConfig config;
    private final MemoryAccount memory;
    private final DurableView views;
    private final PrimaryRoles roles;
    private final RoleTable table;
    private final WholeStrings strings;
    private final RequestPath requests;
    private final MultiSlotReadBarrier readBarrier;
    private final Map<String, PrimaryFeed> open = new LinkedHashMap<>();
    private long epoch = -1;
    /** Null while there are no subscribers, so that writes have no extra cost. */
    private @Nullable WrittenKeys written;

    private long usedAt;

    PrimaryFeeds(
            NodeConfig config,
            MemoryAccount memory,
            DurableView views,
            PrimaryRoles roles,
            LocalSlots storage,
            RequestPath requests) {
        this.table = storage.roles();
        this.config = config;
        this.memory = memory;
        this.views = views;
        this.roles = roles;
        this.strings = new WholeStrings(storage.rows(), config.bounds().limits().valueBytesMax());
        this.requests = requests;
        readBarrier = new MultiSlotReadBarrier(config.id(), views, roles, table, requests.reads);
    }

    /** Both nodes must have the same view. Otherwise a slot might be read by no primary. */
    void request(long now, Request request, Consumer<Reply> onReply) {
        endIfViewChanged();
        if (request.longOption(Option.EPOCH, -1) != epoch) {
            onReply.accept(Primaries.VIEW_CHANGED.with("epoch", epoch));
            return;
        }
        if (request.arguments().size() < 2) {
            throw new IllegalArgumentException(
                    "this request is internal to nodes, and needs a step and a feed id");
        }
        usedAt = now;
        String id = request.argument(1);
        Scope scope = Scope.of(request, 2);
        switch (request.argument(0)) {
            case START -> start(now, id, scope, onReply);
            case FROM -> {
                PrimaryFeed feed = begin(now, id, scope);
                feed.startAt(request.requiredValue());
                feed.poll(now, onReply);
            }
            case NEXT -> {
                PrimaryFeed feed = open.get(id);
                if (feed == null) {
                    onReply.accept(Reply.error(
                            ErrorCode.STALE_EPOCH, "this node has no feed for the subscriber"));
                } else {
                    feed.poll(now, onReply);
                }
            }
            default -> throw new IllegalArgumentException("there is no such step");
        }
    }

    /**
     * Every write after the reply must reach the subscriber. So the reply has the current positions, and waits until
     * they are committed and majorities have confirmed the terms.
     */
    private void start(long now, String id, Scope scope, Consumer<Reply> onReply) {
        Reply refusal = readBarrier.refusal();
        if (refusal != null) {
            onReply.accept(refusal);
            return;
        }
        PrimaryFeed unused = begin(now, id, scope);
        SlotVersions positions = new SlotVersions();
        scope.slots().forEach(slot -> {
            PrimaryRole role = table.of(slot);
            if (role != null) {
                positions.add(slot, role.newest());
            }
        });
        Reply started = Reply.ok().withBlock(positions.encode());
        readBarrier.add(now, now + CONFIRM_TIMEOUT_NANOS, started, onReply);
    }

    private PrimaryFeed begin(long now, String id, Scope scope) {
        end(id);
        if (open.size() >= OPEN_MAX) {
            end(open.keySet().iterator().next());
        }
        WrittenKeys recentKeys = written;
        if (recentKeys == null) {
            recentKeys = new WrittenKeys(roles.all(), memory);
            written = recentKeys;
            requests.writes.log.addListener(this);
        }
        PrimaryFeed feed =
                new PrimaryFeed(config.rules(), table, strings, recentKeys, scope, memory, now);
        open.put(id, feed);
        return feed;
    }

    private void end(String id) {
        PrimaryFeed ended = open.remove(id);
        if (ended != null) {
            ended.end();
        }
    }

    @Override
    public void appended(PrimaryRole role, Key key, Row row) {
        if (PageKeys.isReserved(key.bytes())) {
            return;
        }
        if (written != null && (row.holdsKey() || row.isTombstone())) {
            written.add(role, key, row.sequence());
        }
        for (PrimaryFeed feed : open.values()) {
            feed.appended(role, row.sequence());
        }
    }

    void tick(long now) {
        for (Iterator<PrimaryFeed> all = open.values().iterator(); all.hasNext(); ) {
            PrimaryFeed feed = all.next();
            if (now - feed.polledAt() > IDLE_TIMEOUT_NANOS) {
                all.remove();
                feed.end();
            }
        }
        if (written != null && open.isEmpty() && now - usedAt > IDLE_TIMEOUT_NANOS) {
            written.close();
            written = null;
            requests.writes.log.removeListener(this);
        }
    }

    private void endIfViewChanged() {
        if (epoch != views.epoch()) {
            epoch = views.epoch();
            Map<String, PrimaryFeed> ended = new LinkedHashMap<>(open);
            open.clear();
            ended.values().forEach(PrimaryFeed::end);
        }
    }

    void endTurn(long now) {
        readBarrier.endTurn(now);
        endIfViewChanged();
        open.values().forEach(feed -> feed.endTurn(now));
    }

    boolean hasPendingWork() {
        return !open.isEmpty() && open.values().stream().anyMatch(PrimaryFeed::hasPendingWork);
    }
}
