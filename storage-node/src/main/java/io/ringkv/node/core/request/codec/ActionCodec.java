package io.ringkv.node.core.request.codec;

import static io.ringkv.node.core.cluster.peer.WireFields.flag;
import static io.ringkv.node.core.cluster.peer.WireFields.isSet;
import static io.ringkv.node.core.cluster.peer.WireFields.readCount;
import static io.ringkv.node.core.cluster.peer.WireFields.readNullableText;
import static io.ringkv.node.core.cluster.peer.WireFields.readNullableVersion;
import static io.ringkv.node.core.cluster.peer.WireFields.readWords;
import static io.ringkv.node.core.cluster.peer.WireFields.writeNullableText;
import static io.ringkv.node.core.cluster.peer.WireFields.writeNullableVersion;
import static io.ringkv.node.core.cluster.peer.WireFields.writeWords;

import io.netty.buffer.ByteBuf;
import io.ringkv.hashing.Slots;
import io.ringkv.node.core.cluster.peer.WireFields;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.CallRequests;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.ScriptCall;
import io.ringkv.redis.command.ScriptSource;
import io.ringkv.redis.request.Action;
import io.ringkv.redis.request.BatchAction;
import io.ringkv.redis.request.CommandAction;
import io.ringkv.redis.request.Condition;
import io.ringkv.redis.request.PermissionCache;
import io.ringkv.redis.request.Permissions;
import io.ringkv.redis.request.RunAction;
import io.ringkv.redis.request.ScriptAction;
import io.ringkv.redis.request.ScriptOptions;
import io.ringkv.redis.request.VerbAction;
import io.ringkv.redis.request.VerbOptions;
import io.ringkv.redis.wire.RespException;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * The binary format of the actions in one frame. Each begins with the index of its verb, and a byte of flags. Fields without a width are
 * {@link WireFields}.
 *
 * <pre>
 *   verb:    key | [operand] | [condition | ttl ms 8 | until ms 8 | offset 8 | increment | expiry conditions | since]
 *   command: words | [cursor]
 *   script:  report 1 | source | keys | arguments | function | [key] | [ACL rules] | pinned digest
 *   run:     count 4 | parts; it has the index after the verbs, and its database takes the place of the flags
 *   batch:   count 4 | parts; its mode takes the place of the flags
 * </pre>
 */
final class ActionCodec {
    // The indexes in these lists are part of the format.
    private static final List<Verb> VERBS = List.of(
            Verb.GET,
            Verb.PUT,
            Verb.CALL,
            Verb.EVAL,
            Verb.BATCH,
            Verb.DELETE,
            Verb.EXISTS,
            Verb.EXPIRE,
            Verb.PERSIST,
            Verb.INCR,
            Verb.APPEND,
            Verb.COPY,
            Verb.RENAME,
            Verb.WATCH);
    private static final int RUN = VERBS.size();
    private static final List<BatchAction.Mode> MODES = List.of(
            BatchAction.Mode.ALL_OR_NOTHING,
            BatchAction.Mode.EACH,
            BatchAction.Mode.FLUSH_DATABASE,
            BatchAction.Mode.FLUSH_ALL,
            BatchAction.Mode.PIPELINE);
    private static final List<ScriptOptions.Report> REPORTS = List.of(
            ScriptOptions.Report.NONE, ScriptOptions.Report.REFUSALS, ScriptOptions.Report.ALL);

    // Flags of a verb
    private static final int HAS_OPERAND = 1;
    private static final int HAS_OPTIONS = 2;
    private static final int RETURNS_OLD_VALUE = 4;
    private static final int KEEPS_TTL = 8;

    // Flags of a command or a script
    private static final int RESP3 = 1;
    private static final int HAS_CURSOR = 2;
    private static final int READ_ONLY = 4;
    private static final int REPORTS_READ_KEYS = 8;
    private static final int CHECKS_OOM = 16;
    private static final int SOURCE_IS_DIGEST = 32;
    private static final int HAS_OTHER_RULES = 64;
    private static final int HAS_OTHER_KEY = 128;

