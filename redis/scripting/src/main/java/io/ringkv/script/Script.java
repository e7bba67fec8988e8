package io.ringkv.script;

import io.ringkv.script.lua.Function;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** One compiled script, with its digest. It belongs to the engine that compiled it. */
public final class Script {
    private final byte[] source;
    private final String sha1;
    private final List<String> flags;
    private final Function function;
    private final @Nullable String library;

    Script(
            byte[] source,
            String sha1,
            List<String> flags,
            Function function,
            @Nullable String library) {
        this.library = library;
        this.source = source;
        this.sha1 = sha1;
        this.flags = flags;
        this.function = function;
    }

    /** Returns the digest of a source: 40 hex digits. */
    public static String digest(byte[] source) {
        return Sha1.of(source);
    }

    /** The SHA-1 by which EVALSHA names the script: 40 hex digits. */
    public String sha1() {
        return sha1;
    }

    public byte[] source() {
        return source.clone();
    }

    /** The flags of the shebang line "#!lua flags=...", such as "no-writes". */
    public List<String> flags() {
        return flags;
    }

    /** The name of the function library that the source defines; null for a script of EVAL. */
    public @Nullable String library() {
        return library;
    }

    Function function() {
        return function;
    }
}
