package io.ringkv.protocol;

/** A large request needs time for its own work, besides that for a failover. Nodes and clients extend their defaults alike. */
public final class DefaultTimeout {
    private static final int KEYS_PER_TIMEOUT = 25_000;
    private static final int WORDS_PER_TIMEOUT = 250_000;
    private static final int BYTES_PER_TIMEOUT = 16 << 20;
    private static final int TIMEOUTS_PER_COPY = 6;

    private DefaultTimeout() {}

    /** Returns how many default timeouts the request gets; 1 for a small one. */
    public static long factorFor(Request request) {
        return factorFor(
                request.keyCount(),
                wordCount(request),
                request.valueBytes(),
                copiesValues(request));
    }

    /** Like {@link #factorFor(Request)}, for a request of this size. */
    public static long factorFor(int keys, long words, long bytes, boolean copiesValues) {
        return keys / KEYS_PER_TIMEOUT
                + words / WORDS_PER_TIMEOUT
                + bytes / BYTES_PER_TIMEOUT
                + (copiesValues ? TIMEOUTS_PER_COPY : 1);
    }

    private static long wordCount(Request request) {
        Invocation command = request.invocation();
        long count = command == null ? 0 : command.words().size();
        for (int i = 0; i < request.parts().size(); i++) {
            count += wordCount(request.parts().get(i));
        }
        return count;
    }

    private static boolean copiesValues(Request request) {
        Invocation command = request.invocation();
        if (command == null) {
            return request.verb() == Verb.COPY
                    || request.verb() == Verb.RENAME
                    || !request.parts().isEmpty()
                            && request.parts().stream().anyMatch(DefaultTimeout::copiesValues);
        }
        return copiesValues(command.name());
    }

    /** Whether a short command of this name may write a value as large as its sources. */
    public static boolean copiesValues(String command) {
        return switch (command) {
            case "copy", "move", "rename", "renamenx", "sort", "bitop" -> true;
            default -> command.endsWith("store");
        };
    }
}
