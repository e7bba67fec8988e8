package io.ringkv.redis.request;

import io.ringkv.hashing.Slots;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.command.ScriptCall;
import io.ringkv.redis.command.ScriptSource;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.List;

/**
 * A call of a Lua script or function.
 *
 * @param key decides the slot, even if the call declares no keys
 * @param permissions null if the script may do everything
 * @param pinnedDigest replaces the source between nodes, if the receiver has that already; otherwise null
 */
public record ScriptAction(
        byte[] key,
        ScriptCall call,
        ScriptOptions options,
        @Nullable Permissions permissions,
        @Nullable String pinnedDigest)
        implements Action {
    private static final ScriptSource OMITTED = new ScriptSource(new byte[0]);

    public ScriptAction with(ScriptCall other) {
        return new ScriptAction(key, other, options, permissions, null);
    }

    public ScriptAction withKey(byte[] other) {
        return new ScriptAction(other, call, options, permissions, pinnedDigest);
    }

    public ScriptAction asReadOnly() {
        return new ScriptAction(key, call, options.asReadOnly(), permissions, pinnedDigest);
    }

    /** Returns this call with the digest in place of its source. */
    public ScriptAction pinned(String digest) {
        return new ScriptAction(key, call.with(OMITTED), options, permissions, digest);
    }

    /** Whether all declared keys are in the slot of {@link #key}. The verb {@code EVAL} may name any key for that. */
    public boolean isRoutedByItsKeys() {
        for (byte[] declared : call.keys()) {
            if (!Arrays.equals(declared, key) && Slots.of(declared) != Slots.of(key)) {
                return false;
            }
        }
        return true;
    }

    @Override
    public Verb verb() {
        return Verb.EVAL;
    }

    @Override
    public List<byte[]> keys() {
        return List.of(key);
    }

    @Override
    public int keyCount() {
        return 1;
    }

    @Override
    public long wordCount() {
        return 1;
    }

    @Override
    public long bytes() {
        return call.size();
    }

    @Override
    public boolean writes() {
        return true;
    }

    @Override
    public boolean changes() {
        return !options.readOnly();
    }

    @Override
    public boolean hasScript() {
        return true;
    }
}
