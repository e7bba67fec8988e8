package io.ringkv.node.core.script;

import io.ringkv.hashing.Slots;
import io.ringkv.node.core.config.NodeBounds;
import io.ringkv.node.core.group.GroupRows;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.access.BadRuleException;
import io.ringkv.protocol.access.User;
import io.ringkv.protocol.resp.ScriptCall;
import io.ringkv.protocol.resp.ScriptedCommands;
import io.ringkv.script.Commands;
import io.ringkv.script.Script;
import io.ringkv.script.ScriptEngine;
import io.ringkv.script.ScriptException;
import io.ringkv.script.StoppedException;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Runs scripts, each as a part of one operation on the rows of its slot (rule G2). An engine belongs to what it has
 * compiled, and runs one script at a time. So each thread has its own object of this class.
 */
public final class Scripts {
    /** A compiled script takes about ten times its source. */
    private static final long SOURCES_BYTES_MAX = 1 << 20;

    private static final Reply NO_SCRIPT =
            Reply.error(ErrorCode.NO_SCRIPT, "no script has this digest; send the script itself");

    private final ScriptedCommands commands;
    private final long bytesMax;
    /** The compiled scripts by their sources, the one that was used longest ago first. */
    private final Map<ByteBuffer, Script> compiled = new LinkedHashMap<>(16, 0.75f, true);

    private long sourceBytes;
    private @Nullable ScriptEngine engine;

    public Scripts(NodeBounds bounds) {
        commands = new ScriptedCommands(bounds.limits());
        bytesMax = bounds.scriptBytes();
    }

    /** Throws {@link ScriptException} if the source is no script, and {@link StoppedException} if it is too long. */
    Script compile(byte[] source, Effort effort) {
        Script known = compiled.get(ByteBuffer.wrap(source));
        if (known == null) {
            known = engine().compile(source, effort::isOver);
            keep(source, known);
        }
        return known;
    }

    /** Keeps a script that others have compiled and do not use any more. */
    void adopt(Script script) {
        byte[] source = script.source();
        if (!compiled.containsKey(ByteBuffer.wrap(source))) {
            keep(source, engine().adopt(script));
        }
    }

    private void keep(byte[] source, Script script) {
        compiled.put(ByteBuffer.wrap(source), script);
        sourceBytes += source.length;
        Iterator<ByteBuffer> oldest = compiled.keySet().iterator();
        while (sourceBytes > SOURCES_BYTES_MAX && compiled.size() > 1) {
            sourceBytes -= oldest.next().capacity();
            oldest.remove();
        }
    }

    private ScriptEngine engine() {
        ScriptEngine made = engine;
        if (made == null) {
            made = new ScriptEngine(bytesMax);
            engine = made;
        }
        return made;
    }

    /**
     * Returns the script's reply. It is an error only if nothing may be written. Throws {@link StoppedException} if the
     * effort was over before the script ended. The rows may then have a part of what it was about to write.
     */
    public Reply run(Request request, int slot, GroupRows rows, Effort effort) {
        ScriptCall call = ScriptCall.decode(request.requiredValue());
        if (call.digest()) {
            return NO_SCRIPT;
        }
        try {
            commands.runAs(userOf(request));
            Script script = compile(call.script(), effort);
            boolean readOnly =
                    request.has(Option.READ_ONLY) || script.flags().contains("no-writes");
            Calls calls = new Calls(slot, rows, readOnly, effort);
            byte[] reply = engine().run(
                            script,
                            call.keys(),
                            call.arguments(),
                            calls,
                            effort::isOver,
                            request.longOption(Option.RESP, 2) == 3);
            return Reply.ok().withBlock(reply);
        } catch (ScriptException e) {
            return Reply.ok().withBlock(error(String.valueOf(e.getMessage())));
        } catch (BadRuleException e) {
            return Reply.error(
                    ErrorCode.BAD_ARGUMENT,
                    "the rights of the script cannot be read: " + e.getMessage());
        }
    }

    /** Returns whose rights the script has; null if it may do everything. */
    private static @Nullable User userOf(Request request) throws BadRuleException {
        String rights = request.option(Option.RIGHTS);
        return rights == null ? null : User.ofScript(rights);
    }

    private static byte[] error(String words) {
        String line = words.replace('\r', ' ').replace('\n', ' ');
        return ("-" + line + "\r\n").getBytes(StandardCharsets.UTF_8);
    }

    private final class Calls implements Commands {
        private final int slot;
        private final GroupRows rows;
        private final boolean readOnly;
        private final Effort effort;

        Calls(int slot, GroupRows rows, boolean readOnly, Effort effort) {
            this.slot = slot;
            this.rows = rows;
            this.readOnly = readOnly;
            this.effort = effort;
        }

        @Override
        public byte[] call(List<byte[]> command, boolean resp3) {
            byte[] reply =
                    commands.call(Slots.databaseOf(slot), command, resp3, readOnly, this::answer);
            long bytes = reply.length;
            for (byte[] argument : command) {
                bytes += argument.length;
            }
            effort.gave(bytes);
            return reply;
        }

        private Reply answer(Request request) {
            if (request.verb() == Verb.INFO) {
                return Reply.ok().withItem(Item.of("clock", Long.toString(rows.nowMs())));
            }
            if (!request.verb().isData()) {
                return Reply.error(
                        ErrorCode.UNSUPPORTED,
                        "a script reads and writes single keys, and not lists of all keys");
            }
            return request.arguments().stream().allMatch(key -> Slots.has(slot, key))
                    ? rows.run(request)
                    : Reply.error(
                            ErrorCode.CROSS_SLOT,
                            "Script attempted to access keys that do not hash to the same slot; give"
                                    + " them a common {tag}, and name one as KEYS[1]");
        }

        @Override
        public void log(int level, String text) {
            // A repeated request may run the script again, so its words would mislead.
        }
    }
}
