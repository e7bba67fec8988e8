package io.ringkv.integration.faults;

import io.ringkv.protocol.record.Version;
import io.ringkv.simulation.history.Operation.Status;

/**
 * A client whose operations are recorded in a history. It runs one operation at a time, and reports the outcome as far
 * as it is known.
 */
interface Caller extends AutoCloseable {
    /** @param value the value that a get returned; null if the key was absent */
    record CallResult(Status status, String value, Version version) {
        static CallResult of(Status status) {
            return new CallResult(status, null, Version.NONE);
        }
    }

    CallResult get(String key);

    CallResult put(String key, String value);

    CallResult delete(String key);

    /** Writes if the key is still at the version; {@link Version#NONE} stands for absent. */
    CallResult compareAndSet(String key, Version expected, String value);

    @Override
    void close();
}
