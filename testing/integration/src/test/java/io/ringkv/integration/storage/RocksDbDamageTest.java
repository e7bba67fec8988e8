package io.ringkv.integration.storage;

import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.StoreFiles;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.List;

/** RocksDB files are damaged or lost. RocksDB is not the default store, so this runs with the long fault tests. */
@Tag("faults")
class RocksDbDamageTest extends StoreDamageTestBase {
    RocksDbDamageTest() throws IOException {
        super(List.of("--store=rocksdb"));
    }

    @Test
    void aFlippedBitInATableQuarantinesTheStore() throws IOException {
        RealServer node = cluster.nodes().get(2);
        write();
        node.kill9();
        // Opening the store flushes its log into a table file.
        restart(node);
        assertQuarantined(node, "orrupt", StoreFiles::flipABitInATable);
    }
}
