package io.ringkv.node.core.write;

import io.ringkv.node.core.primary.PrimaryRole;
import io.ringkv.node.core.request.Operation;

/** Decides whether the attempt of a blocked client may run. */
@FunctionalInterface
public interface WaiterGate {
    /** Returns false if the attempt has got another reply instead. */
    boolean admit(long now, Operation attempt, PrimaryRole role);
}
