package io.ringkv.process;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.List;

/** Files of RocksDB are damaged or lost. No new directory has them, so this runs with the long tests of faults. */
@Tag("faults")
class RocksDbDamageTest extends DamagedStores {
    RocksDbDamageTest() throws IOException {
        super(List.of("--store=rocksdb"));
    }

    @Test
    void aFlippedBitInATablePutsTheStoreAside() throws IOException {
        RealServer node = cluster.nodes().get(2);
        write();
        node.kill9();
        // Opening moves what the log held into a table.
        restart(node);
        assertPutAside(node, "orrupt", StoreFiles::flipABitInATable);
    }
}
