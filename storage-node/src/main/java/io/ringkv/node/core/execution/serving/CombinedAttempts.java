package io.ringkv.node.core.execution.serving;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.ringkv.hashing.Slots;
import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.cluster.peer.Peer;
import io.ringkv.node.core.request.model.Forwarded;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.request.pending.OperationReplies;
import io.ringkv.node.core.request.pending.RequestNumbers;
import io.ringkv.node.core.request.pending.RetryState;
import io.ringkv.node.core.request.retry.Attempt;
import io.ringkv.node.core.request.retry.BinaryReplies;
import io.ringkv.protocol.Reply;
import io.ringkv.redis.request.CommandAction;
import io.ringkv.redis.request.DataRequest;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Sends the first attempts at the slots of a {@link SplitWrite} as one request to their common primary. A failover may give each slot
 * another primary, so each still has its own number and reply. The {@link Forwarder} learns of them only when it must: if one fails,
 * or if their client gives up or sends more to one of the slots.
 */
final class CombinedAttempts {
    private final DurableView views;
    private final Forwarder forwarder;
    private final RequestNumbers numbers;
    private final MultiSlotWriter local;
    private final OperationReplies replies;
    private final BinaryReplies codec = new BinaryReplies();
    private final ByteBuf buffer = Unpooled.buffer();

    /** Those that the forwarder does not know, by {@link #pipelineOf} each of their slots. */
    private final Map<Long, Sent> inFlight = new LinkedHashMap<>();

    CombinedAttempts(
            DurableView views,
            Forwarder forwarder,
            RequestNumbers numbers,
            MultiSlotWriter local,
            OperationReplies replies) {
        this.views = views;
        this.forwarder = forwarder;
        this.numbers = numbers;
        this.local = local;
        this.replies = replies;
    }

    private static long pipelineOf(int slot, long connection) {
        return connection * Slots.ALL + slot;
    }

    boolean isInFlight(int slot, long connection) {
        return !inFlight.isEmpty() && inFlight.containsKey(pipelineOf(slot, connection));
    }

    /** Call this before a client's request is routed, so that it cannot overtake a retry. */
    void handOver(int slot, long connection) {
        Sent sent = inFlight.isEmpty() ? null : inFlight.get(pipelineOf(slot, connection));
        if (sent != null) {
            sent.handOver();
        }
    }

    void handOverAll(long connection) {
        inFlight.values().stream()
                .filter(sent -> sent.write.whole().connection() == connection)
                .toList()
                .forEach(Sent::handOver);
    }

    /**
     * @param parts their client has no other requests in flight for their slots
     * @param primary null for this node
     * @param route takes the operations that this node executes
     */
    void send(
            long now,
            SplitWrite write,
            int[] parts,
            @Nullable Peer primary,
            Consumer<Operation> route) {
        Operation whole = write.whole();
        Sent sent = new Sent(write, parts, primary);
        Attempt first = new Attempt(
                numbers.session(),
                sent.states[0].number(),
                whole.connection(),
                sent.terms[0],
                0,
                false);
        Forwarded header = whole.headerAt(now, views, first).withTerms(sent.terms);
        DataRequest request =
                whole.request().with(new CommandAction(write.bySlot().commandOf(parts), false));
        if (primary == null) {
            local.write(whole.with(request).sentBy(sent, header), route, sent::accept);
        } else {
            forwarder.sendOnce(request, header, primary, sent);
        }
    }

    /** Executes the attempts of another node. The block of the reply has the {@link BinaryReplies} of their slots. */
    void serve(Operation attempt, Consumer<Operation> route) {
        local.write(attempt, route, ofSlots -> {
            buffer.clear();
            for (Reply reply : ofSlots) {
                codec.write(reply, buffer);
            }
            replies.complete(attempt, Reply.ok().withBlock(ByteBufUtil.getBytes(buffer)));
        });
    }

    private final class Sent implements Peer.ReplyHandler {
        private final SplitWrite write;
        private final int[] parts;
        private final @Nullable Peer primary;
        private final long[] terms;
        private final RetryState[] states;

        /** Empty until the forwarder has taken over. */
        private List<Peer.ReplyHandler> handlers = List.of();

        Sent(SplitWrite write, int[] parts, @Nullable Peer primary) {
            this.write = write;
            this.parts = parts;
            this.primary = primary;
            this.terms = new long[parts.length];
            this.states = new RetryState[parts.length];
            for (int i = 0; i < parts.length; i++) {
                int slot = write.slotOf(parts[i]);
                terms[i] = Objects.requireNonNull(views.view().assignment(slot)).term();
                states[i] = numbers.next(null);
                inFlight.put(pipelineOf(slot, write.whole().connection()), this);
            }
        }

        private void forget() {
            for (int part : parts) {
                inFlight.remove(pipelineOf(write.slotOf(part), write.whole().connection()));
            }
        }

        void handOver() {
            if (!handlers.isEmpty()) {
                return;
            }
            forget();
            handlers = new ArrayList<>(parts.length);
            for (int i = 0; i < parts.length; i++) {
                Operation operation = write.operationOf(parts[i], null).withRetryState(states[i]);

                handlers.add(forwarder.adopt(operation, terms[i], primary));
            }
        }

        void accept(List<Reply> ofSlots) {
            for (Reply reply : ofSlots) {
                if (reply.isError()) {
                    handOver();
                }
            }
            if (!handlers.isEmpty()) {
                for (int i = 0; i < parts.length; i++) {
                    handlers.get(i).reply(ofSlots.get(i));
                }
                return;
            }
            forget();
            for (int i = 0; i < parts.length; i++) {
                states[i].finish();
                write.replies().add(parts[i], ofSlots.get(i));
            }
        }

        @Override
        public void reply(Reply reply) {
            List<Reply> ofSlots = reply.isError()
                    ? Collections.nCopies(parts.length, reply)
                    : codec.readAll(reply.block());
            if (ofSlots.size() == parts.length) {
                accept(ofSlots);
            } else {
                lost();
            }
        }

        @Override
        public void lost() {
            handOver();
            handlers.forEach(Peer.ReplyHandler::lost);
        }
    }
}
