package io.ringkv.redis.types;

import io.ringkv.redis.command.Args;
import io.ringkv.redis.wire.RespException;

import java.util.List;

/** The arguments of a command that names hash fields after {@code FIELDS numfields}. Options may precede or follow them. */
final class FieldArguments {
    /** Takes the option at an index, and returns the index after it; the same index if it is unknown. */
    @FunctionalInterface
    interface OptionParser {
        int parse(int i) throws RespException;
    }

    private FieldArguments() {}

    /** Returns the fields of a command without options. */
    static List<byte[]> only(Args args) throws RespException {
        if (!args.is(2, "fields", 1)) {
            throw new RespException(
                    "ERR Mandatory argument FIELDS is missing or not at the right position");
        }
        if (args.integer(3, 1, Long.MAX_VALUE, "Number of fields must be a positive integer")
                != args.count() - 4) {
            throw new RespException(
                    "ERR The `numfields` parameter must match the number of arguments");
        }
        return args.from(4);
    }

    /**
     * Returns the words after the number of fields.
     *
     * @param width the number of words for each field
     * @param badCount the error for an invalid number of fields
     */
    static List<byte[]> among(
            Args args, int first, int width, String badCount, OptionParser options)
            throws RespException {
        List<byte[]> fields = null;
        int at = first;
        while (at < args.count()) {
            if (!args.is(at, "fields", 0)) {
                int next = options.parse(at);
                if (next == at) {
                    throw new RespException("ERR unknown argument: " + args.text(at));
                }
                at = next;
                continue;
            }
            if (fields != null) {
                throw new RespException("ERR FIELDS keyword specified multiple times");
            }
            if (at + 2 >= args.count()) {
                throw new RespException(
                        "ERR FIELDS requires at least numfields and one field argument");
            }
            long words = width * args.integer(at + 1, 1, Integer.MAX_VALUE, badCount);
            if (words > args.count() - at - 2) {
                throw new RespException("ERR wrong number of arguments");
            }
            fields = args.words().subList(at + 2, at + 2 + (int) words);
            at += 2 + (int) words;
        }
        if (fields == null) {
            throw new RespException("ERR missing FIELDS argument");
        }
        return fields;
    }
}
