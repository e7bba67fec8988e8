package io.ringkv.transport;

import io.netty.channel.EventLoop;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.actor.Actor;
import io.ringkv.transport.tls.Outgoing;

import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The event loop thread that drives one actor. Every event of the actor passes through it, so the actor needs no lock.
 * {@link ConnectionTable} owns the connections, and {@link Turns} groups events into turns, which are iterations of the
 * event loop. It accepts no connections; a server adds that around it.
 */
public final class ActorLoop implements AutoCloseable {
    private final Sockets sockets = Sockets.best();
    private final EventLoop loop;
    private final Turns turns;
    private final ConnectionTable connections;

    private ActorLoop(String name, Limits limits, Consumer<Throwable> onFailure) {
        loop = sockets.newEventLoop(new DefaultThreadFactory(name));
        turns = new Turns(loop, onFailure);
        connections = new ConnectionTable(turns, new Dialer(loop, sockets), limits);
    }

    /** @param onFailure receives the exception that the actor threw, once; the actor gets no events afterwards */
    public static ActorLoop create(String name, Limits limits, Consumer<Throwable> onFailure) {
        return new ActorLoop(name, limits, onFailure);
    }

    public Sockets sockets() {
        return sockets;
    }

    public EventLoop eventLoop() {
        return loop;
    }

    public Turns turns() {
        return turns;
    }

    /** Returns the network through which the actor sends; for the event loop thread only. */
    public ConnectionTable network() {
        return connections;
    }

    /** Starts the actor and its ticks; callable from any thread. */
    public void run(Actor actor) {
        loop.execute(() -> begin(actor, () -> {}));
    }

    /**
     * Like {@link #run}, for a caller on the event loop thread.
     *
     * @param afterTick runs after each tick of the actor
     */
    public void begin(Actor actor, Runnable afterTick) {
        turns.begin(actor);
        var unused = loop.scheduleAtFixedRate(
                () -> tick(afterTick),
                Actor.TICK_PERIOD_NANOS,
                Actor.TICK_PERIOD_NANOS,
                TimeUnit.NANOSECONDS);
    }

    private void tick(Runnable afterTick) {
        turns.input(actor -> actor.tick(now()));
        afterTick.run();
    }

    /**
     * Sets the TLS policy for the connections that the actor opens; call it before {@link #run}. The default is
     * plaintext.
     */
    public void useTls(Outgoing outgoing) {
        loop.execute(() -> connections.useTls(outgoing));
    }

    /** Whether the caller runs on the loop, and so must not wait for it. */
    public boolean isCurrentThread() {
        return loop.inEventLoop();
    }

    /**
     * Runs an input on the loop, as part of a turn; callable from any thread. The input is dropped if the actor has
     * failed or the loop has stopped.
     */
    public void execute(Consumer<Actor> input) {
        try {
            loop.execute(() -> turns.input(input));
        } catch (RejectedExecutionException ended) {
            // The loop has stopped, so the input is dropped.
        }
    }

    /** Runs an input once the sockets have been polled again; for the event loop thread only. */
    public void executeAfterPoll(Consumer<Actor> input) {
        turns.runAfterPoll(() -> turns.input(input));
    }

    /** Returns the monotonic clock that drives the actor, in nanoseconds. */
    public long now() {
        return System.nanoTime();
    }

    /** Stops the loop and closes every connection. Must not be called on the event loop thread. */
    @Override
    public void close() {
        execute(actor -> turns.stop());
        loop.shutdownGracefully(0, IoThread.STOP_SECONDS_MAX, TimeUnit.SECONDS)
                .awaitUninterruptibly();
        connections.close();
    }
}
