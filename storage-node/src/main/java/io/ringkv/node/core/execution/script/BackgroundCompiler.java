package io.ringkv.node.core.execution.script;

import io.ringkv.model.memory.MemoryAccount;
import io.ringkv.model.memory.Purpose;
import io.ringkv.node.core.config.NodeBounds;
import io.ringkv.node.core.config.NodePorts;
import io.ringkv.node.core.execution.buffer.WorkingMemory;
import io.ringkv.node.port.Background;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.script.ScriptException;
import io.ringkv.script.StoppedException;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/** Compiles scripts that are too long for one event loop turn in the background, one after the other. */
final class BackgroundCompiler {
    private static final int WAITING_MAX = 16;

    private static final Reply TOO_MANY = Reply.error(
            ErrorCode.OVERLOADED, "too many long scripts are being loaded here; try again later");
    private static final Reply TOO_LONG = Reply.error(
            ErrorCode.TOO_LARGE, "the script is too long to be compiled in time; shorten it");

    private final Background background;
    private final NodeBounds bounds;
    private final MemoryAccount account;
    private final Deque<Compilation<?>> waiting = new ArrayDeque<>();
    private boolean compiling;

    BackgroundCompiler(NodePorts ports, NodeBounds bounds) {
        this.background = ports.background();
        this.account = ports.memory();
        this.bounds = bounds;
    }

    /** @param onCompiled receives the result, which no other thread uses any more */
    <T> void compile(
            BiFunction<Scripts, ExecutionBudget, T> task,
            Consumer<T> onCompiled,
            Consumer<Reply> onFailure) {
        if (waiting.size() == WAITING_MAX) {
            onFailure.accept(TOO_MANY);
            return;
        }
        waiting.add(new Compilation<>(task, onCompiled, onFailure));
        startNext();
    }

    private void startNext() {
        if (!compiling && !waiting.isEmpty()) {
            compiling = true;
            background.submit(waiting.remove());
        }
    }

    private record Budget(Background.CoreAccess core, WorkingMemory memory)
            implements ExecutionBudget {
        @Override
        public boolean isExhausted() {
            return core.isCancelled();
        }

        @Override
        public boolean mayHold(long bytes) {
            return memory.tryHoldForScript(bytes);
        }
    }

    private final class Compilation<T> implements Background.Work {
        private final BiFunction<Scripts, ExecutionBudget, T> task;
        private final Consumer<T> onCompiled;
        private final Consumer<Reply> onFailure;
        private @Nullable T compiled;
        private Reply failure = TOO_LONG;

        Compilation(
                BiFunction<Scripts, ExecutionBudget, T> task,
                Consumer<T> onCompiled,
                Consumer<Reply> onFailure) {
            this.task = task;
            this.onCompiled = onCompiled;
            this.onFailure = onFailure;
        }

        @Override
        public void run(Background.CoreAccess core) {
            Scripts scripts =
                    new CommandEngine(bounds, account, new LibraryStates(account, 0)).scripts();
            WorkingMemory memory = WorkingMemory.reservedFrom(account);
            try {
                compiled = task.apply(scripts, new Budget(core, memory));
            } catch (ScriptException e) {
                failure = ScriptTable.compileError(e);
            } catch (StoppedException e) {
                failure = TOO_LONG;
            }
            if (memory.wantedBytes() > 0) {
                failure = account.budget().refuse(Purpose.COMMANDS);
            }
            memory.release();
            scripts.clearCache();
        }

        @Override
        public void onFinished(long now) {
            compiling = false;
            T script = compiled;
            if (script == null) {
                onFailure.accept(failure);
            } else {
                onCompiled.accept(script);
            }
            startNext();
        }
    }
}
