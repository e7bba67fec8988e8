package io.ringkv.model.access;

import io.ringkv.model.keys.Glob;

import java.nio.charset.StandardCharsets;

/** A glob pattern of keys in an ACL, and whether the user may read and write the matching keys. */
record KeyPattern(String pattern, boolean reads, boolean writes) {
    static final KeyPattern ALL = new KeyPattern("*", true, true);

    boolean isAll() {
        return equals(ALL);
    }

    boolean covers(byte[] key, boolean read, boolean write) {
        return (reads || !read)
                && (writes || !write)
                && (pattern.equals("*")
                        || new Glob(pattern.getBytes(StandardCharsets.UTF_8)).matches(key));
    }

    /** Whether the pattern covers every key with this prefix, which requires a trailing wildcard. */
    boolean coversPrefix(byte[] prefix, boolean read, boolean write) {
        return pattern.endsWith("*") && !pattern.endsWith("\\*") && covers(prefix, read, write);
    }

    /** Returns the rule that adds this pattern. */
    String rule() {
        return (reads && writes ? "" : reads ? "%R" : "%W") + '~' + pattern;
    }
}