    /** Those of the previous script. Rules can be long, so they are written only when they change. */
    private @Nullable Permissions permissions;

    /** The last key that a script was routed by without declaring it. All such scripts of a transaction have the same. */
    private byte[] undeclaredKey = {};

    void write(Action action, ByteBuf out) {
        out.writeByte(action instanceof RunAction ? RUN : VERBS.indexOf(action.verb()));
        if (action instanceof VerbAction verb) {
            writeVerb(verb, out);
        } else if (action instanceof CommandAction command) {
            writeCommand(command, out);
        } else if (action instanceof ScriptAction script) {
            writeScript(script, out);
        } else if (action instanceof RunAction run) {
            writeParts(run.parts(), out.writeByte(run.database()));
        } else if (action instanceof BatchAction batch) {
            writeParts(batch.parts(), out.writeByte(MODES.indexOf(batch.mode())));
        }
    }

    private void writeParts(List<Action> parts, ByteBuf out) {
        out.writeInt(parts.size());
        parts.forEach(part -> write(part, out));
    }

    Action read(ByteBuf in, PermissionCache cache) {
        Action action = in.getByte(in.readerIndex()) == RUN
                ? readRun(in.skipBytes(1), cache)
                : read(in, cache, false);
        if (action.keyCount() == 0) {
            throw new IllegalArgumentException("a forwarded request has no key");
        }
        return action;
    }

    private Action read(ByteBuf in, PermissionCache cache, boolean isPart) {
        Verb verb = VERBS.get(in.readByte());
        int flags = in.readByte();
        if (isPart && verb == Verb.BATCH) {
            throw new IllegalArgumentException("a forwarded batch contains another one");
        }
        return switch (verb) {
            case CALL -> readCommand(flags, in);
            case EVAL -> readScript(flags, in, cache);
            case BATCH -> new BatchAction(readParts(in, cache), MODES.get(flags));
            default -> readVerb(verb, flags, in);
        };
    }

    private static void writeVerb(VerbAction verb, ByteBuf out) {
        VerbOptions options = verb.options();
        int flags = flag(verb.operand().length > 0, HAS_OPERAND)
                | flag(!options.isEmpty(), HAS_OPTIONS)
                | flag(options.returnsOldValue(), RETURNS_OLD_VALUE)
                | flag(options.keepsTtl(), KEEPS_TTL);
        WireFields.writeBytes(verb.key(), out.writeByte(flags));
        if (isSet(flags, HAS_OPERAND)) {
            WireFields.writeBytes(verb.operand(), out);
        }
        if (isSet(flags, HAS_OPTIONS)) {
            writeNullableText(options.condition().text(), out);
            out.writeLong(options.ttlMs()).writeLong(options.untilMs()).writeLong(options.offset());
            writeNullableText(options.increment(), out);
            writeNullableText(options.expiryConditions(), out);
            writeNullableVersion(options.since(), out);
        }
    }

    private static VerbAction readVerb(Verb verb, int flags, ByteBuf in) {
        return new VerbAction(
                verb,
                WireFields.readBytes(in),
                isSet(flags, HAS_OPERAND) ? WireFields.readBytes(in) : VerbAction.NO_OPERAND,
                isSet(flags, HAS_OPTIONS) ? readOptions(flags, in) : VerbOptions.NONE);
    }

    private static VerbOptions readOptions(int flags, ByteBuf in) {
        return new VerbOptions(
                Condition.parse(readNullableText(in)),
                isSet(flags, RETURNS_OLD_VALUE),
                isSet(flags, KEEPS_TTL),
                in.readLong(),
                in.readLong(),
                in.readLong(),
                readNullableText(in),
                readNullableText(in),
                readNullableVersion(in));
    }

    private static void writeCommand(CommandAction command, ByteBuf out) {
        out.writeByte(flag(command.resp3(), RESP3) | flag(command.cursor() != null, HAS_CURSOR));
        writeWords(command.args().words(), out);
        if (command.cursor() != null) {
            writeNullableText(command.cursor(), out);
        }
    }

