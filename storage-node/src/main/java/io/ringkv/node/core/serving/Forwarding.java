package io.ringkv.node.core.serving;

import io.ringkv.hashing.Slots;
import io.ringkv.node.core.cluster.Peer;
import io.ringkv.node.core.forward.FrameSender;
import io.ringkv.node.core.request.Operation;
import io.ringkv.node.core.request.OperationReplies;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;
import io.ringkv.redis.upgrade.Format2Bridge;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Forwards requests to the slot's primary, once and with their remaining timeout, and relays the replies. Clients can
 * therefore talk to any node. If the connection breaks after sending, a write's outcome is UNKNOWN, unless this node can repeat it (rule K3). Refused requests
 * are retried in their original order, after all forwarded requests of their slot have finished. Until then, no more
 * requests of that slot are sent, which preserves the order of each connection.
 */
final class Forwarding {
    /** The requests of one slot that were forwarded to one node, including those that it refused. */
    private static final class SlotForwards {
        final Peer to;
        int inFlight;
        /** The refused operations, in the order in which they were sent. */
        final SortedMap<Long, Operation> refused = new TreeMap<>();

        /** The clients with requests in flight, by connection. */
        final Map<Long, Client> clients = new LinkedHashMap<>(2);

        SlotForwards(Peer to) {
            this.to = to;
        }
    }

    /** The forwarded requests of one client. */
    private static final class Client {
        int inFlight;
        /** The send index of the newest request that took effect or may have. */
        long lastMaybeApplied = -1;
    }

    private final OperationReplies replies;
    private final FrameSender frames;
    private final Consumer<Deque<Operation>> requeue;
    private final @Nullable SlotForwards[] forwardsBySlot = new SlotForwards[SlotSet.SLOTS];
    private int slotsInFlight;
    private long count;

    /**
     * @param requeue receives the operations that the other node refused without executing them, in their original order
     */
    Forwarding(OperationReplies replies, FrameSender frames, Consumer<Deque<Operation>> requeue) {
        this.replies = replies;
        this.frames = frames;
        this.requeue = requeue;
    }

    long count() {
        return count;
    }

    /**
     * Whether requests of this slot must wait. Otherwise they could overtake a request that was sent to another
     * primary, or one that was refused.
     */
    boolean mustWait(int slot, String primary) {
        SlotForwards forwards = slotsInFlight == 0 ? null : forwardsBySlot[slot];
        return forwards != null
                && (!forwards.refused.isEmpty() || !forwards.to.id().equals(primary));
    }

    void forward(long now, Operation received, Peer primary, View view) {
        Operation operation =
                isWorthRepeating(received, view) ? replies.makeRepeatable(now, received) : received;
        count++;
        replies.traces().forwarded(operation, primary.id());
        SlotForwards forwards = forwardsBySlot[operation.slot()];
        if (forwards == null) {
            forwards = new SlotForwards(primary);
            forwardsBySlot[operation.slot()] = forwards;
            slotsInFlight++;
        }
        forwards.inFlight++;
        Client client = forwards.clients.computeIfAbsent(operation.connection(), c -> new Client());
        client.inFlight++;
        int timeoutMs = (int) Math.max(1, (operation.deadline() - now) / 1_000_000);
        Request request = view.format() < Formats.TRANSACTIONS
                ? operation.request().toBuilder().without(Option.LAST_COMMIT).build()
                : operation.request();
        boolean upgrading = view.format() < Format2Bridge.FORMAT_OF_CALLS;
        ForwardHandler handler = new ForwardHandler(operation, forwards, client, count, upgrading);
        if (!upgrading && FrameSender.fits(request)) {
            frames.send(primary, request, timeoutMs, handler);
            return;
        }
        frames.flush(primary);
        primary.sendRequest(
                (upgrading ? Format2Bridge.wrap(request) : request)
                        .toBuilder()
                                .option(Option.FORWARDED)
                                .option(Option.TIMEOUT, timeoutMs + "ms")
                                .option(Option.EPOCH, view.epoch())
                                .build(),
                handler);
    }

    /**
     * Job queues use databases 1 to 15, and their workers do not survive an error reply. An id costs a record, so the writes of
     * database 0 get none. Nor do those behind others of their connection, since only the last one could be repeated in order.
     */
    private boolean isWorthRepeating(Operation operation, View view) {
        Request request = operation.request();
        if (Slots.databaseOf(operation.slot()) == 0
                || view.format() < Formats.MESSAGES
                || request.has(Option.REQUEST_ID)
                || request.has(Option.SETTLED)) {
            return false;
        }
        SlotForwards forwards = forwardsBySlot[operation.slot()];
        boolean hasExactReplay = Operation.isMultiKey(request)
                || request.verb() == Verb.PUT && request.optionCount() == 1;
        return request.changes()
                && hasExactReplay
                && (forwards == null || !forwards.clients.containsKey(operation.connection()));
    }

    private final class ForwardHandler implements Peer.ReplyHandler {
        private final Operation operation;
        private final SlotForwards forwards;
        private final Client client;
        private final long sendIndex;
        private final boolean wrapped;

        ForwardHandler(
                Operation operation,
                SlotForwards forwards,
                Client client,
                long sendIndex,
                boolean wrapped) {
            this.wrapped = wrapped;
            this.operation = operation;
            this.forwards = forwards;
            this.client = client;
            this.sendIndex = sendIndex;
        }

        @Override
        public void reply(Reply reply) {
            if (ErrorCode.NOT_PRIMARY.name().equals(reply.errorCode())) {
                retry();
            } else if (reply.isError(ErrorCode.TERM_ENDED) && replies.markUncertain(operation)) {
                failOvertaken();
                retry();
            } else {
                failOvertaken();
                replies.complete(
                        operation,
                        wrapped ? Format2Bridge.unwrap(operation.request(), reply) : reply);
            }
            finished();
        }

        @Override
        public void lost() {
            boolean changes = operation.request().changes();
            if (changes) {
                failOvertaken();
            }
            if (!changes || replies.markUncertain(operation)) {
                retry();
            } else {
                replies.complete(operation, OperationReplies.CONNECTION_BROKE);
            }
            finished();
        }

        private void retry() {
            if (client.lastMaybeApplied > sendIndex) {
                failUnapplied(operation);
            } else {
                forwards.refused.put(sendIndex, operation);
            }
        }

        /**
         * Fails the earlier refused requests of this connection. They must not take effect after a later request that
         * did, or may have.
         */
        private void failOvertaken() {
            client.lastMaybeApplied = Math.max(client.lastMaybeApplied, sendIndex);
            if (forwards.refused.isEmpty()) {
                return;
            }
            forwards.refused.headMap(sendIndex).values().removeIf(earlier -> {
                boolean overtaken = earlier.connection() == operation.connection();
                if (overtaken) {
                    failUnapplied(earlier);
                }
                return overtaken;
            });
        }

        private void failUnapplied(Operation overtaken) {
            replies.unavailable(
                    overtaken, "the key's primary is changing; nothing was applied. Try again");
        }

        private void finished() {
            client.inFlight--;
            if (client.inFlight == 0) {
                forwards.clients.remove(operation.connection());
            }
            forwards.inFlight--;
            if (forwards.inFlight == 0) {
                forwardsBySlot[operation.slot()] = null;
                slotsInFlight--;
                if (!forwards.refused.isEmpty()) {
                    requeue.accept(new ArrayDeque<>(forwards.refused.values()));
                }
            }
        }
    }
}
