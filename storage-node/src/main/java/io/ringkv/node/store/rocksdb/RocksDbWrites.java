package io.ringkv.node.store.rocksdb;

import io.ringkv.node.port.StoreException;
import io.ringkv.node.port.StoreException.Kind;

import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/**
 * Writes to RocksDB. When all write buffers are full, a write waits until one is flushed. On a full disk this never
 * happens. RocksDB itself would then block the writer until an operator frees space, and the node could neither exit
 * nor reply.
 */
final class RocksDbWrites implements AutoCloseable {
    private static final long POLL_NANOS = 1_000_000L;
    private static final String STOPPED = "rocksdb.is-write-stopped";

    private final RocksDB db;
    private final long tableBytes;
    private final LongSupplier usableBytes;
    private final WriteOptions blocking = new WriteOptions();
    private final WriteOptions nonBlocking = new WriteOptions().setNoSlowdown(true);

    /**
     * @param tableBytes the disk space that the next table needs
     * @param usableBytes returns the free disk space
     */
    RocksDbWrites(RocksDB db, long tableBytes, LongSupplier usableBytes) {
        this.db = db;
        this.tableBytes = tableBytes;
        this.usableBytes = usableBytes;
    }

    void write(WriteBatch batch) throws RocksDBException {
        while (!tryWrite(batch)) {
            if (db.getLongProperty(STOPPED) == 0) {
                // RocksDB slows writes down but has not stopped them. Repeated attempts without
                // waiting might never succeed.
                db.write(blocking, batch);
                return;
            }
            refuseFullDisk();
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    private boolean tryWrite(WriteBatch batch) throws RocksDBException {
        try {
            db.write(nonBlocking, batch);
            return true;
        } catch (RocksDBException e) {
            Status status = e.getStatus();
            if (status != null && status.getCode() == Status.Code.Incomplete) {
                return false;
            }
            throw e;
        }
    }

    private void refuseFullDisk() {
        long usable = usableBytes.getAsLong();
        if (usable < tableBytes) {
            throw new StoreException(
                    Kind.FULL,
                    "cannot write to the store: its buffers are full, and so is the disk, with "
                            + (usable >> 10) + " KB left; make room, and start this node again");
        }
    }

    @Override
    public void close() {
        blocking.close();
        nonBlocking.close();
    }
}
