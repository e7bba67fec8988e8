package io.ringkv.node.core.execution.serving;

import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.request.retry.ReplyCache;
import io.ringkv.protocol.Reply;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Keeps the {@linkplain PendingSplit split commands} of each connection in order. A command starts once all parts of the one before have been
 * sent. The repetition of a read could see newer data than the reads behind it, so those are repeated with it. No write follows a read here,
 * because the connection's {@code Sequencer} holds it back.
 */
final class SplitRequests {
    private final class Pipeline {
        final long connection;
        final Deque<PendingSplit> started = new ArrayDeque<>(1);
        final Deque<PendingSplit> waiting = new ArrayDeque<>(1);
        boolean isAbandoned;

        /** Set once a command of a client that has given up has failed, because the later ones may depend on it. */
        boolean dropsRequests;

        Pipeline(long connection) {
            this.connection = connection;
        }

        boolean mayStartNext() {
            if (waiting.isEmpty() || started.isEmpty()) {
                return !waiting.isEmpty();
            }
            return !started.getLast().attempt().hasUnsent()
                    && !started.getLast().isTransaction()
                    && !waiting.element().isTransaction()
                    && !started.getFirst().attempt().mustRepeat();
        }

        void send(long now, Consumer<Operation> route) {
            while (dropsRequests && !waiting.isEmpty()) {
                context.replies().complete(waiting.remove().whole(), ReplyCache.OVERTAKEN);
            }
            if (mayStartNext()) {
                started.add(waiting.remove());
                started.getLast().begin();
            }
            if (!started.isEmpty()) {
                started.getLast().attempt().send(now, route);
            }
            advance();
        }

        /** Replies to the oldest commands that have ended. It sends nothing, because it runs in the middle of other work. */
        void advance() {
            while (!started.isEmpty()
                    && started.getFirst().attempt().hasEnded()
                    && !started.getFirst().attempt().mustRepeat()) {
                PendingSplit oldest = started.remove();
                Reply reply = oldest.attempt().takeResult();
                dropsRequests |= isAbandoned && reply.isError();
                context.replies().complete(oldest.whole(), reply);
            }
            if (started.stream().allMatch(each -> each.attempt().hasEnded())) {
                while (!started.isEmpty()) {
                    waiting.addFirst(started.removeLast());
                    waiting.getFirst().attempt().takeResult();
                }
            }
            if (mayStartNext()
                    || !started.isEmpty() && started.getLast().attempt().canSend()) {
                ready.add(this);
            } else if (started.isEmpty()) {
                pipelines.remove(connection, this);
            }
        }
    }

    private final PendingSplit.Context context;
    private final Map<Long, Pipeline> pipelines = new LinkedHashMap<>();

    /** The pipelines that can send more. */
    private final Set<Pipeline> ready = new LinkedHashSet<>();

    SplitRequests(PendingSplit.Context context) {
        this.context = context;
    }

    /** @param route takes the parts. It must have routed the earlier ones */
    void add(long now, Operation whole, Consumer<Operation> route) {
        Pipeline pipeline = whole.request().isOrdered()
                ? pipelines.computeIfAbsent(whole.connection(), Pipeline::new)
                : new Pipeline(whole.connection());
        pipeline.waiting.add(new PendingSplit(whole, context, pipeline::advance));
        pipeline.send(now, route);
    }

    int readyCount() {
        return ready.size();
    }

    /** Sends the next step of the pipeline that has been {@linkplain #readyCount ready} for longest. */
    void sendNext(long now, Consumer<Operation> route) {
        Pipeline next = ready.iterator().next();
        ready.remove(next);
        next.send(now, route);
    }

    void abandon(long connection) {
        Pipeline pipeline = pipelines.get(connection);
        if (pipeline != null) {
            pipeline.isAbandoned = true;
        }
    }
}
