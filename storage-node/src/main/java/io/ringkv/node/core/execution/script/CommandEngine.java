package io.ringkv.node.core.execution.script;

import io.ringkv.model.memory.MemoryAccount;
import io.ringkv.node.core.config.NodeBounds;
import io.ringkv.redis.command.CommandExecutor;
import io.ringkv.redis.command.KeyStore;
import io.ringkv.redis.request.CommandAction;

import java.util.List;

/**
 * Executes Redis commands and Lua scripts against the keys of an operation. An engine runs one at a time, and compiled
 * scripts are bound to it, so each thread has its own.
 */
public final class CommandEngine {
    private final CommandExecutor executor;
    private final Scripts scripts;
    private final LibraryDraft draft;

    public CommandEngine(NodeBounds bounds, MemoryAccount memory, LibraryStates libraries) {
        draft = new LibraryDraft(libraries);
        executor = new CommandExecutor(bounds.limits());
        scripts = new Scripts(executor, bounds, memory, draft);
    }

    public Scripts scripts() {
        return scripts;
    }

    public LibraryDraft libraryDraft() {
        return draft;
    }

    public CommandExecutor executor() {
        return executor;
    }

    /** Executes a command whose reply may have any length. */
    public List<byte[]> callInChunks(CommandAction command, KeyStore store) {
        return executor.executeInChunks(command.args(), store, command.resp3());
    }
}
