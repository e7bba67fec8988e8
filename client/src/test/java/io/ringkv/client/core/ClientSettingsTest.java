package io.ringkv.client.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.protocol.view.Address;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.Collections;

class ClientSettingsTest {
    @ParameterizedTest
    @CsvSource({"1, 2000", "2, 2000", "4, 1000", "5, 800", "50, 500"})
    void the_connect_timeout_shrinks_with_the_number_of_seeds(int seeds, long ms) {
        ClientSettings settings = ClientSettings.of(
                "test", Collections.nCopies(seeds, new Address("localhost", 5000)));
        assertThat(settings.connectTimeoutNanos()).isEqualTo(ms * 1_000_000);
    }
}
