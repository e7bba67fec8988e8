package io.ringkv.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.protocol.Limits;
import io.ringkv.redis.collection.StringLimits;
import io.ringkv.redis.wire.RespValue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;

@Tag("thorough")
class BloomFilterTest {
    private static final int BATCH = 1_000;

    private final MapServer server = new MapServer();

    /** Sends the items with these numbers, and returns how many got the reply 1. */
    private long count(String command, int from, int to) {
        long count = 0;
        for (int first = from; first < to; first += BATCH) {
            Object[] items = IntStream.range(first, first + BATCH)
                    .mapToObj(i -> "item" + i)
                    .toArray();
            count += server.call(command, items).elements().stream()
                    .filter(reply -> reply.text().equals("1"))
                    .count();
        }
        return count;
    }

    @ParameterizedTest
    @CsvSource({
        "0.01, 20000 NONSCALING",
        "0.001, 20000 NONSCALING",
        "0.01, 100",
        "0.05, 2000 EXPANSION 1"
    })
    void no_item_is_denied_and_the_error_rate_is_near_the_requested_one(
            double rate, String options) {
        server.run("BF.RESERVE f " + rate + " " + options);
        count("BF.MADD f", 0, 20_000);
        assertThat(count("BF.MEXISTS f", 0, 20_000)).isEqualTo(20_000);
        double expected = rate * 50_000;
        assertThat((double) count("BF.MEXISTS f", 20_000, 70_000))
                .isBetween(expected / 2, expected + 3 * Math.sqrt(expected));
    }

    @Test
    void an_add_to_a_filter_for_100_million_items_writes_a_few_pages() {
        server.keys.setLimits(new StringLimits(Limits.DEFAULT, 4_096, true));
        server.run("BF.RESERVE f 0.01 100000000");
        assertThat(server.keys.pagesWritten()).isZero();
        count("BF.MADD f", 0, 5_000);
        int before = server.keys.pagesWritten();
        IntStream.range(0, 100).forEach(i -> server.run("BF.ADD f", i));
        assertThat(server.keys.pagesWritten() - before).isBetween(100, 400);
    }

    @Test
    void a_dump_keeps_all_earlier_items_even_if_the_filter_grows_meanwhile() {
        server.run("BF.RESERVE f 0.000001 20000");
        count("BF.MADD f", 0, 19_000);
        int chunks = 0;
        for (List<RespValue> chunk = server.call("BF.SCANDUMP f 0").elements();
                !chunk.get(0).text().equals("0");
                chunk = server.call("BF.SCANDUMP f", chunk.get(0).text()).elements()) {
            assertThat(server.run(
                            "BF.LOADCHUNK copy",
                            chunk.get(0).text(),
                            chunk.get(1).bytes()))
                    .isEqualTo("OK");
            count("BF.MADD f", 19_000, 22_000);
            chunks++;
        }
        assertThat(chunks).isGreaterThan(2);
        assertThat(count("BF.MEXISTS copy", 0, 19_000)).isEqualTo(19_000);
    }

    @Test
    void a_damaged_header_is_refused_or_gives_a_usable_filter() {
        server.run("BF.MADD f a b");
        byte[] header = server.call("BF.SCANDUMP f 0").elements().get(1).bytes();
        for (int bit = 0; bit < header.length * Byte.SIZE; bit++) {
            byte[] damaged = header.clone();
            damaged[bit / Byte.SIZE] ^= (byte) (1 << bit % Byte.SIZE);
            if (server.run("BF.LOADCHUNK copy 1", (Object) damaged).equals("OK")) {
                assertThat(server.run("BF.MADD copy c c")).isEqualTo("(1 0)");
            }
        }
    }

    /** Stored filters would deny their items if the positions of the bits changed. */
    @Test
    void the_bits_of_an_item_are_part_of_the_format() {
        server.run("BF.INSERT f CAPACITY 4 ITEMS a b c");
        assertThat(HexFormat.of()
                        .formatHex(
                                server.call("BF.SCANDUMP f 1").elements().get(1).bytes()))
                .isEqualTo("00000000000000000008938a84039802c474");
    }
}
