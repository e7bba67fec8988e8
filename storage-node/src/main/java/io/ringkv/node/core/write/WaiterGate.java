package io.ringkv.node.core.write;

import io.ringkv.node.core.primary.PrimaryRole;
import io.ringkv.node.core.request.Operation;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;

/** Decides whether the attempt of a blocked client may run. */
@FunctionalInterface
public interface WaiterGate {
    /** Returns false if the attempt has got another reply instead. */
    boolean admit(long now, Operation attempt, PrimaryRole role);

    /** Whether the attempt must take nothing, because it has a condition, and does not name the slot's last transaction. */
    static boolean mayBeTorn(Request attempt, PrimaryRole role) {
        return attempt.has(Option.LAST_COMMIT)
                && !role.lastCommit().toString().equals(attempt.option(Option.SINCE));
    }
}
