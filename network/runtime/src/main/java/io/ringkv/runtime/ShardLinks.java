package io.ringkv.runtime;

import io.netty.channel.EventLoop;
import io.ringkv.model.actor.ReplyOrder;
import io.ringkv.protocol.Push;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.actor.Actor;
import io.ringkv.transport.Turns;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * One shard's connections to and from the other shards of its process. Requests, replies and pushes are immutable, so
 * they are passed on as objects, in one batch per turn. As on a socket between nodes, the sender limits what is in
 * flight, and closes a connection that stays silent. Except for {@link #post}, this is for the event loop thread only.
 */
final class ShardLinks {
    /** The last message on a connection. */
    private static final Object CLOSED = new Object();

    private final EventLoop loop;
    private final Turns turns;
    private final ProcessShards shards;
    private final LongSupplier nextId;
    private final Map<Long, End> open = new HashMap<>();
    private final Queue<Consumer<Actor>> inbox = new ConcurrentLinkedQueue<>();
    private final AtomicInteger inboxSize = new AtomicInteger();
    private final Runnable drain = this::drain;

    ShardLinks(EventLoop loop, Turns turns, ProcessShards shards, LongSupplier nextId) {
        this.loop = loop;
        this.turns = turns;
        this.shards = shards;
        this.nextId = nextId;
    }

    long connect(int shard) {
        long id = nextId.getAsLong();
        ServerLoop target = shards.loop(shard);
        if (target == null) {
            post(actor -> actor.notConnected(System.nanoTime(), id, "it is not running"));
            return id;
        }
        End near = new End(target.connections().links());
        near.open(id);
        near.other.links().post(near.other::accept);
        return id;
    }

    // Like those of Network, these methods ignore a connection that is closed, or is not one
    // between shards.

    void request(long connection, Request request) {
        End end = open.get(connection);
        if (end != null) {
            end.send(request, 0);
        }
    }

    void reply(long connection, long sequence, Reply reply) {
        End end = open.get(connection);
        if (end != null) {
            end.order.complete(sequence, reply, end.replies);
        }
    }

    void allowOutOfOrderReplies(long connection) {
        End end = open.get(connection);
        if (end != null) {
            end.order.allowOutOfOrder();
        }
    }

    void push(long connection, Push push) {
        End end = open.get(connection);

        if (end != null) {
            end.send(push, push.blockBytes());
        }
    }

    long unsentBytes(long connection) {
        End end = open.get(connection);
        return end == null ? 0 : end.unsentBytes.get() + end.batchBytes;
    }

    void close(long connection) {
        End end = open.remove(connection);
        if (end != null) {
            end.send(CLOSED, 0);
        }
    }

    /** Queues an input for this shard's actor; callable from any thread. */
    void post(Consumer<Actor> input) {
        inbox.add(input);
        if (inboxSize.getAndIncrement() == 0) {
            scheduleDrain();
        }
    }

    /** Netty polls its sockets before a scheduled task. With plain tasks, busy shards could starve this one's clients. */
    private void scheduleDrain() {
        try {
            Future<?> unused = loop.schedule(drain, 0, TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException stopped) {
            // The other ends learn that from closeAll, or from the silence.
        }
    }

    private void drain() {
        int inputs = inboxSize.get();
        for (int i = 0; i < inputs; i++) {
            turns.input(inbox.remove());
        }
        if (inboxSize.addAndGet(-inputs) > 0) {
            scheduleDrain();
        }
    }

    /** Call it after the loop has stopped. */
    void closeAll() {
        open.values().forEach(end -> end.sendNow(List.of(CLOSED), 0));
    }

    /** One end of a connection, which belongs to the loop of the enclosing shard. */
    private final class End implements Turns.Output {
        private final End other;
        private final ReplyOrder order = new ReplyOrder();
        private final ReplyOrder.OrderedReplySink replies =
                (sequence, reply) -> send(reply, reply.blockBytes());

        /** The bytes of the replies and pushes that the other end has not received. */
        private final AtomicLong unsentBytes = new AtomicLong();

        private List<Object> batch = new ArrayList<>();
        private long batchBytes;
        private long id = -1;

        private End(ShardLinks target) {
            this.other = target.new End(this);
        }

        private End(End other) {
            this.other = other;
        }

        private ShardLinks links() {
            return ShardLinks.this;
        }

        private void open(long newId) {
            id = newId;
            open.put(id, this);
        }

        private void accept(Actor actor) {
            open(nextId.getAsLong());
            actor.accepted(System.nanoTime(), id);
            other.links().post(other::connected);
        }

        private void connected(Actor actor) {
            if (open.containsKey(id)) {
                actor.connected(System.nanoTime(), id);
            }
        }

        private void send(Object message, long bytes) {
            if (batch.isEmpty()) {
                turns.written(this);
            }
            batch.add(message);
            batchBytes += bytes;
        }

        @Override
        public void flush() {
            sendNow(batch, batchBytes);
            batch = new ArrayList<>();
            batchBytes = 0;
        }

        private void sendNow(List<Object> messages, long bytes) {
            unsentBytes.addAndGet(bytes);
            other.links().post(actor -> {
                unsentBytes.addAndGet(-bytes);
                other.receive(actor, messages);
            });
        }

        private void receive(Actor actor, List<Object> messages) {
            for (int i = 0; i < messages.size() && open.containsKey(id); i++) {
                Object message = messages.get(i);
                long now = System.nanoTime();
                if (message instanceof Request request) {
                    actor.request(now, id, order.register(request.tag()), request);
                } else if (message instanceof Reply reply) {
                    actor.reply(now, id, reply);
                } else if (message instanceof Push push) {
                    actor.push(now, id, push);
                } else {
                    open.remove(id);
                    actor.disconnected(now, id);
                }
            }
        }
    }
}
