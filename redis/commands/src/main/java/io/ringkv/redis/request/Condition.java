package io.ringkv.redis.request;

import io.ringkv.model.record.Row;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;

import java.util.Objects;

/**
 * The condition of a write, {@code --if=VERSION|absent|present}.
 *
 * @param version counts only for {@link Kind#VERSION}
 */
public record Condition(Kind kind, Version version) {
    public enum Kind {
        ALWAYS,
        ABSENT,
        PRESENT,
        VERSION
    }

    public static final Condition ALWAYS = new Condition(Kind.ALWAYS, Version.NONE);

    /** @param text null if there is no condition */
    public static Condition parse(@Nullable String text) {
        if (text == null) {
            return ALWAYS;
        }
        return switch (text) {
            case "absent" -> new Condition(Kind.ABSENT, Version.NONE);
            case "present" -> new Condition(Kind.PRESENT, Version.NONE);
            default ->
                new Condition(
                        Kind.VERSION,
                        Objects.requireNonNullElse(Version.parse(text), Version.NONE));
        };
    }

    /** The inverse of {@link #parse}. */
    public @Nullable String text() {
        return switch (kind) {
            case ALWAYS -> null;
            case ABSENT -> "absent";
            case PRESENT -> "present";
            case VERSION -> version.toString();
        };
    }

    public boolean isAlways() {
        return kind == Kind.ALWAYS;
    }

    public boolean holds(@Nullable Row newest) {
        return switch (kind) {
            case ALWAYS -> true;
            case ABSENT -> currentVersion(newest) == null;
            case PRESENT -> currentVersion(newest) != null;
            case VERSION -> version.equals(currentVersion(newest));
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

    /** Returns the conflict for a verb, with the current value if the verb asks for that. */
    public static Reply conflict(VerbAction write, @Nullable Row newest) {
        Version currentVersion = currentVersion(newest);
        return newest != null && currentVersion != null && write.options().returnsOldValue()
                ? conflict(currentVersion).withBlock(newest.value())
                : conflict(currentVersion);
    }
}
