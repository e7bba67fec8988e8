package io.ringkv.cli.command.transfer.bulk;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.ringkv.cli.command.cluster.ClientLimits;
import io.ringkv.cli.command.transfer.content.KeyCalls;
import io.ringkv.cli.command.transfer.content.RequestPipeline;
import io.ringkv.cli.command.transfer.content.RespFile;
import io.ringkv.client.RingKvClient;
import io.ringkv.model.library.Libraries;
import io.ringkv.model.library.LibraryChange;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.AnyRequest;
import io.ringkv.protocol.Inbound;
import io.ringkv.protocol.Refusal;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.RespCodec;
import io.ringkv.redis.call.ClientCall;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Flag;
import io.ringkv.redis.wire.RespValue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Loads a file of Redis commands in RESP, as {@code redis-cli --pipe} does. The server's own codec translates the
 * commands into requests.
 */
final class RespLoader implements RequestPipeline.ReplyHandler {
    private static final String ABORTED = "*-1\r\n";
    private static final String QUEUED = "+QUEUED\r\n";
    /** The error with which the codec rejects a transaction that cannot be executed atomically. */
    private static final String NOT_ATOMIC = "-EXECABORT Transaction discarded: FLUSH";

    private final RespCodec codec =
            RespCodec.forClient(ClientLimits.COMMANDS, System::currentTimeMillis);
    private final RingKvClient client;
    private final LoadProgress progress;
    private final RequestPipeline inFlight;
    /** For each request in flight, the number of its command in the file. */
    private final Deque<Long> commandNumbers = new ArrayDeque<>();
    /** The commands queued since MULTI. The codec limits their number and size. */
    private final List<byte[]> queued = new ArrayList<>();

    RespLoader(RingKvClient client, Duration timeout, LoadProgress progress) {
        this.client = client;
        this.progress = progress;
        this.inFlight = new RequestPipeline(timeout, this);
    }

    void load(InputStream in) throws IOException {
        RespFile file = new RespFile(in);
        long number = 0;
        try {
            for (byte[] command = file.next(); command != null; command = file.next()) {
                execute(command, ++number);
            }
        } catch (IOException malformed) {
            inFlight.finish();
            throw progress.failure(
                    number + 1, ExitCode.REJECTED, String.valueOf(malformed.getMessage()));
        }
        inFlight.finish();
        if (codec.isInTransaction()) {
            throw progress.failure(
                    number - queued.size(),
                    ExitCode.REJECTED,
                    "this MULTI has no EXEC, so the " + queued.size()
                            + " commands after it are not executed");
        }
    }

    private void execute(byte[] command, long number) {
        ByteBuf bytes = Unpooled.wrappedBuffer(command);
        for (Inbound next = codec.next(bytes); next != null; next = codec.next(bytes)) {
            if (next instanceof AnyRequest request) {
                if (request.invocation() instanceof Args args
                        && (args.blocks() || args.command().has(Flag.STATEFUL))) {
                    inFlight.finish();
                    throw progress.failure(
                            number,
                            ExitCode.REJECTED,
                            args.command() + " waits or subscribes, so it cannot be loaded");
                }
                queued.clear();
                commandNumbers.add(number);
                progress.sending(Long.MAX_VALUE);
                inFlight.send(client, forNode(request.toText()));
            } else if (next instanceof Refusal local) {
                // The codec translates replies in the order of the commands.
                inFlight.finish();
                handleLocalReply(command, number, local);
            }
            if (codec.isPaused()) {
                inFlight.finish();
            }
        }
    }

    /** The library would send this request to a coordinator, but only a node compiles a library. */
    private static Request forNode(Request request) {
        if (request.verb() != Verb.LIBRARIES || !LibraryChange.is(request, "LOAD")) {
            return request;
        }
        byte[] source = request.requiredValue();
        return ClientCall.request(
                LibraryChange.policy(request) == Libraries.Policy.REPLACE
                        ? KeyCalls.words("FUNCTION", "LOAD", "REPLACE", source)
                        : KeyCalls.words("FUNCTION", "LOAD", source));
    }

    private void handleLocalReply(byte[] command, long number, Refusal local) {
        Reply placeholder = local.reply();
        if (placeholder == null) {
            throw progress.failure(
                    number, ExitCode.REJECTED, "this is not a file of Redis commands");
        }
        String reply = translate(placeholder);
        if (reply.equals(QUEUED)) {
            queued.add(command);
            return;
        }
        List<byte[]> transaction = List.copyOf(queued);
        queued.clear();
        if (!transaction.isEmpty() && reply.startsWith(NOT_ATOMIC)) {
            // Redis executes such transactions, and the file must give the same data here.
            progress.warnOnce(
                    "transactions with a flush are executed command by command, not atomically");
            for (int i = 0; i < transaction.size(); i++) {
                execute(transaction.get(i), number - transaction.size() + i);
            }
            inFlight.finish();
            progress.done(number);
        } else if (reply.startsWith("-")) {
            // After a failed SELECT or a malformed command, the rest of the file may have another
            // meaning.
            throw progress.failure(
                    number,
                    ExitCode.REJECTED,
                    String.valueOf(RespValue.errorIn(reply.getBytes(StandardCharsets.ISO_8859_1))));
        } else {
            complete(number, reply, ExitCode.REJECTED);
        }
    }

    @Override
    public void onReply(Reply reply) {
        long number = commandNumbers.remove();
        String translated = translate(reply);
        // A command that has become several requests has a reply only after the last of them.
        if (!translated.isEmpty()) {
            complete(number, translated, reply.isError() ? ExitCode.of(reply) : ExitCode.REJECTED);
        }
    }

    @Override
    public void onFailure(int exitCode, String why) {
        throw progress.failure(commandNumbers.remove(), exitCode, why);
    }

    private void complete(long number, String reply, int exitCode) {
        if (reply.equals(ABORTED)) {
            throw progress.failure(
                    number,
                    exitCode,
                    "a watched key has changed, so this transaction is not executed");
        }
        String error =
                RespValue.parse(reply.getBytes(StandardCharsets.ISO_8859_1)).firstError();
        if (error != null) {
            progress.refused(
                    number,
                    exitCode,
                    reply.startsWith("-")
                            ? error
                            : "a command of this transaction failed, and the others were executed: "
                                    + error);
        }
        progress.done(number);
    }

    /** Returns the reply in RESP, with one character per byte. */
    private String translate(Reply reply) {
        ByteBuf out = Unpooled.buffer();
        codec.write(reply, out);
        return out.toString(StandardCharsets.ISO_8859_1);
    }
}
