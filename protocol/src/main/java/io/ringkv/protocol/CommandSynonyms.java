package io.ringkv.protocol;

import java.util.Locale;

/** Translates the command names of other stores to RingKV's, for "did you mean" suggestions. */
public final class CommandSynonyms {
    private CommandSynonyms() {}

    /** Returns RingKV's name for the command in lower case, or the word unchanged if there is no other name. */
    public static String translate(String word) {
        return switch (word.toLowerCase(Locale.ROOT)) {
            case "set" -> "put";
            case "del", "rm", "unlink", "erase" -> "delete";
            default -> word;
        };
    }
}
