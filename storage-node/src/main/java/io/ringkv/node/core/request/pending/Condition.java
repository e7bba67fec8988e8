package io.ringkv.node.core.request.pending;

import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.record.Row;
import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;

import java.util.Locale;

/** Checks the condition of a write, {@code --if=VERSION|absent|present}, against the newest row of its key. */
public final class Condition {
    private Condition() {}

    public static boolean holds(@Nullable String condition, @Nullable Row newest) {
        if (condition == null) {
            return true;
        }
        Version currentVersion = currentVersion(newest);
        return switch (condition.toLowerCase(Locale.ROOT)) {
            case "absent" -> currentVersion == null;
            case "present" -> currentVersion != null;
            default -> currentVersion != null && currentVersion.equals(Version.parse(condition));
        };
    }

    /** Returns the version of the current value; null if there is none. */
    public static @Nullable Version currentVersion(@Nullable Row newest) {
        return newest == null || newest.isTombstone() ? null : newest.version();
    }

    /** Returns the reply to a write whose condition failed. It includes the current version, if there is one. */
    public static Reply conflict(@Nullable Version currentVersion) {
        return currentVersion == null
                ? Reply.conflict()
                : Reply.conflict().with("v", currentVersion);
    }

    /** Returns the conflict for a request, with the current value if the request has {@code --get}. */
    public static Reply conflict(Request request, @Nullable Row newest) {
        Version currentVersion = currentVersion(newest);
        return newest != null && currentVersion != null && request.has(Option.GET)
                ? conflict(currentVersion).withBlock(newest.value())
                : conflict(currentVersion);
    }
}
