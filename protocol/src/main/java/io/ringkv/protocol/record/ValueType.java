package io.ringkv.protocol.record;

import org.jspecify.annotations.Nullable;

import java.util.Locale;

/** The data type of a key. Every type but {@link #STRING} is a collection. */
public enum ValueType {
    STRING,
    HASH,
    LIST,
    SET,
    ZSET,
    STREAM,
    JSON,
    BLOOM;

    /** Returns the name that Redis' {@code TYPE} reports. */
    public String typeName() {
        return switch (this) {
            case JSON -> "ReJSON-RL";
            case BLOOM -> "MBbloom--";
            default -> name().toLowerCase(Locale.ROOT);
        };
    }

    /** Returns the type of this name or {@link #typeName}, in any case; null if there is none. */
    public static @Nullable ValueType named(String name) {
        for (ValueType type : values()) {
            if (type.name().equalsIgnoreCase(name) || type.typeName().equalsIgnoreCase(name)) {
                return type;
            }
        }
        return null;
    }
}
