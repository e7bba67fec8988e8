package io.ringkv.protocol.actor;

import io.ringkv.protocol.Request;

/** What a process knows about the keys of a script before it runs. */
@FunctionalInterface
public interface ScriptKeys {
    /** Whether the script of an {@code EVAL} request may use other keys than those that it declares. */
    boolean mayUseUndeclaredKeys(Request eval);
}
