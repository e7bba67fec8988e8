package io.ringkv.node.core.serving;

import io.ringkv.redis.upgrade.Format2Bridge;
import io.ringkv.node.core.forward.FrameSender;
import io.ringkv.protocol.view.View;

import io.ringkv.node.core.cluster.Peer;
import io.ringkv.node.core.request.OperationReplies;
import io.ringkv.node.core.request.Operation;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.view.SlotSet;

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
 * therefore talk to any node. If the connection breaks after sending, a write's outcome is UNKNOWN. Refused requests
 * are retried in their original order, after all forwarded requests of their slot have finished. Until then, no more
 * requests of that slot are sent, which preserves the order of each connection.
 */
final class Forwarding {
    /** The requests of one slot that were forwarded to one node, including those that it refused. */
    private static final class Flight {
        final Peer to;
        int open;
        /** The refused operations, in the order in which they were sent. */
        final SortedMap<Long, Operation> refused = new TreeMap<>();

        /** The clients with requests in flight, by connection. */
        final Map<Long, Client> clients = new LinkedHashMap<>(2);

        Flight(Peer to) {
            this.to = to;
        }
    }

    /** The forwarded requests of one client. */
    private static final class Client {
        int open;
        /** The send index of the newest request that took effect or may have. */
        long newestDone = -1;
    }

    private final OperationReplies answers;
    private final FrameSender frames;
    private final Consumer<Deque<Operation>> again;
    private final @Nullable Flight[] flights = new Flight[SlotSet.SLOTS];
    private int flightCount;
    private long count;

    /**
     * @param again receives the operations that the other node refused without executing them, in their original order
     */
    Forwarding(OperationReplies answers, FrameSender frames, Consumer<Deque<Operation>> again) {
        this.answers = answers;
        this.frames = frames;
        this.again = again;
    }

    long count() {
        return count;
    }

    /**
     * Whether requests of this slot must wait. Otherwise they could overtake a request that was sent to another
     * primary, or one that was refused.
     */
    boolean holds(int slot, String primary) {
        Flight flight = flightCount == 0 ? null : flights[slot];
        return flight != null && (!flight.refused.isEmpty() || !flight.to.id().equals(primary));
    }

    void forward(long now, Operation operation, Peer primary, View view) {
        count++;
        answers.traces().forwarded(operation, primary.id());
        Flight flight = flights[operation.slot()];
        if (flight == null) {
            flight = new Flight(primary);
            flights[operation.slot()] = flight;
            flightCount++;
        }
        flight.open++;
        Client client = flight.clients.computeIfAbsent(operation.connection(), c -> new Client());
        client.open++;
        int timeoutMs = (int) Math.max(1, (operation.deadline() - now) / 1_000_000);
        Request request = operation.request();
        boolean upgrading = view.format() < Format2Bridge.FORMAT_OF_CALLS;
        Forwarded handler = new Forwarded(operation, flight, client, count, upgrading);
        if (!upgrading && FrameSender.fits(request)) {
            frames.send(primary, request, timeoutMs, handler);
            return;
        }
        frames.flush(primary);
        primary.sendRequest(
                (upgrading ? Format2Bridge.wrap(request) : request).toBuilder()
                        .option(Option.FORWARDED)
                        .option(Option.TIMEOUT, timeoutMs + "ms")
                        .option(Option.EPOCH, view.epoch())
                        .build(),
                handler);
    }

    private final class Forwarded implements Peer.ReplyHandler {
        private final Operation operation;
        private final Flight flight;
        private final Client client;
        private final long order;
        private final boolean wrapped;

        Forwarded(Operation operation, Flight flight, Client client, long order, boolean wrapped) {
            this.wrapped = wrapped;
            this.operation = operation;
            this.flight = flight;
            this.client = client;
            this.order = order;
        }

        @Override
        public void reply(Reply reply) {
            if (ErrorCode.NOT_PRIMARY.name().equals(reply.errorCode())) {
                tryAgain();
            } else {
                giveUpOvertaken();
                answers.complete(operation, wrapped ? Format2Bridge.unwrap(operation.request(), reply) : reply);
            }
            landed();
        }

        @Override
        public void lost() {
            if (operation.request().changes()) {
                giveUpOvertaken();
                answers.complete(
                        operation,
                        Reply.error(
                                ErrorCode.TIMEOUT,
                                "the connection to the key's primary broke; the write may have taken effect."
                                        + " Read the key, or repeat the request with the same --request-id"));
            } else {
                tryAgain();
            }
            landed();
        }

        private void tryAgain() {
            if (client.newestDone > order) {
                giveUp(operation);
            } else {
                flight.refused.put(order, operation);
            }
        }

        /**
         * Fails the earlier refused requests of this connection. They must not take effect after a later request that
         * did, or may have.
         */
        private void giveUpOvertaken() {
            client.newestDone = Math.max(client.newestDone, order);
            if (flight.refused.isEmpty()) {
                return;
            }
            flight.refused.headMap(order).values().removeIf(earlier -> {
                boolean overtaken = earlier.connection() == operation.connection();
                if (overtaken) {
                    giveUp(earlier);
                }
                return overtaken;
            });
        }

        private void giveUp(Operation overtaken) {
            answers.unavailable(
                    overtaken, "the key's primary is changing; nothing was applied. Try again");
        }

        private void landed() {
            client.open--;
            if (client.open == 0) {
                flight.clients.remove(operation.connection());
            }
            flight.open--;
            if (flight.open == 0) {
                flights[operation.slot()] = null;
                flightCount--;
                if (!flight.refused.isEmpty()) {
                    again.accept(new ArrayDeque<>(flight.refused.values()));
                }
            }
        }
    }
}
