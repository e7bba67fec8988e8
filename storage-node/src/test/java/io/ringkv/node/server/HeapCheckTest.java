package io.ringkv.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HeapCheckTest {
    private static final int MIB = 1 << 20;

    @Test
    void theDefaultHeapHoldsValuesUpTo32MiB() {
        assertThat(HeapCheck.problem(MIB, 0, 256L * MIB)).isNull();
        assertThat(HeapCheck.problem(32 * MIB, 0, 256L * MIB)).isNull();
        // A collector that keeps a part of the heap empty.
        assertThat(HeapCheck.problem(32 * MIB, 0, 248L * MIB)).isNull();
    }

    @Test
    void largerValuesNeedALargerHeapAndTheMessageGivesItsSize() {
        assertThat(HeapCheck.problem(64 * MIB, 0, 256L * MIB))
                .contains("--max-value-bytes=67108864", "448 MiB", "KV_JAVA_OPTS=-Xmx448m");
        assertThat(HeapCheck.problem(64 * MIB, 0, 448L * MIB)).isNull();
    }

    @Test
    void aStoreInMemoryTakesHalfOfTheHeapIfTheRestIsEnough() {
        assertThat(HeapCheck.storeBytes(MIB, 256L * MIB)).isEqualTo(128L * MIB);
        assertThat(HeapCheck.storeBytes(MIB, 100L * MIB)).isEqualTo(30L * MIB);
        assertThat(HeapCheck.problem(MIB, 30L * MIB, 100L * MIB)).isNull();
        assertThat(HeapCheck.problem(MIB, HeapCheck.storeBytes(MIB, 70L * MIB), 70L * MIB))
                .contains("16 MiB of rows in memory", "-Xmx86m", "--max-store-bytes");
    }
}
