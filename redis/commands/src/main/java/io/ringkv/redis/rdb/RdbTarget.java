package io.ringkv.redis.rdb;

import io.ringkv.protocol.access.Setting;
import io.ringkv.protocol.record.ValueType;

import org.jspecify.annotations.Nullable;

import java.util.regex.Matcher;

/** The server that is to load an RDB file. It would refuse the whole file for one value that it does not know. */
public final class RdbTarget {
    public static final RdbTarget DEFAULT = new RdbTarget("redis", "", 8, 8);

    private final String product;
    private final String edition;
    private final int major;
    private final int minor;

    /** @param edition the suffix of a distribution with modules; empty for none */
    private RdbTarget(String product, String edition, int major, int minor) {
        this.product = product;
        this.edition = edition;
        this.major = major;
        this.minor = minor;
    }

    /** Takes a name such as {@code redis-7.2} or {@code valkey-bundle-9.0.1}. Returns null for others, and before version 7. */
    public static @Nullable RdbTarget parse(String name) {
        Matcher parts = Setting.RDB_TARGETS.matcher(name);
        if (!parts.matches()) {
            return null;
        }
        return new RdbTarget(
                parts.group("product"),
                parts.group("edition"),
                Integer.parseInt(parts.group("major")),
                Integer.parseInt(parts.group("minor")));
    }

    /** Valkey's Bloom filters have another layout. */
    public boolean has(ValueType type) {
        boolean hasModules = !edition.isEmpty() || !isValkey() && isAtLeast(8, 0);
        return switch (type) {
            case JSON -> hasModules;
            case BLOOM -> hasModules && !isValkey();
            default -> true;
        };
    }

    public boolean hasFieldDeadlines() {
        return isValkey() ? isAtLeast(9, 0) : isAtLeast(7, 4);
    }

    /** Whether it has the version numbers and the encoding of field deadlines that Valkey 9 introduced. */
    boolean hasValkeyFormat() {
        return isValkey() && isAtLeast(9, 0);
    }

    /** Whether a listpack has a zero before a length such as 16,383, whose bits are all ones. No server reads both forms. */
    boolean padsLengths() {
        return isValkey() ? !isAtLeast(9, 1) : !isAtLeast(8, 8);
    }

    private boolean isValkey() {
        return product.equals("valkey");
    }

    private boolean isAtLeast(int majorMin, int minorMin) {
        return major > majorMin || major == majorMin && minor >= minorMin;
    }

    @Override
    public String toString() {
        return product + edition + "-" + major + "." + minor;
    }
}
