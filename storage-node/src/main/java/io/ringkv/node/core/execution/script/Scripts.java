package io.ringkv.node.core.execution.script;

import io.ringkv.model.access.User;
import io.ringkv.model.library.Library;
import io.ringkv.model.memory.MemoryAccount;
import io.ringkv.model.memory.Purpose;
import io.ringkv.model.memory.Reservation;
import io.ringkv.node.core.config.NodeBounds;
import io.ringkv.node.core.execution.buffer.OperationStore;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.redis.RedisCommands;
import io.ringkv.redis.command.CommandExecutor;
import io.ringkv.redis.command.ScriptCall;
import io.ringkv.redis.command.ScriptExecutor;
import io.ringkv.redis.command.ScriptSource;
import io.ringkv.redis.request.Action;
import io.ringkv.redis.request.ScriptAction;
import io.ringkv.redis.request.ScriptOptions;
import io.ringkv.redis.wire.RespException;
import io.ringkv.script.Commands;
import io.ringkv.script.Script;
import io.ringkv.script.ScriptEngine;
import io.ringkv.script.ScriptException;
import io.ringkv.script.StoppedException;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Compiles, caches and runs the Lua scripts of one {@link CommandEngine}, each as part of one operation (rule G2). */
public final class Scripts {
    /** A compiled script uses about ten times the memory of its source. */
    private static final int BYTES_PER_SOURCE_BYTE = 10;

    private static final int ENTRY_BYTES = 1_000;
    private static final long CACHE_BYTES_MAX = 10 << 20;

    static final Reply NO_SCRIPT =
            Reply.error(ErrorCode.NO_SCRIPT, "no script has this digest; send the script itself");

    private final CommandExecutor executor;
    private final LibraryDraft draft;
    private final long bytesMax;
    /** The compiled scripts by source, least recently used first. */
    private final Map<ScriptSource, Script> compiled = new LinkedHashMap<>(16, 0.75f, true);

    private final Reservation cacheMemory;

    private @Nullable ScriptEngine engine;

    Scripts(CommandExecutor executor, NodeBounds bounds, MemoryAccount memory, LibraryDraft draft) {
        this.draft = draft;
        cacheMemory = memory.reservation(Purpose.SCRIPTS);
        this.executor = executor;
        bytesMax = bounds.scriptBytes();
    }

    /**
     * Throws {@link ScriptException} if the source does not compile, and {@link StoppedException} if compiling exhausts
     * the budget.
     */
    Script compile(byte[] source, ExecutionBudget budget) {
        return compile(new ScriptSource(source), false, budget);
    }

    /** Compiles a library and runs its body. Throws like {@link #compile}. */
    Library library(byte[] source, ExecutionBudget budget) {
        Script script = compile(new ScriptSource(source), true, budget);
        return new Library(
                Objects.requireNonNull(script.library()),
                source,
                engine().withMemory(budget::mayHold, () -> engine().functions(script)).stream()
                        .map(function -> new Library.Function(
                                function.name(), function.description(), function.flags()))
                        .toList());
    }

    private Script compile(ScriptSource shared, boolean isLibrary, ExecutionBudget budget) {
        byte[] source = shared.bytes();
        Script known = compiled.get(shared);
        // No source is valid as both kinds, so the other kind fails to compile.
        if (known == null || isLibrary != (known.library() != null)) {
            known = engine().withMemory(
                            budget::mayHold,
                            () -> isLibrary
                                    ? engine().compileLibrary(source, budget::isExhausted)
                                    : engine().compile(source, budget::isExhausted));
            cache(shared, known);
        }
        return known;
    }

    /**
     * Takes the action's scripts from an idle engine that has run it, unless this one has them. A script that is too long to be
     * compiled on the event loop would otherwise exceed its time slice every time.
     */
    public void takeFrom(Scripts idle, Action action) {
        for (Action part : action.parts()) {
            ScriptSource source =
                    part instanceof ScriptAction script ? script.call().source() : null;
            Script taken = source == null || compiled.containsKey(source)
                    ? null
                    : idle.compiled.remove(source);
            if (source != null && taken != null) {
                idle.cacheMemory.release(bytesOf(source.bytes()));
                // Under an equal copy, each lookup would compare the whole text.
                cache(source, engine().adopt(taken));
            }
        }
    }

    /** Caches a script that another engine has compiled and no longer uses. */
    void adopt(Script script) {
        ScriptSource source = new ScriptSource(script.source());
        if (!compiled.containsKey(source)) {
            cache(source, engine().adopt(script));
        }
    }

    private void cache(ScriptSource source, Script script) {
        compiled.put(source, script);
        cacheMemory.add(bytesOf(source.bytes()));
        shrinkCache();
    }

