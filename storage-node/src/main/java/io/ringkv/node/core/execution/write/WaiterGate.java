package io.ringkv.node.core.execution.write;

import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.request.pending.Operation;

/** Decides whether the attempt of a blocked client may run. */
@FunctionalInterface
public interface WaiterGate {
    enum Admission {
        RUN,
        /** The attempt may see half of a transaction. Its refusal is stored, so that no copy of it takes effect later. */
        CONFLICT,
        /** The attempt has got its reply. */
        ANSWERED
    }

    Admission admit(long now, Operation attempt, PrimaryRole role);
}
