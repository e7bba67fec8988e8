package io.ringkv.node.core.request.upgrade;

import io.ringkv.protocol.Invocation;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.command.ScriptCall;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/**
 * Lets a primary of format 2 execute a Redis command. Such a node has no {@code CALL}, but it runs scripts, so the command is
 * wrapped into one. Delete this class when rolling upgrades from format 2 are no longer supported.
 */
final class Format2Bridge {
    /** The first format whose nodes accept {@code CALL} and {@code FORWARD}. */
    static final int FORMAT_OF_CALLS = 3;

    private static final String EXACT_INTEGER = "ringkv-integer";

    /** Lua rounds integers above 2^53, so such a counter is read again and returned as a marked status. */
    private static final byte[] SCRIPT =
            ("""
            local reply = redis.pcall(unpack(ARGV))
            local name = string.lower(string.sub(ARGV[1], 1, 4))
            if type(reply) == 'number' and math.abs(reply) >= 2^53 and (name == 'incr' or name == 'decr') then
              return redis.status_reply('""" + EXACT_INTEGER + """
            :' .. redis.call('get', KEYS[1]))
            end
            return reply
            """).getBytes(StandardCharsets.US_ASCII);

    private static final byte[] MARK = ("+" + EXACT_INTEGER).getBytes(StandardCharsets.US_ASCII);

    private Format2Bridge() {}

    /** Returns the request with every {@code CALL} replaced by an {@code EVAL}. */
    static Request wrap(Request request) {
        Invocation command = request.invocation();
        if (command == null) {
            return request.parts().isEmpty()
                    ? request
                    : request.toBuilder()
                            .parts(request.parts().stream()
                                    .map(Format2Bridge::wrap)
                                    .toList())
                            .build();
        }
        byte[] script =
                new ScriptCall(false, SCRIPT, List.of(request.key()), command.words()).encode();
        Request eval = Request.of(Verb.EVAL, request.key(), script).withOptionsOf(request);
        return command.writes()
                ? eval
                : eval.toBuilder().option(Option.READ_ONLY).build();
    }

    /** Returns the reply to the original request, given the reply to the {@linkplain #wrap wrapped} one. */
    static Reply unwrap(Request request, Reply reply) {
        if (request.invocation() != null) {
            byte[] integer = exactInteger(reply.block());
            return integer == null ? reply : reply.withBlock(integer);
        }
        return request.parts().isEmpty()
                ? reply
                : reply.withItems(
                        reply.items().stream().map(Format2Bridge::unwrap).toList());
    }

    private static Item unwrap(Item item) {
        byte[] integer = item.word(0).equals("OK") ? exactInteger(item.block()) : null;
        return integer == null ? item : item.withBlock(integer);
    }

    private static byte @Nullable [] exactInteger(byte @Nullable [] reply) {
        return reply != null
                        && reply.length > MARK.length
                        && Arrays.equals(reply, 0, MARK.length, MARK, 0, MARK.length)
                ? Arrays.copyOfRange(reply, MARK.length, reply.length)
                : null;
    }
}
