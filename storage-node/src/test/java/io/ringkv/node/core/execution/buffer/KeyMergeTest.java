package io.ringkv.node.core.execution.buffer;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.ringkv.model.keys.KeyRange;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

class KeyMergeTest {
    /** Each letter is a key. */
    private static List<byte[]> keys(String letters) {
        return letters.chars().mapToObj(letter -> new byte[] {(byte) letter}).toList();
    }

    @ParameterizedTest
    @CsvSource({
        "acdfhz, gcbyma, 9, bcdfghm",
        "acdfhz, gcbyma, 2, bc",
        "acdfhz, gcbyma, 1, b",
        "'', dc, 9, cd",
        "cde, '', 9, cde"
    })
    void each_key_of_the_range_is_passed_on_once_and_in_order(
            String stored, String written, int countMax, String expected) {
        List<String> found = new ArrayList<>();

        KeyMerge.forEach(
                new KeyRange(new byte[] {'b'}, new byte[] {'x'}),
                keys(written),
                from -> keys(stored).stream()
                        .filter(key -> Arrays.compareUnsigned(key, from) >= 0)
                        .limit(2)
                        .toList(),
                key -> found.add(new String(key, US_ASCII)) && found.size() < countMax);

        assertThat(String.join("", found)).isEqualTo(expected);
    }
}
