package io.ringkv.node.core.execution.serving;

import io.ringkv.node.core.execution.context.LocalSlots;
import io.ringkv.node.core.execution.read.KeyPrefetch;
import io.ringkv.node.core.execution.write.LoadMeter;
import io.ringkv.node.core.execution.write.SharedWrites;
import io.ringkv.node.core.request.model.Forwarded;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.request.pending.OperationReplies;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.request.CommandAction;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.request.Level;

import org.jspecify.annotations.Nullable;

import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * Admits the data requests that arrive, prefetches them in batches, and passes each to its router: {@link OrderedRequests},
 * {@link SplitRequests} or {@link SlotRequests}.
 */
public final class DataRequests {

    /** The workers of a reliable queue move its elements to a second list. */
    private static final int BATCHED_KEYS_MAX = 2;

    private final SlotRequests slots;
    private final RequestAdmission admission;

    private final PrefetchBatch arrivals;
    private final HeldSlots held;
    private final Forwarder forwarder;
    private final OrderedRequests ordered;
    private final SharedWrites shared;

    private final SplitRequests splits;
    private final CommandSplitter splitter;
    private final CombinedAttempts combined;

    private final LoadMeter load;

    private long maintenanceRequests;

    DataRequests(
            LocalSlots storage,
            RequestAdmission admission,
            HeldSlots held,
            Forwarder forwarder,
            OrderedRequests ordered,
            SlotRequests slots,
            SharedWrites shared,
            SplitRequests splits,
            CommandSplitter splitter,
            CombinedAttempts combined,
            LoadMeter load) {

        this.admission = admission;
        this.arrivals = new PrefetchBatch(new KeyPrefetch(storage));
        this.held = held;
        this.forwarder = forwarder;
        this.ordered = ordered;
        this.slots = slots;
        this.shared = shared;
        this.splits = splits;
        this.splitter = splitter;
        this.combined = combined;
        this.load = load;
    }

    /** @param forwarded null unless another node has sent the request */
    public void admit(
            long now,
            long connection,
            long sequence,
            DataRequest received,
            @Nullable Forwarded forwarded) {
        Operation operation = admission.admit(now, connection, sequence, received, forwarded, null);
        if (operation != null) {
            arrive(now, operation);
        }
    }

    /** Executes a request of this node itself, and drops its reply. */
    public void submitMaintenance(long now, DataRequest request) {
        admit(now, OperationReplies.MAINTENANCE, ++maintenanceRequests, request, null);
        routeArrivals(now);
    }

    /** Queues a request of this node itself behind those that wait for its slot. */
    public void enqueue(long now, DataRequest request, Consumer<Reply> onReply) {
        Operation operation = admission.admit(
                now, OperationReplies.MAINTENANCE, ++maintenanceRequests, request, null, onReply);
        if (operation != null) {
            held.add(now, operation);
        }
    }

    private void arrive(long now, Operation operation) {
        DataRequest request = operation.request();
        if (request.isCrossSlot() && !request.isOrdered()) {
            routeArrivals(now);
            slots.add(now, operation);
            return;
        }
        if (request.isSplit()) {
            routeArrivals(now);
            splits.add(now, operation, part -> arrive(now, part));
            return;
        }
        if (request.isPerPrimary()) {
            split(now, operation);
            return;
        }
        if (!operation.isForwarded()) {
            combined.handOver(operation.slot(), operation.connection());
            if (request.isOrdered() && !request.isCrossSlot()) {
                load.countOrdered(operation, ordered.newestOpenSlot(operation.connection()));
            }
        }
        // Only simple requests are batched. Others may take long or get an immediate reply, which
        // their connection must know before it reads more requests.
        boolean canBatch = operation.level() == Level.QUORUM
                && (request.action() instanceof CommandAction command
                        ? command.keyCount() <= BATCHED_KEYS_MAX
                        : request.isRun()
                                || operation.verb() == Verb.GET
                                || operation.verb() == Verb.PUT);
        if (!arrivals.add(operation) || !canBatch) {
            routeArrivals(now);
        }
    }

    private void split(long now, Operation operation) {
        if (operation.isWrite() && operation.isForwarded()) {
            combined.serve(operation, part -> arrive(now, part));
            return;
        }
        routeArrivals(now);
        if (operation.isWrite()) {
            splitter.write(now, operation, part -> arrive(now, part));
        } else {
            splitter.read(now, operation);
        }
    }

    /**
     * Routes the batched requests. Must be called before any other request is handled, and before the end of the event
     * loop turn.
     */
    public void routeArrivals(long now) {
        if (!arrivals.isEmpty()) {
            shared.beginBatch();
            arrivals.drainTo(operation -> dispatch(now, operation));
            arrivals.shared(shared.endBatch());
        }
    }

    /** Sends the next parts of the split commands. */
    void continueSplits(long now) {
        for (int left = splits.readyCount(); left > 0; left--) {
            splits.sendNext(now, part -> arrive(now, part));
            routeArrivals(now);
        }
    }

    private void dispatch(long now, Operation operation) {
        if (operation.request().isOrdered()) {
            ordered.add(now, operation);
        } else {
            slots.add(now, operation);
        }
    }

    /**
     * Drops this connection's requests that are waiting for their slot or for a retry. The client may retry them elsewhere, and they
     * must not be applied twice.
     */
    public void abandon(long connection, LongConsumer abandonElsewhere) {
        for (long id : ordered.idsOf(connection)) {
            ordered.abandon(id);
            splits.abandon(id);
            combined.handOverAll(id);
            forwarder.abandon(id);
            slots.abandon(id);
            abandonElsewhere.accept(id);
        }
    }
}
