package io.ringkv.protocol.actor;

import io.ringkv.protocol.KeyRequest;

/** What a process knows about the keys of a script before it runs. */
@FunctionalInterface
public interface ScriptKeys {
    /** Whether a script of the request may use other keys than those that it declares. */
    boolean mayUseUndeclaredKeys(KeyRequest request);
}
