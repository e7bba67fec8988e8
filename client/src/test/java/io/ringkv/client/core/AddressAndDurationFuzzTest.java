package io.ringkv.client.core;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.ringkv.client.Fuzz;
import io.ringkv.protocol.view.Address;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.List;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class AddressAndDurationFuzzTest {
    @Test
    void anAddressIsRejectedOrRoundTrips() {
        Fuzz.run(
                5_000,
                IllegalArgumentException.class,
                List.of("host:5000", "[::1]:65535", "http://a.b:1/"),
                input -> {
                    Address address = Address.parse(new String(input, ISO_8859_1));
                    assertThat(Address.orNull(address.toString())).isEqualTo(address);
                });
    }

    @Test
    void aDurationIsZeroOrWithinItsRange() {
        long largest = Durations.nanos(Durations.LARGEST);
        Fuzz.run(
                5_000,
                List.of("50ms", "999999999s", "5m", "10000h"),
                input -> assertThat(Durations.nanos(new String(input, ISO_8859_1)))
                        .isBetween(0L, largest));
    }
}
