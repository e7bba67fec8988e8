package io.ringkv.node.core.service.copy;

import io.ringkv.model.memory.MemoryAccount;
import io.ringkv.model.request.CopyStep;
import io.ringkv.node.core.cluster.peer.ClusterClock;
import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.config.Durability;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.execution.context.ClusterLinks;
import io.ringkv.node.core.execution.context.LocalSlots;
import io.ringkv.node.core.execution.serving.RequestPath;
import io.ringkv.node.core.execution.serving.WritePauses;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.replication.primary.RoleTable;
import io.ringkv.node.core.replication.recovery.PrimaryRoles;
import io.ringkv.node.core.service.backup.SnapshotListener;
import io.ringkv.node.core.service.rounds.Primaries;
import io.ringkv.node.core.service.scan.MultiSlotReadBarrier;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.redis.rdb.RdbTarget;

import org.jspecify.annotations.Nullable;

import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/** The primary's side of live copies: serves the nodes that poll for changes on behalf of their replicas. */
public final class CopySources implements SnapshotListener {
    /** Each one has a snapshot, which costs every write a lookup. */
    private static final int OPEN_MAX = 8;

    private static final long WAIT_NANOS_MAX = 2_000_000_000L;
    private static final long IDLE_TIMEOUT_NANOS = 30_000_000_000L;

    private static final Reply CANNOT_OPEN = Reply.error(
            ErrorCode.OVERLOADED,
            "the cluster has " + OPEN_MAX + " live copies already; stop one with REPLICAOF NO ONE");

    private final MemoryAccount memory;
    private final DurableView views;
    private final PrimaryRoles roles;
    private final RoleTable table;
    private final Rows rows;
    private final Durability durability;
    private final RequestPath requests;
    private final ClusterClock clock;
    private final MultiSlotReadBarrier readBarrier;
    private final Map<String, CopySource> open = new LinkedHashMap<>();
    private SlotSet ownSlots = SlotSet.NONE;
    private long epochOfOwnSlots = -1;

    public CopySources(
            NodeConfig config,
            MemoryAccount memory,
            ClusterLinks cluster,
            PrimaryRoles roles,
            LocalSlots storage,
            RequestPath requests) {
        this.clock = cluster.clock();
        this.rows = storage.rows();
        this.table = storage.roles();
        this.views = cluster.views();
        this.memory = memory;
        this.roles = roles;
        this.durability = config.durability();
        this.requests = requests;
        readBarrier = new MultiSlotReadBarrier(config.id(), views, roles, table, requests.reads);
    }

    @Override
    public Reply frozen(long now, String id, long atMs, String target) {
        CopySource source = open(now, id, target, roles.all());
        return source == null
                ? CANNOT_OPEN
                : Reply.ok().withBlock(source.freezeBase(now, ownSlots(), atMs));
    }

    @Override
    public void aborted(String id) {
        CopySource source = open.remove(id);
        if (source != null) {
            requests.writes.log.removeListener(source.tracker());
            source.close();
        }
    }

    private @Nullable CopySource open(
            long now, String id, String targetName, List<PrimaryRole> known) {
        aborted(id);
        RdbTarget target = RdbTarget.parseAny(targetName);
        if (target == null || open.size() >= OPEN_MAX) {
            return null;
        }
        CopySource source = new CopySource(now, id, target, rows, durability, known, memory);
        requests.writes.log.addListener(source.tracker());
        open.put(id, source);
        return source;
    }

    private SlotSet ownSlots() {
        if (epochOfOwnSlots != views.epoch()) {
            BitSet slots = new BitSet(SlotSet.SLOTS);
            roles.all().forEach(role -> slots.set(role.slotNumber()));
            ownSlots = SlotSet.of(slots);
            epochOfOwnSlots = views.epoch();
        }
        return ownSlots;
    }

    void request(long now, Request request, Consumer<Reply> onReply) {
        String id = request.argument(1);
        CopySource source = open.get(id);
        if (source != null) {
            source.use(now);
        }
        CopyStep step = Objects.requireNonNull(CopyStep.of(request));
        switch (step) {
            case ROUND, PREPARE -> prepare(now, step, request, onReply);
            case UNFOLLOW -> {
                requests.pauses.end(pauseOf(request));
                aborted(id);
                onReply.accept(Reply.ok());
            }
            case KEEP, FOLLOW -> onReply.accept(Reply.ok());
            case CHANGES, PAUSE, CAPTURE, RESUME -> {
                if (source != null && source.jointRound() == jointRound(request)) {
                    proceed(now, step, source, request, onReply);
                } else {
                    onReply.accept(CopySource.INTERRUPTED);
                }
            }
        }
    }

