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
        return request.keyCount() / KEYS_PER_TIMEOUT
                + wordCount(request) / WORDS_PER_TIMEOUT
                + request.valueBytes() / BYTES_PER_TIMEOUT
                + (copiesValues(request) ? TIMEOUTS_PER_COPY : 1);
    }

    /** Like {@link #factorFor(Request)}, for a command that is small enough for a {@link Run}. */
    public static long factorFor(Invocation command) {
        return copiesValues(command) ? TIMEOUTS_PER_COPY : 1;
    }

    private static long wordCount(Request request) {
        Invocation command = request.invocation();
        long count = command == null ? 0 : command.words().size();
        for (int i = 0; i < request.parts().size(); i++) {
            count += wordCount(request.parts().get(i));
        }
        return count;
    }

    /** Whether a short command may write a value as large as its sources. */
    private static boolean copiesValues(Request request) {
        Invocation command = request.invocation();
        if (command == null) {
            return request.verb() == Verb.COPY
                    || request.verb() == Verb.RENAME
                    || !request.parts().isEmpty()
                            && request.parts().stream().anyMatch(DefaultTimeout::copiesValues);
        }
        return copiesValues(command);
    }

    private static boolean copiesValues(Invocation command) {
        return switch (command.name()) {
            case "copy", "move", "rename", "renamenx", "sort", "bitop" -> true;
            default -> command.name().endsWith("store");
        };
    }
}
