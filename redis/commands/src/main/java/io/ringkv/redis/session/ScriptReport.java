package io.ringkv.redis.session;

import io.ringkv.model.access.Denial;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.codec.RespArray;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.request.ScriptOptions;
import io.ringkv.redis.state.AclLog;
import io.ringkv.redis.state.CommandMonitor;
import io.ringkv.redis.wire.RespValue;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * What one run of a script has called and was refused, for {@code MONITOR}, {@code ACL LOG} and {@code INFO}. A script may be evaluated
 * several times, and on any node, so the report travels at the end of the reply that reaches the client's session.
 */
public final class ScriptReport {
    /** The field that says where the report starts in the block. */
    private static final String OFFSET = "report";

    private static final String CALL = "call";
    private static final String REJECTION = "rejection";
    private static final int CHARS_MAX = 64 << 10;
    private static final int REFUSALS_MAX = 16;

    private final boolean hasCalls;

    /** Each is a kind, a space, and a text. */
    private final List<byte[]> entries = new ArrayList<>();

    private long chars;
    private int denials;
    private int rejections;
    private long omittedCalls;

    private ScriptReport(boolean hasCalls) {
        this.hasCalls = hasCalls;
    }

    /** Returns an empty report; null if the request asks for none. */
    public static @Nullable ScriptReport of(ScriptOptions.Report scope) {
        return scope == ScriptOptions.Report.NONE
                ? null
                : new ScriptReport(scope == ScriptOptions.Report.ALL);
    }

    public void addCall(int database, Args args) {
        if (hasCalls && chars > CHARS_MAX) {
            omittedCalls++;
        } else if (hasCalls) {
            add(CALL, CommandMonitor.describe(args.words(), database, "lua"));
        }
    }

    public void addDenial(Denial denial) {
        if (denials++ < REFUSALS_MAX) {
            add(denial.kind().name(), AclLog.shortened(denial.name()));
        }
    }

    public void addRejection(Command command, String error) {
        if (rejections++ < REFUSALS_MAX) {
            add(REJECTION, command.name() + ' ' + error.split(" ", 2)[0]);
        }
    }

    private void add(String kind, String text) {
        entries.add((kind + ' ' + text).getBytes(StandardCharsets.UTF_8));
        chars += text.length();
    }

    /** Returns the reply with the report, unless its block would then be longer than the limit. */
    public Reply addTo(Reply reply, int database, long bytesMax) {
        if (omittedCalls > 0) {
            add(CALL, "[" + database + " lua] \"... (" + omittedCalls + " more commands)\"");
        }
        byte[] block = reply.block();
        if (block == null || entries.isEmpty()) {
            return reply;
        }
        byte[] report = RespArray.encode(entries);
        return (long) block.length + report.length > bytesMax
                ? reply
                : reply.with(OFFSET, block.length)
                        .withBlock(ByteBuffer.allocate(block.length + report.length)
                                .put(block)
                                .put(report)
                                .array());
    }

    /** Returns a handler that logs the report, and passes on the rest of the reply. */
    static ReplyHandler handler(Session session) {
        return (reply, out) -> {
            int offset = (int) reply.longField(OFFSET, -1);
            byte[] block = reply.block();
            if (offset < 0 || block == null) {
                return ReplyHandlers.RAW.accept(reply, out);
            }
            for (RespValue entry : RespValue.parse(Arrays.copyOfRange(block, offset, block.length))
                    .elements()) {
                log(new String(entry.bytes(), StandardCharsets.UTF_8), block[0] == '-', session);
            }
            out.raw(block, 0, offset);
            return true;
        };
    }

    /** @param hasFailed whether the reply is an error, which is counted in place of its cause */
    private static void log(String entry, boolean hasFailed, Session session) {
        String kind = entry.substring(0, entry.indexOf(' '));
        String text = entry.substring(kind.length() + 1);
        if (kind.equals(CALL)) {
            session.client().monitor().send(text);
        } else if (kind.equals(REJECTION)) {
            String[] commandAndCode = text.split(" ", 2);
            session.client().server().countRejection(commandAndCode[0]);
            if (!hasFailed) {
                session.client().server().countError(commandAndCode[1]);
            }
        } else {
            session.client()
                    .logDenial(
                            new Denial(Denial.Kind.valueOf(kind), text),
                            session.login(),
                            AclLog.Context.LUA);
        }
    }
}
