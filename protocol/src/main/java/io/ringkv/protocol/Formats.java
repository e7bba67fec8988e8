package io.ringkv.protocol;

/**
 * The formats that members of a cluster share: records, options and messages. Members of several versions run side by
 * side during an upgrade. A new format is used only once every member knows it, which the coordinators decide.
 */
public final class Formats {
    /** The format of version 0.1.0. */
    public static final int FIRST = 1;

    /** The newest format that this build knows. Format 2 has keys that expire, counters, appended text, lists of
     * keys, operations on several keys, databases and users. Format 3 has ACL rules that name any command of Redis, and
     * forwards Redis commands to their primary as they are. */
    public static final int NEWEST = 3;

    private Formats() {}

    /** Returns the format that a request about keys needs. */
    public static int neededBy(Request request) {
        Invocation command = request.invocation();
        if (command != null) {
            return command.format();
        }
        if (request.verb() == Verb.BATCH) {
            return request.parts().stream().mapToInt(Formats::neededBy).reduce(2, Math::max);
        }
        if (request.optionCount() > 0 && request.database() > 0) {
            return 2;
        }
        return switch (request.verb()) {
            case INCR,
                    APPEND,
                    EXPIRE,
                    PERSIST,
                    SCAN,
                    COUNT,
                    DELETE_ALL,
                    BACKUP,
                    FOLLOW,
                    COPY,
                    RENAME,
                    EVAL,
                    SCRIPT,
                    WATCH -> 2;
            case PUT, DELETE ->
                request.optionCount() > 0
                                && (request.has(Option.TTL)
                                        || request.has(Option.UNTIL)
                                        || request.has(Option.KEEP_TTL)
                                        || request.has(Option.GET))
                        ? 2
                        : FIRST;
            default -> FIRST;
        };
    }
}
