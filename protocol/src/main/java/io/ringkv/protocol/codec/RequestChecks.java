package io.ringkv.protocol.codec;

import static io.ringkv.protocol.ErrorCode.SYNTAX;
import static io.ringkv.protocol.ErrorCode.TOO_LARGE;

import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Shape;
import io.ringkv.protocol.Verb;

import org.jspecify.annotations.Nullable;

/**
 * Validates a parsed request line: the arguments against the verb's shape, announced blocks against the inline
 * arguments, and keys and values against their limits. Every error says how to fix the request.
 */
final class RequestChecks {
    private RequestChecks() {}

    /** @param inlineArguments the number of arguments on the line, not counting a key in a block */
    static @Nullable Reply check(
            Verb verb,
            BlockLengths blocks,
            Limits limits,
            int inlineArguments,
            boolean hasInlineValue) {
        Shape shape = verb.shape();
        if (blocks.hasKey() && !shape.keyed()) {
            return syntax(verb, "--key-length announces a key, but the verb takes none");
        }
        if (blocks.hasValue() && !shape.block()) {
            return syntax(
                    verb,
                    "--length announces a value, but the verb takes none; the block was"
                            + " skipped and nothing was applied");
        }
        if (blocks.hasKey() && shape.rest() && inlineArguments > 0) {
            return syntax(
                    verb,
                    "--key-length announces the key, but the line has an inline argument too; with a key in a"
                            + " block, send the value in a block as well");
        }
        if (blocks.hasValue() && hasInlineValue) {
            return syntax(
                    verb,
                    "--length announces the value, but the line has an inline value too; the block"
                            + " was skipped and nothing was applied");
        }
        int arguments = inlineArguments + (blocks.hasKey() ? 1 : 0);
        if (arguments > shape.max() && blocks.hasKey() && inlineArguments <= shape.max()) {
            return syntax(
                    verb, "--key-length announces the key, but the line has an inline key too");
        }
        String problem = shape.problem(arguments, blocks.hasValue() || hasInlineValue);
        if (problem != null) {
            return syntax(verb, problem);
        }
        if (verb != Verb.CALL || inlineArguments > 0) {
            return checkSizes(blocks, limits);
        }
        // The block is a whole command in RESP, which may contain several values.
        return blocks.hasValue()
                ? checkCommand(
                        blocks.value(), Math.min(limits.commandBytesMax(), limits.blockBytesMax()))
                : syntax(verb, "a command is missing");
    }

    private static @Nullable Reply checkCommand(int bytes, long bytesMax) {
        return bytes <= bytesMax
                ? null
                : Reply.error(
                                TOO_LARGE,
                                "a command of " + bytes
                                        + " bytes is above the limit; it was skipped and nothing was applied."
                                        + " Split it, or " + Limits.RAISE_HEAP)
                        .with("max", bytesMax);
    }

    private static @Nullable Reply checkSizes(BlockLengths blocks, Limits limits) {
        Reply key = blocks.hasKey() ? checkKey(blocks.key(), limits) : null;
        return key == null && blocks.hasValue() ? checkValue(blocks.value(), limits) : key;
    }

    static @Nullable Reply checkKey(int bytes, Limits limits) {
        return bytes <= limits.keyBytesMax()
                ? null
                : Reply.error(
                                TOO_LARGE,
                                "a key of " + bytes
                                        + " bytes is above the limit; nothing was applied. Use a"
                                        + " shorter key")
                        .with("max", limits.keyBytesMax());
    }

    static @Nullable Reply checkValue(int bytes, Limits limits) {
        return bytes <= limits.valueBytesMax()
                ? null
                : Reply.error(
                                TOO_LARGE,
                                "a value of " + bytes
                                        + " bytes is above the limit; it was skipped and"
                                        + " nothing was applied. Split it, or raise"
                                        + " --max-value-bytes on every node")
                        .with("max", limits.valueBytesMax());
    }

    static String unknownVerb(String word, int from, int to, byte[] line) {
        Verb suggestion = word.length() > 32 ? null : Verb.nearest(word);
        return "there is no verb '" + PrintableText.of(line, from, to) + "'"
                + (suggestion == null
                        ? ". HELP lists the verbs"
                        : "; did you mean " + suggestion + "? HELP lists the verbs");
    }

    private static Reply syntax(Verb verb, String problem) {
        return Reply.error(
                SYNTAX, verb + ": " + problem + ". Write: " + verb.help().syntax());
    }
}
