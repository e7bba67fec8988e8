package io.ringkv.node.core.execution.background;

import io.ringkv.model.memory.MemoryAccount;
import io.ringkv.model.message.KeyEvents;
import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.config.NodeBounds;
import io.ringkv.node.core.config.NodePorts;
import io.ringkv.node.core.execution.buffer.Audience;
import io.ringkv.node.core.execution.buffer.OperationLimits;
import io.ringkv.node.core.execution.buffer.WorkingMemory;
import io.ringkv.node.port.Background;
import io.ringkv.redis.request.Action;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Runs long operations and long cross-slot transactions on background threads. It gives them their memory and limits, and
 * kills their scripts. Each caller locks its own slots, and decides when to try again.
 */
public final class BackgroundRunner {
    private final Background background;
    private final MemoryAccount account;
    private final NodeBounds bounds;
    private final DurableView views;
    private final Audience audience;

    /** Includes the jobs that were cancelled, until their threads have stopped. */
    private final Set<Job> running = new LinkedHashSet<>();

    public BackgroundRunner(
            NodePorts ports, NodeBounds bounds, DurableView views, Audience audience) {
        this.background = ports.background();
        this.account = ports.memory();
        this.bounds = bounds;
        this.views = views;
        this.audience = audience;
    }

    /** Kills all scripts that are running, and returns their number. */
    int killScripts(long now) {
        int killed = 0;
        for (Job job : List.copyOf(running)) {
            killed += job.hasScript && job.kill(now) ? 1 : 0;
        }
        return killed;
    }

    /** The evaluation of one request. It is created on the event loop, because it copies settings that only the loop may read. */
    public abstract static class Job implements Background.Work {
        private final BackgroundRunner runner;
        private final boolean hasScript;
        private final int format;
        private final KeyEvents keyEvents;
        private WorkingMemory memory;
        private Background.@Nullable WorkHandle handle;
        private boolean isFinished;

        protected Job(BackgroundRunner runner, Action action) {
            this.runner = runner;
            this.hasScript = action.hasScript();
            this.format = runner.views.view().format();
            this.keyEvents = runner.audience.keyEvents();
            this.memory = WorkingMemory.reservedFrom(runner.account);
        }

        /** Stops the script for {@code SCRIPT KILL}. Returns false if no request waits for its result any more. */
        protected abstract boolean kill(long now);

        public final void start() {
            runner.running.add(this);
            handle = runner.background.submit(this);
        }

        protected final boolean hasStarted() {
            return handle != null;
        }

        protected final boolean isFinished() {
            return isFinished;
        }

        /** Stops the thread, or releases the memory of the result if it has finished. */
        public final void cancel() {
            if (isFinished) {
                memory.release();
            } else if (handle != null) {
                handle.cancel();
            }
        }

        /** Returns the limits for another pass over the request, and releases the memory of the last one. */
        protected final OperationLimits beginPass() {
            memory.release();
            memory = WorkingMemory.reservedFrom(runner.account);
            return OperationLimits.inBackground(runner.bounds, format, memory);
        }

        /** Returns what the last pass needed when it ran out of memory; otherwise 0. */
        protected final long wantedBytes() {
            return memory.wantedBytes();
        }

        protected final Audience audience(Background.CoreAccess core) {
            return new BackgroundAudience(keyEvents, runner.audience, core);
        }

        @Override
        public final boolean mayNotEnd() {
            return hasScript;
        }

        @Override
        public void onFinished(long now) {
            runner.running.remove(this);
            isFinished = true;
        }
    }
}
