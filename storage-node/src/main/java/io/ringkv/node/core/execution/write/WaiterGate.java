package io.ringkv.node.core.execution.write;

import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.request.pending.Operation;

/** Decides whether the attempt of a blocked client may run. */
public interface WaiterGate {
    /** Stands in until the wait queues exist. */
    WaiterGate OPEN = new WaiterGate() {
        @Override
        public Admission admit(long now, Operation attempt, PrimaryRole role) {
            return Admission.RUN;
        }

        @Override
        public boolean isUncontended(Operation attempt) {
            return true;
        }
    };

    enum Admission {
        RUN,
        /** The attempt may see half of a transaction, or cannot use all its slots. Its refusal is stored, so that no copy of it takes effect later. */
        CONFLICT,
        /** The attempt has got its reply. */
        ANSWERED
    }

    Admission admit(long now, Operation attempt, PrimaryRole role);

    /** Whether the attempt may take whatever its keys have, without being admitted. */
    boolean isUncontended(Operation attempt);
}