    /** A copy has the id of its first backup, whose pause would keep other backups from starting. */
    private static String pauseOf(Request request) {
        return "copy " + request.argument(1);
    }

    private static long jointRound(Request request) {
        return request.longOption(Option.POS, CopySource.ALONE);
    }

    /** The first request in a view has the copy's positions as its block, and the name of its target. */
    private void prepare(long now, CopyStep step, Request request, Consumer<Reply> onReply) {
        Reply refusal = refusal(request.longOption(Option.EPOCH, -1));
        byte[] positions = request.value();
        CopySource source = open.get(request.argument(1));
        if (refusal == null && source == null && positions != null && request.argumentCount() > 2) {
            source = open(now, request.argument(1), request.argument(2), List.of());
        }
        if (refusal != null || source == null) {
            onReply.accept(refusal == null ? CopySource.INTERRUPTED : refusal);
            return;
        }
        source.prepare(jointRound(request));
        if (positions != null) {
            source.resume(roles.all(), positions);
        }
        if (step == CopyStep.ROUND) {
            capture(now, source, request, onReply);
        } else {
            onReply.accept(Reply.ok());
        }
    }

    private void proceed(
            long now, CopyStep step, CopySource source, Request request, Consumer<Reply> onReply) {
        if (step == CopyStep.PAUSE) {
            requests.pauses.begin(now, pauseOf(request));
            requests.intents.whenNone(
                    now,
                    now + WritePauses.TIMEOUT_NANOS,
                    at -> onReply.accept(Reply.ok()),
                    onReply);
        } else if (step == CopyStep.CAPTURE) {
            capture(now, source, request, onReply);
        } else if (step == CopyStep.RESUME) {
            requests.pauses.end(pauseOf(request));
            onReply.accept(Reply.ok());
        } else {
            onReply.accept(source.read());
        }
    }

    private void capture(long now, CopySource source, Request request, Consumer<Reply> onReply) {
        long aborts = source.aborts();
        // An acknowledged transaction may still be in its intents.
        requests.intents.whenNone(
                now,
                now + WAIT_NANOS_MAX,
                at -> freeze(at, request, source, aborts, onReply),
                onReply);
    }

    /** Both nodes must have the same view. Otherwise a slot might be read by no primary. */
    private @Nullable Reply refusal(long epoch) {
        return epoch == views.epoch() ? readBarrier.refusal() : Primaries.VIEW_CHANGED;
    }

    /** The commands wait until the frozen rows are committed (rule F1), and majorities have confirmed the terms. */
    private void freeze(
            long now, Request request, CopySource source, long aborts, Consumer<Reply> onReply) {
        boolean isAlone = source.jointRound() == CopySource.ALONE;
        Reply refusal =
                source.aborts() == aborts && (isAlone || requests.pauses.isOn(pauseOf(request)))
                        ? refusal(request.longOption(Option.EPOCH, -1))
                        : CopySource.INTERRUPTED;
        if (refusal != null) {
            onReply.accept(refusal);
            return;
        }
        source.beginRound(now, clock.millis(now), ownSlots(), table);
        readBarrier.add(now, now + WAIT_NANOS_MAX, Reply.ok(), confirmed -> {
            if (source.aborts() != aborts) {
                onReply.accept(CopySource.INTERRUPTED);
            } else if (confirmed.isError()) {
                source.abortRound();
                onReply.accept(confirmed);
            } else {
                source.captured();
                onReply.accept(isAlone ? source.read() : confirmed);
            }
        });
        requests.pauses.end(pauseOf(request));
    }

    /** Returns the sequence above which a new primary would need the role's tombstones to continue the copies. */
    public long oldestSequenceIn(PrimaryRole role) {
        long oldest = Long.MAX_VALUE;
        for (CopySource source : open.values()) {
            oldest = Math.min(oldest, source.sequenceIn(role));
        }
        return oldest;
    }

    void tick(long now) {
        for (String id : List.copyOf(open.keySet())) {
            if (now - Objects.requireNonNull(open.get(id)).usedAt() > IDLE_TIMEOUT_NANOS) {
                aborted(id);
            }
        }
    }

    void endTurn(long now) {
        readBarrier.endTurn(now);
    }

    void diskFull() {
        open.values().forEach(CopySource::dropSnapshots);
    }
}
