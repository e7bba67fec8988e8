package io.ringkv.model.settings;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The digests of the users and settings that any server has applied from its configuration of Redis. A server with a new data
 * directory skips those lines, because the cluster may have changed them since.
 */
public final class AppliedLines {
    public static final int DIGEST_CHARS = 16;

    /** Twice the number of users. The oldest are forgotten. */
    private static final int COUNT_MAX = 2_048;

    private AppliedLines() {}

    public static List<String> of(Settings settings) {
        return split(Objects.requireNonNull(settings.find(Setting.APPLIED_LINES)));
    }

    private static List<String> split(String text) {
        return text.isEmpty() ? List.of() : List.of(text.split(",", -1));
    }

    static String parse(String text) {
        if (!split(text).stream().allMatch(digest -> digest.matches("[0-9a-f]{16}"))) {
            throw new IllegalArgumentException("argument must be a list of digests");
        }
        return text;
    }

    /** Makes a change add to the digests instead of replacing them, because servers start at the same time. */
    public static Settings merge(Settings before, Settings after) {
        List<String> all = Stream.concat(of(before).stream(), of(after).stream())
                .distinct()
                .toList();
        return after.with(
                Setting.APPLIED_LINES,
                String.join(",", all.subList(Math.max(0, all.size() - COUNT_MAX), all.size())));
    }
}
