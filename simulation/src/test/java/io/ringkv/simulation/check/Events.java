package io.ringkv.simulation.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ringkv.hashing.Slots;
import io.ringkv.model.record.Row;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.record.Version;
import io.ringkv.protocol.view.Disk;
import io.ringkv.simulation.check.AcknowledgedWrites.Write;

import org.jspecify.annotations.Nullable;

/** Builds invariant events for one key. All its versions are in one term. */
final class Events {
    static final long TERM = 5;

    private static final byte[] KEY = "k".getBytes(UTF_8);
    static final int SLOT = Slots.of(KEY);

    private Events() {}

    static Version version(long sequence) {
        return new Version(TERM, sequence);
    }

    static Disk disk(String node) {
        return new Disk(node, "disk of " + node);
    }

    static StoredRow stored(String node, long sequence, String value) {
        return stored(node, Row.put(SLOT, KEY, version(sequence), null, value.getBytes(UTF_8)));
    }

    static StoredRow deleted(String node, long sequence) {
        return stored(node, Row.tombstone(SLOT, KEY, version(sequence), null));
    }

    private static StoredRow stored(String node, Row row) {
        return new StoredRow(disk(node), SLOT, KEY, row, false);
    }

    static StoredRow synced(StoredRow stored) {
        return new StoredRow(stored.disk(), stored.slot(), stored.key(), stored.row(), true);
    }

    static Request.Builder put() {
        return Request.builder(Verb.PUT).argument(KEY).value(KEY);
    }

    static Request.Builder get() {
        return Request.builder(Verb.GET).argument(KEY);
    }

    static Reply ok(long sequence) {
        return Reply.ok().with("v", version(sequence).toString());
    }

    static Reply value(long sequence) {
        return Reply.value(KEY).with("v", version(sequence).toString());
    }

    /** @param before the newest write that was acknowledged when the request arrived */
    static CompletedRequest completed(
            Request.Builder request, Reply reply, @Nullable Write before) {
        return new CompletedRequest("n1", request.build(), reply, before);
    }
}
