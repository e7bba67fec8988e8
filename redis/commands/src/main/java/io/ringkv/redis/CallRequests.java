package io.ringkv.redis;

import io.ringkv.protocol.Invocation;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.wire.CommandReader;
import io.ringkv.redis.wire.RespException;

import java.util.ArrayList;
import java.util.List;

/**
 * Looks up the Redis commands in {@code CALL} requests. On the wire, such a command is either inline arguments or one
 * RESP block.
 */
public final class CallRequests {
    private CallRequests() {}

    /**
     * Returns the command of a {@code CALL} request, its name first. A block after inline arguments is the last
     * argument.
     */
    public static List<byte[]> words(Request call) throws RespException {
        Invocation resolved = call.invocation();
        if (resolved != null) {
            return resolved.words();
        }
        byte[] block = call.value();
        if (call.argumentCount() > 0) {
            List<byte[]> words = new ArrayList<>(call.arguments());
            if (block != null) {
                words.add(block);
            }
            return words;
        }
        try {
            return CommandReader.parse(block == null ? new byte[0] : block);
        } catch (IllegalArgumentException e) {
            throw new RespException("ERR " + e.getMessage());
        }
    }

    /**
     * Returns the request with its commands looked up, for a primary to execute. Anything but a {@code CALL} or a batch is
     * returned unchanged.
     *
     * @throws RespException if a command is malformed, is not a data command, or exceeds a limit
     */
    public static Request resolve(Request request, Limits limits) throws RespException {
        if (request.verb() == Verb.CALL) {
            return request.invocation() == null
                    ? resolve(request, words(request), limits)
                    : request;
        }
        if (request.parts().isEmpty()
                || request.parts().stream().noneMatch(part -> part.verb() == Verb.CALL)) {
            return request;
        }
        List<Request> parts = new ArrayList<>();
        for (Request part : request.parts()) {
            parts.add(
                    part.verb() == Verb.CALL && part.invocation() == null
                            ? resolve(part, words(part), limits, true)
                            : part);
        }
        Request batch = request.toBuilder().parts(parts).build();
        if (!batch.hasKey()) {
            throw new RespException("ERR a BATCH needs a command on keys");
        }
        return batch;
    }

    static Request resolve(Request call, List<byte[]> words, Limits limits) throws RespException {
        return resolve(call, words, limits, false);
    }

    private static Request resolve(Request call, List<byte[]> words, Limits limits, boolean inBatch)
            throws RespException {
        Args args = lookUp(words, inBatch);
        requireValueLengths(words, limits);
        args.validateKeys(limits);
        args.requireWithinOperationLimits(limits);
        return call.resolved(args);
    }

    /** Looks up a command that a primary can execute, without checking any limits. */
    public static Args lookUp(List<byte[]> words, boolean inBatch) throws RespException {
        Args parsed = RedisCommands.TABLE.parse(words);
        if (!parsed.command().isData() && !(inBatch && parsed.canJoinBatch())) {
            throw new RespException("ERR " + parsed.command()
                    + " is not a command on keys, so it cannot be part of a BATCH");
        }
        return parsed;
    }

    public static void requireValueLengths(List<byte[]> words, Limits limits) throws RespException {
        for (int i = 0; i < words.size(); i++) {
            if (words.get(i).length > CommandReader.argumentBytesMax(words, i, limits)) {
                throw CommandReader.tooLarge(words, limits);
            }
        }
    }
}
