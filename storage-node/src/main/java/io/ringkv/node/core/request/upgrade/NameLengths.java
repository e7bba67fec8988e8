package io.ringkv.node.core.request.upgrade;

import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.ScriptCall;

import java.util.List;

/** Finds the requests whose keys, channels or lines must not reach a member before {@link Formats#LONG_KEYS}. */
final class NameLengths {
    private NameLengths() {}

    static boolean areAllowed(int format, Request request) {
        if (format >= Formats.LONG_KEYS) {
            return true;
        }
        if (request.invocation() instanceof Args args
                && args.channels().stream()
                        .anyMatch(name -> name.length > Formats.SHORT_KEY_BYTES_MAX)) {
            return false;
        }
        // Every request comes here during a rolling upgrade, and streams would double what a read
        // allocates.
        for (Request part : request.parts()) {
            if (!areAllowed(format, part)) {
                return false;
            }
        }
        return lineBytes(request) <= Formats.SHORT_LINE_BYTES_MAX
                && (!request.hasKey() || areAllowed(format, request.keys()))
                && (request.verb() != Verb.EVAL
                        || areAllowed(format, ScriptCall.of(request).keys()));
    }

    private static boolean areAllowed(int format, List<byte[]> keys) {
        for (byte[] key : keys) {
            if (!Formats.allowsKey(format, key)) {
                return false;
            }
        }
        return true;
    }

    /** A forwarded line is longer than this sum, and members accept four times the limit from each other. */
    private static long lineBytes(Request request) {
        long bytes = 0;
        if (request.invocation() == null) {
            for (byte[] word : request.arguments()) {
                bytes += word.length;
            }
        }
        for (int i = 0; i < request.optionCount(); i++) {
            String value = request.option(request.optionAt(i));
            bytes += value == null ? 0 : value.length();
        }
        return bytes;
    }
}
