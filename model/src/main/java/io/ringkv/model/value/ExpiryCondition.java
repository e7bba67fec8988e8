package io.ringkv.model.value;

import io.ringkv.model.record.Row;

import org.jspecify.annotations.Nullable;

import java.util.Locale;
import java.util.stream.Stream;

/** A condition on a key's current expiry time, named as in {@code EXPIRE --has}. No expiry counts as the latest one. */
public enum ExpiryCondition {
    /** Redis' {@code NX}. */
    NONE,

    /** Redis' {@code XX}. */
    SOME,

    /** Redis' {@code GT}: the current expiry time is before the new one. */
    SOONER,

    /** Redis' {@code LT}. */
    LATER;

    /** Returns the condition whose name in lower case this is, or null. */
    public static @Nullable ExpiryCondition named(String name) {
        return Stream.of(values())
                .filter(condition -> condition.name().toLowerCase(Locale.ROOT).equals(name))
                .findFirst()
                .orElse(null);
    }

    /** @param currentMs {@link Row#NEVER} if the key does not expire */
    public boolean holds(long currentMs, long newMs) {
        boolean expires = currentMs != Row.NEVER;
        return switch (this) {
            case NONE -> !expires;
            case SOME -> expires;
            case SOONER -> expires && currentMs < newMs;
            case LATER -> !expires || currentMs > newMs;
        };
    }
}
