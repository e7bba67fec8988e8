package io.ringkv.redis.call;

import java.util.List;
import java.util.Locale;

/**
 * What a client must know of a command before it sends it.
 *
 * @param name in lower case; a subcommand is written {@code object|encoding}
 * @param arity the number of words, the name included; a negative arity is a minimum
 * @param writes whether the command may change data, so that a retry needs a request id
 * @param stateful whether the command changes the state of its connection
 */
public record Signature(
        String name,
        int arity,
        boolean writes,
        boolean stateful,
        BlockTimeout timeout,
        List<KeyPositions> keys) {

    boolean accepts(int words) {
        return arity < 0 ? words >= -arity : words == arity;
    }

    /** Returns the name as people type it, such as {@code CONFIG GET}. */
    String title() {
        return name.toUpperCase(Locale.ROOT).replace('|', ' ');
    }
}
