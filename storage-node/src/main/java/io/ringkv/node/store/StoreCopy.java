package io.ringkv.node.store;

import io.ringkv.hashing.Slots;
import io.ringkv.node.port.KeyCursor;
import io.ringkv.node.port.KeyValueStore;
import io.ringkv.node.port.RowCursor;
import io.ringkv.node.port.RowSpace;
import io.ringkv.node.port.StoreBatch;

import java.util.function.LongConsumer;

/** Copies everything that a store has to an empty one, which may be of another kind. */
public final class StoreCopy implements AutoCloseable {
    private static final long BATCH_BYTES = 1 << 20;
    private static final int BATCH_CHANGES = 10_000;

    private final KeyValueStore from;
    private final KeyValueStore to;
    private final StoreBatch batch;
    private final LongConsumer progress;
    private long copied;
    private int changes;

    /** @param progress periodically receives the number of copied rows */
    public StoreCopy(KeyValueStore from, KeyValueStore to, LongConsumer progress) {
        this.from = from;
        this.to = to;
        this.batch = to.newBatch();
        this.progress = progress;
    }

    /** Copies and syncs. Returns the number of rows. */
    public long copy() {
        for (RowSpace space : RowSpace.values()) {
            try (RowCursor rows = from.scanAll(space)) {
                while (rows.next()) {
                    batch.put(space, rows.slot(), rows.key(), rows.row());
                    copied++;
                    writeIfFull();
                }
            }
        }
        for (int database = 0; database < Slots.DATABASES; database++) {
            try (KeyCursor keys = from.scanKeyList(database, null, false)) {
                while (keys.next()) {
                    batch.addToKeyList(keys.slot(), keys.key());
                    writeIfFull();
                }
            }
        }
        write();
        to.sync();
        return copied;
    }

    private void writeIfFull() {
        if (++changes >= BATCH_CHANGES || batch.bytes() >= BATCH_BYTES) {
            write();
        }
    }

    private void write() {
        to.write(batch);
        batch.clear();
        changes = 0;
        progress.accept(copied);
    }

    @Override
    public void close() {
        batch.close();
    }
}
