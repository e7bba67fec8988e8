package io.ringkv.node.core.request.upgrade;

import static io.ringkv.node.core.request.retry.BinaryReplies.readField;
import static io.ringkv.node.core.request.retry.BinaryReplies.writeField;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.ringkv.hashing.Slots;
import io.ringkv.node.core.request.codec.RequestFrame;
import io.ringkv.node.core.request.model.Action;
import io.ringkv.node.core.request.model.CommandAction;
import io.ringkv.node.core.request.model.DataRequest;
import io.ringkv.node.core.request.model.Forwarded;
import io.ringkv.node.core.request.model.Level;
import io.ringkv.node.core.request.model.Origin;
import io.ringkv.node.core.request.model.Route;
import io.ringkv.node.core.request.model.Timeout;
import io.ringkv.node.core.request.model.VerbAction;
import io.ringkv.node.core.request.model.VerbOptions;
import io.ringkv.node.core.request.retry.Attempt;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.codec.RespArray;
import io.ringkv.redis.CallRequests;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.wire.CommandReader;
import io.ringkv.redis.wire.RespException;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * The frames of formats 3 and 4, which carry only small {@linkplain DataRequest#isPlain plain} requests. The epoch and the first id
 * are options of their {@code FORWARD}.
 *
 * <pre>
 *   request: kind 1 | database 1 | timeout ms 4 | [{@link Attempt} 41] | CALL: command in RESP; GET: key; PUT: key, value
 * </pre>
 */
public final class Format4Frames {
    private static final String CONFIRMS = "confirm";

    private static final int GET = 0;
    private static final int PUT = 1;
    private static final int CALL_RESP2 = 2;
    private static final int CALL_RESP3 = 3;

    // Flags in the kind
    private static final int REPORTS_LAST_COMMIT = 4;
    private static final int HAS_ATTEMPT = 8;
    private static final int IS_PER_PRIMARY = 16;

    private Format4Frames() {}

    public static boolean isFormatOf(Request forward) {
        return forward.optionCount() > 0;
    }

    /** The primary may extend all timeouts of such a frame, so it cannot carry one that the client has set. */
    static boolean canCarry(DataRequest request) {
        return request.isPlain()
                && !request.route().timeout().isExplicit()
                && request.action().bytes() < RequestFrame.FULL_BYTES;
    }

    static Request write(RequestFrame frame, int format) {
        ByteBuf out = Unpooled.buffer((int) frame.size());
        boolean confirms = format >= Formats.CONFIRMING_FRAMES;
        for (RequestFrame.Entry entry : frame.entries()) {
            write(entry.request(), entry.header(), out);
            confirms &= entry.header().confirms();
        }
        Request.Builder forward = Request.builder(Verb.FORWARD)
                .option(Option.EPOCH, frame.epoch())
                .option(Option.POS, frame.firstId())
                .value(ByteBufUtil.getBytes(out));
        return (confirms ? forward.option(Option.MODE, CONFIRMS) : forward).build();
    }

    private static void write(DataRequest request, Forwarded header, ByteBuf out) {
        Attempt attempt = header.attempt();
        out.writeByte(kindOf(request.action())
                | (request.route().reportsLastCommit() ? REPORTS_LAST_COMMIT : 0)
                | (request.isPerPrimary() ? IS_PER_PRIMARY : 0)
                | (attempt == null ? 0 : HAS_ATTEMPT));
        out.writeByte(request.database()).writeInt(header.timeoutMs());
        if (attempt != null) {
            attempt.write(out);
        }
        if (request.action() instanceof CommandAction command) {
            writeField(RespArray.encode(command.args().words()), out);
        } else if (request.action() instanceof VerbAction verb) {
            writeField(verb.key(), out);
            if (verb.writes()) {
                writeField(verb.operand(), out);
            }
        }
    }

    private static int kindOf(Action action) {
        if (action instanceof CommandAction command) {
            return command.resp3() ? CALL_RESP3 : CALL_RESP2;
        }
        return action.writes() ? PUT : GET;
    }

    /** Throws IllegalArgumentException or IndexOutOfBoundsException if the frame is malformed. */
    public static RequestFrame read(Request forward) {
        ByteBuf in = Unpooled.wrappedBuffer(forward.requiredValue());
        long epoch = forward.longOption(Option.EPOCH, 0);
        boolean confirms = CONFIRMS.equals(forward.option(Option.MODE));
        List<RequestFrame.Entry> entries = new ArrayList<>();
        do {
            int kind = in.readByte();
            Route route = new Route(
                    Objects.checkIndex(in.readByte(), Slots.DATABASES),
                    Level.QUORUM,
                    (kind & IS_PER_PRIMARY) == 0 ? Route.Scope.SLOT : Route.Scope.PER_PRIMARY,
                    (kind & REPORTS_LAST_COMMIT) != 0);
            Forwarded header = new Forwarded(
                    epoch,
                    in.readUnsignedInt() * 1_000_000,
                    Timeout.DEFAULT.queueNanos(),
                    0,
                    (kind & HAS_ATTEMPT) == 0 ? null : Attempt.read(in),
                    confirms);
            Action action =
                    readAction(kind & ~(REPORTS_LAST_COMMIT | HAS_ATTEMPT | IS_PER_PRIMARY), in);
            entries.add(
                    new RequestFrame.Entry(new DataRequest(action, route, Origin.DEFAULT), header));
        } while (in.isReadable());
        return new RequestFrame(
                forward.longOption(Option.POS, 0) & Long.MAX_VALUE >> 1, entries, in.readerIndex());
    }

    private static Action readAction(int kind, ByteBuf in) {
        return switch (kind) {
            case GET ->
                new VerbAction(Verb.GET, readField(in), VerbAction.NO_OPERAND, VerbOptions.NONE);
            case PUT -> new VerbAction(Verb.PUT, readField(in), readField(in), VerbOptions.NONE);
            case CALL_RESP2, CALL_RESP3 -> new CommandAction(readCommand(in), kind == CALL_RESP3);
            default ->
                throw new IllegalArgumentException(
                        "a forwarded request has the unknown kind " + kind);
        };
    }

    private static Args readCommand(ByteBuf in) {
        try {
            return CallRequests.lookUp(CommandReader.parse(readField(in)), false);
        } catch (RespException e) {
            throw new IllegalArgumentException("a forwarded command is invalid", e);
        }
    }
}