    private static CommandAction readCommand(int flags, ByteBuf in) {
        return new CommandAction(
                readArgs(in),
                isSet(flags, RESP3),
                isSet(flags, HAS_CURSOR) ? readNullableText(in) : null);
    }

    private RunAction readRun(ByteBuf in, PermissionCache cache) {
        int database = Objects.checkIndex(in.readByte(), Slots.DATABASES);
        List<Action> parts = readParts(in, cache);
        for (Action part : parts) {
            if (part.hasScript() || part.getClass() != parts.get(0).getClass()) {
                throw new IllegalArgumentException("a forwarded run has parts of the wrong kind");
            }
        }
        return new RunAction(parts, database);
    }

    /** The client's node has checked the command against its limits. */
    private static Args readArgs(ByteBuf in) {
        try {
            return CallRequests.lookUp(readWords(in), true);
        } catch (RespException e) {
            throw new IllegalArgumentException("a forwarded command is invalid", e);
        }
    }

    private void writeScript(ScriptAction script, ByteBuf out) {
        ScriptOptions options = script.options();
        ScriptCall call = script.call();
        String rules = rulesOf(script.permissions());
        boolean hasOtherKey = !Arrays.equals(script.key(), impliedKey(call));
        boolean hasOtherRules = !Objects.equals(rules, rulesOf(permissions));
        out.writeByte(flag(options.resp3(), RESP3)
                | flag(options.readOnly(), READ_ONLY)
                | flag(options.reportsReadKeys(), REPORTS_READ_KEYS)
                | flag(options.checksOom(), CHECKS_OOM)
                | flag(call.digest(), SOURCE_IS_DIGEST)
                | flag(hasOtherRules, HAS_OTHER_RULES)
                | flag(hasOtherKey, HAS_OTHER_KEY));
        out.writeByte(REPORTS.indexOf(options.report()));

        WireFields.writeBytes(call.script(), out);
        writeWords(call.keys(), out);
        writeWords(call.arguments(), out);
        writeNullableText(call.function(), out);
        if (hasOtherKey) {
            WireFields.writeBytes(script.key(), out);
            undeclaredKey = script.key();
        }
        if (hasOtherRules) {
            writeNullableText(rules, out);
            permissions = script.permissions();
        }
        writeNullableText(script.pinnedDigest(), out);
    }

    private byte[] impliedKey(ScriptCall call) {
        return call.keys().isEmpty() ? undeclaredKey : call.keys().get(0);
    }

    private static @Nullable String rulesOf(@Nullable Permissions permissions) {
        return permissions == null ? null : permissions.rules();
    }

    private ScriptAction readScript(int flags, ByteBuf in, PermissionCache cache) {
        ScriptOptions options = new ScriptOptions(
                isSet(flags, RESP3),
                isSet(flags, READ_ONLY),
                isSet(flags, REPORTS_READ_KEYS),
                isSet(flags, CHECKS_OOM),
                REPORTS.get(in.readByte()));

        ScriptCall call = new ScriptCall(
                isSet(flags, SOURCE_IS_DIGEST),
                new ScriptSource(WireFields.readBytes(in)),
                readWords(in),
                readWords(in),
                readNullableText(in));
        byte[] key = impliedKey(call);
        if (isSet(flags, HAS_OTHER_KEY)) {
            key = WireFields.readBytes(in);
            undeclaredKey = key;
        }
        if (isSet(flags, HAS_OTHER_RULES)) {
            String rules = readNullableText(in);
            permissions = rules == null ? null : cache.of(rules);
        }
        return new ScriptAction(key, call, options, permissions, readNullableText(in));
    }

    private List<Action> readParts(ByteBuf in, PermissionCache cache) {
        int count = readCount(in);
        List<Action> parts = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            parts.add(read(in, cache, true));
        }
        return parts;
    }
}
