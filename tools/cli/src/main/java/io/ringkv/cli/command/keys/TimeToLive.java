package io.ringkv.cli.command.keys;

import io.ringkv.options.CommandException;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;

/** Parses a TTL argument: a number with its unit. */
final class TimeToLive {
    /** The longest duration whose nanoseconds fit in a long. */
    private static final String LARGEST = "2562047h";

    private TimeToLive() {}

    /**
     * Adds the TTL to a request.
     *
     * @param given the TTL as the user wrote it, with its option name if any, for the error message
     * @param advice says what to write instead of a malformed TTL
     */
    static void set(Request.Builder request, String time, String given, String advice) {
        if (!Option.TTL.kind().accepts(time) || time.matches("0+[a-z]+")) {
            throw CommandException.usage(given + " is not a duration with its unit, from 1ms to "
                    + LARGEST + "; " + advice);
        }
        request.option(Option.TTL, time);
    }
}
