package io.ringkv.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.memory.MemoryBudget;
import io.ringkv.model.settings.Setting;
import io.ringkv.model.settings.Settings;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConnectionLimitTest {
    private static ConnectionLimit limit(long heapMegabytes, long files) {
        return new ConnectionLimit(
                new MemoryBudget(MemoryBudget.bytesIn(heapMegabytes << 20)), files);
    }

    private static boolean admits(ConnectionLimit limit, int clients) {
        limit.add(clients);
        boolean admits = limit.admitsClient(clients);
        limit.add(-clients);
        return admits;
    }

    @ParameterizedTest
    @CsvSource({
        "2048, 65536, 50000, 65000",
        "8192, 1048576, 400000, 1000000",
        "256, 1048576, 10240, 50000",
        "256, -1, 10240, 50000",
        "2048, 1024, 256, 1000"
    })
    void the_heap_and_the_open_files_limit_the_clients(
            long heapMegabytes, long files, int admitted, int refused) {
        ConnectionLimit limit = limit(heapMegabytes, files);

        assertThat(admits(limit, admitted)).isTrue();
        assertThat(admits(limit, limit.capacity())).isTrue();
        assertThat(admits(limit, refused)).isFalse();
    }

    @Test
    void maxclients_applies_up_to_the_capacity() {
        ConnectionLimit limit = limit(2048, 20_000);

        limit.use(Settings.NONE.with(Setting.MAXCLIENTS, "15000"));
        assertThat(admits(limit, 15_000)).isTrue();
        assertThat(admits(limit, 15_001)).isFalse();

        limit.use(Settings.NONE.with(Setting.MAXCLIENTS, "20000"));
        assertThat(limit.clientsMax()).isEqualTo(limit.capacity()).isLessThan(20_000);
    }
}