    private static long bytesOf(byte[] source) {
        return ENTRY_BYTES + (long) BYTES_PER_SOURCE_BYTE * source.length;
    }

    /** Drops the least recently used scripts, except the last, while the cache is too large for the memory budget. */
    public void shrinkCache() {
        Iterator<ScriptSource> oldest = compiled.keySet().iterator();
        while (compiled.size() > 1
                && (cacheMemory.bytes() > CACHE_BYTES_MAX || cacheMemory.mustShrink())) {
            cacheMemory.release(bytesOf(oldest.next().bytes()));
            oldest.remove();
        }
    }

    void clearCache() {
        compiled.clear();
        cacheMemory.releaseAll();
    }

    /** See {@link ScriptEngine#seedRandom}. */
    public void seedRandom(long seed) {
        engine().seedRandom(seed);
    }

    private ScriptEngine engine() {
        if (engine == null) {
            engine = new ScriptEngine(bytesMax);
        }
        return engine;
    }

    /**
     * Returns the script's reply. It is an error reply only if nothing may be written. Throws {@link StoppedException}
     * if the budget ran out before the script finished; {@code store} may then hold some of the script's writes.
     */
    public Reply run(ScriptAction action, OperationStore store, ExecutionBudget budget) {
        ScriptNode node = new ScriptNode(action.options(), store);
        return node.addTo(run(action, node, budget));
    }

    /** Whether the reply is that of a script which has called {@code FLUSHDB} or {@code FLUSHALL}, or of a batch with one. */
    public static boolean hasFlushed(Reply reply) {
        return reply.field(ScriptNode.FLUSHED) != null
                || !reply.items().isEmpty()
                        && reply.items().stream()
                                .anyMatch(item -> item.field(ScriptNode.FLUSHED) != null);
    }

    private Reply run(ScriptAction action, ScriptNode node, ExecutionBudget budget) {
        ScriptCall call = action.call();
        ScriptOptions options = action.options();
        if (call.digest()) {
            return NO_SCRIPT;
        }
        try {
            User user =
                    action.permissions() == null ? null : action.permissions().user();
            String function = call.function();
            Script script = compile(call.source(), function != null, budget);
            boolean readOnly = options.readOnly() || script.flags().contains("no-writes");
            ScriptExecutor commands = new ScriptExecutor(
                    RedisCommands.TABLE, executor, node.store(), readOnly, user, node);
            // The flags of a function are not known here, so it is refused only when it has run.
            if (options.checksOom()
                    && function == null
                    && !readOnly
                    && !script.flags().contains("allow-oom")
                    && node.isStoreFull()) {
                if (call.script().length > 1
                        && call.script()[0] == '#'
                        && call.script()[1] == '!') {
                    return Reply.ok().withBlock(error(RespException.OUT_OF_MEMORY));
                }
                commands.refuseGrowth();
            }
            CommandBridge bridge = new CommandBridge(commands, budget);
            byte[] reply = engine().withMemory(
                            budget::mayHold,
                            () -> function != null
                                    ? engine().call(
                                                    script,
                                                    draft.of(
                                                            Objects.requireNonNull(
                                                                    script.library()),
                                                            call.source(),
                                                            node.store().audience()),
                                                    function,
                                                    call.keys(),
                                                    call.arguments(),
                                                    bridge,
                                                    budget::isExhausted,
                                                    options.resp3())
                                    : engine().run(
                                                    script,
                                                    call.keys(),
                                                    call.arguments(),
                                                    bridge,
                                                    budget::isExhausted,
                                                    options.resp3()));
            return Reply.ok().withBlock(reply);
        } catch (ScriptException e) {
            return Reply.ok().withBlock(error(String.valueOf(e.getMessage())));
        }
    }

    private static byte[] error(String message) {
        String line = message.replace('\r', ' ').replace('\n', ' ');
        return ("-" + line + "\r\n").getBytes(StandardCharsets.UTF_8);
    }

    private record CommandBridge(ScriptExecutor commands, ExecutionBudget budget)
            implements Commands {
        @Override
        public byte[] call(List<byte[]> command, boolean resp3) {
            byte[] reply = commands.call(command, resp3);
            long bytes = reply.length;
            for (byte[] argument : command) {
                bytes += argument.length;
            }
            budget.onCommand(bytes);
            return reply;
        }

        @Override
        public byte[] checkPermission(List<byte[]> command) {
            return commands.checkPermission(command);
        }

        @Override
        public void log(int level, String text) {
            // Ignored: a retried request may run the script again, so its log lines would be
            // misleading.
        }
    }
}
