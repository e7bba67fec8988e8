package io.ringkv.transport;

import io.netty.channel.EventLoop;
import io.ringkv.protocol.actor.Actor;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Groups the events of one event loop iteration into a turn. The first input schedules the end of the turn after all
 * reads of that iteration; a turn with large values ends sooner. Output is sent only then, in one write per connection. An actor that throws gets no more
 * events, because its state cannot be trusted.
 */
public final class Turns {
    /** A connection, whose output is sent at the end of a turn. */
    public interface Output {
        void flush();
    }

    /** How many turns may start each other, as when a flush resumes a pipeline, before the sockets are polled again. */
    private static final int CHAINED_TURNS_MAX = 2;

    private static final long HOLD_MILLIS_MAX = 5;

    private final EventLoop loop;
    private final Consumer<Throwable> onFailure;
    private final List<Consumer<Actor>> earlyInputs = new ArrayList<>();
    private final List<Runnable> holds = new ArrayList<>();
    private final ReplyClock clock = new ReplyClock();
    private final ReadSlice slice = new ReadSlice();
    private final Runnable endIteration = this::endIteration;
    private final Runnable resume = this::resume;
    private List<Output> written = new ArrayList<>();
    private List<Output> flushing = new ArrayList<>();
    private @Nullable Actor actor;
    private long inputCount;
    private int chainedTurns;
    private boolean inTurn;
    private boolean isEnding;
    private boolean isActorEnding;
    private boolean resumeScheduled;
    private boolean stopped;
    /** 0 before the actor starts. */
    private volatile long endedAt;

    Turns(EventLoop loop, Consumer<Throwable> onFailure) {
        this.loop = loop;
        this.onFailure = onFailure;
    }

    /** Returns when the last turn ended, in nanoseconds, or 0 before the first one; callable from any thread. */
    public long endedAt() {
        return endedAt;
    }

    /** Returns how many inputs the actor has had. */
    public long inputCount() {
        return inputCount;
    }

    public ReplyClock clock() {
        return clock;
    }

    public ReadSlice slice() {
        return slice;
    }

    public boolean running() {
        return actor != null && !stopped;
    }

    /** Runs the actor's first turn, with all inputs that came before it. */
    void begin(Actor newActor) {
        actor = newActor;
        endedAt = System.nanoTime();
        input(a -> a.start(System.nanoTime()));
        earlyInputs.forEach(this::input);
        earlyInputs.clear();
    }

    /** Passes an input to the actor, within the turn. */
    public void input(Consumer<Actor> event) {
        Actor current = actor;
        if (stopped) {
            return;
        }
        if (current == null) {
            earlyInputs.add(event);
            return;
        }
        inputCount++;
        openTurn();
        clock.invalidate();
        try {
            event.accept(current);
        } catch (Throwable failure) {
            fail(failure);
        }
    }

    private void openTurn() {
        if (inTurn) {
            return;
        }
        inTurn = true;
        chainedTurns = isEnding ? chainedTurns + 1 : 0;
        if (chainedTurns < CHAINED_TURNS_MAX) {
            loop.execute(endIteration);
        } else {
            runAfterPoll(endIteration);
        }
    }

    /** Netty keeps running tasks that add tasks for a second or more before it polls its sockets again. */
    void runAfterPoll(Runnable task) {
        Future<?> unused = loop.schedule(task, 0, TimeUnit.NANOSECONDS);
    }

    /** Notes that a connection has output to flush at the end of the turn. */
    public void written(Output connection) {
        written.add(connection);
        if (!isActorEnding) {
            openTurn();
        }
    }

    /** Runs an action when output that is held back must be sent. All connections share one timer. */
    void afterHold(Runnable action) {
        if (holds.isEmpty()) {
            Future<?> unused =
                    loop.schedule(this::endHolds, HOLD_MILLIS_MAX, TimeUnit.MILLISECONDS);
        }
        holds.add(action);
    }

    private void endHolds() {
        holds.forEach(Runnable::run);
        holds.clear();
    }

    /** Ends the turn before the end of the iteration if it is large. Call it between two reads. */
    void endIfLarge() {
        if (slice.isTurnLarge() && !isEnding) {
            end();
        }
    }

    private void endIteration() {
        inTurn = false;
        slice.endIteration();
        end();
    }

    private void end() {
        isEnding = true;
        slice.endTurn();
        endAndFlush();
        isEnding = false;
    }

    private void endAndFlush() {
        long now = System.nanoTime();
        endedAt = now;
        Actor current = actor;
        if (current == null || stopped) {
            return;
        }
        clock.invalidate();
        int writtenBefore = written.size();
        isActorEnding = true;
        try {
            current.endTurn(now);
        } catch (Throwable failure) {
            fail(failure);
            return;
        } finally {
            isActorEnding = false;
        }
        boolean hasWritten = written.size() > writtenBefore;
        List<Output> all = written;
        written = flushing;
        flushing = all;
        // A flush may resume reading and so start the next turn, which writes to the other list.
        for (int i = 0; i < all.size(); i++) {
            all.get(i).flush();
        }
        all.clear();
        if (!current.hasPendingWork()) {
            if (hasWritten) {
                openTurn();
            }
        } else if (!resumeScheduled) {
            resumeScheduled = true;
            runAfterPoll(resume);
        }
    }

    private void resume() {
        resumeScheduled = false;
        openTurn();
    }

    private void fail(Throwable failure) {
        if (!stopped) {
            stopped = true;
            onFailure.accept(failure);
        }
    }

    /** Stops all delivery to the actor. */
    void stop() {
        stopped = true;
    }
}
