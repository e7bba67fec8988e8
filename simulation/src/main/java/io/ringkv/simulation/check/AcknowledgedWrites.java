package io.ringkv.simulation.check;

import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;

import java.util.Map;
import java.util.TreeMap;

/** The newest write of each key that any node has acknowledged. No later request may see an older state. */
final class AcknowledgedWrites {
    /** An acknowledged write. */
    record Write(Version version, boolean isDelete) {}

    private final Map<String, Write> newest = new TreeMap<>();

    @Nullable
    Write newest(Request request) {
        return newest.get(StoredRow.nameOf(request.slot(), request.key()));
    }

    void add(CompletedRequest completed) {
        Version version = completed.version();
        Verb verb = completed.request().verb();
        boolean isWrite = verb.writes();
        if (isWrite && completed.reply().isOk() && version != null) {
            add(completed.key(), new Write(version, verb == Verb.DELETE));
        }
    }

    void add(String key, Write write) {
        newest.merge(
                key,
                write,
                (old, added) -> added.version().compareTo(old.version()) > 0 ? added : old);
    }
}
