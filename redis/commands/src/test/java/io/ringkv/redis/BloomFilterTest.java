package io.ringkv.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.protocol.Limits;
import io.ringkv.redis.collection.StringLimits;
import io.ringkv.redis.collection.bloom.ClassicHeader;
import io.ringkv.redis.collection.bloom.ClassicLayer;
import io.ringkv.redis.collection.bloom.FilterChunk;
import io.ringkv.redis.collection.bloom.legacy.BlockedHeaders;
import io.ringkv.redis.wire.RespValue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

@Tag("thorough")
class BloomFilterTest {
    private static final int BATCH = 1_000;

    private final MapServer server = new MapServer();

    /** Only a dump can still create a filter in the layout of format 4. */
    private void reserve(int format, double rate, long capacity, int expansion) {
        if (format > 4) {
            server.run("BF.RESERVE f " + rate + " " + capacity
                    + (expansion == 0 ? " NONSCALING" : " EXPANSION " + expansion));
        } else {
            assertThat(server.run("BF.LOADCHUNK f 1", (Object)
                            BlockedHeaders.ofEmptyFilter(rate, capacity, expansion)))
                    .isEqualTo("OK");
        }
    }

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
        "4, 0.01, 20000, 0",
        "4, 0.001, 20000, 0",
        "4, 0.01, 100, 2",
        "4, 0.05, 2000, 1",
        "5, 0.01, 20000, 0",
        "5, 0.001, 20000, 0",
        "5, 0.01, 100, 2",
        "5, 0.05, 2000, 1"
    })
    void no_item_is_denied_and_the_error_rate_is_near_the_requested_one(
            int format, double rate, long capacity, int expansion) {
        reserve(format, rate, capacity, expansion);
        count("BF.MADD f", 0, 20_000);
        assertThat(count("BF.MEXISTS f", 0, 20_000)).isEqualTo(20_000);
        double expected = rate * 50_000;
        assertThat((double) count("BF.MEXISTS f", 20_000, 70_000))
                .isBetween(expected / 2, expected + 3 * Math.sqrt(expected));
    }

    /** Both counts are those of RedisBloom 8. */
    @Test
    void a_growing_filter_has_the_false_positives_of_redis() {
        assertThat(count("BF.MADD f", 0, 20_000)).isEqualTo(19_824);
        assertThat(count("BF.MEXISTS f", 20_000, 70_000)).isEqualTo(488);
    }

    @Test
    void a_lookup_reads_a_few_pages_of_each_layer() {
        count("BF.MADD f", 0, 32_000);
        assertThat(server.run("BF.INFO f FILTERS")).isEqualTo("(9)");
        long before = server.keys.cost();
        IntStream.range(0, 100).forEach(i -> server.run("BF.EXISTS f", "absent" + i));
        assertThat(server.keys.cost() - before).isLessThan(100 * 9 * 3);
    }

    @ParameterizedTest
    @CsvSource({"4, 1", "5, 8"})
    void an_add_to_a_filter_for_100_million_items_writes_a_few_pages(int format, int blocks) {
        server.keys.setLimits(new StringLimits(Limits.DEFAULT, 4_096));
        reserve(format, 0.01, 100_000_000, 2);
        assertThat(server.keys.pagesWritten()).isZero();
        count("BF.MADD f", 0, 5_000);
        int before = server.keys.pagesWritten();
        IntStream.range(0, 100).forEach(i -> server.run("BF.ADD f", i));
        assertThat(server.keys.pagesWritten() - before).isBetween(100 * blocks, 400 * blocks);
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 5})
    void a_dump_keeps_all_earlier_items_even_if_the_filter_grows_meanwhile(int format) {
        reserve(format, 0.000001, 20_000, 2);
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

    @ParameterizedTest
    @ValueSource(ints = {4, 5})
    void a_damaged_header_is_refused_or_gives_a_usable_filter(int format) {
        reserve(format, 0.01, 100, 2);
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
    void a_filter_of_format_4_keeps_its_layout() {
        reserve(4, 0.01, 4, 2);
        server.run("BF.MADD f a b c");
        assertThat(server.run("DUMP f")).contains("layout of RingKV 0.4");
        assertThat(HexFormat.of()
                        .formatHex(
                                server.call("BF.SCANDUMP f 1").elements().get(1).bytes()))
                .isEqualTo("00000000000000000008938a84039802c474");
    }

    private List<FilterChunk> dump(String key) {
        List<FilterChunk> chunks = new ArrayList<>();
        for (long cursor = 0; chunks.isEmpty() || cursor != 0; ) {
            List<RespValue> reply = server.call("BF.SCANDUMP", key, cursor).elements();
            cursor = Long.parseLong(reply.get(0).text());
            chunks.add(new FilterChunk(cursor, reply.get(1).bytes()));
        }
        return chunks.subList(0, chunks.size() - 1);
    }

    private static List<String> hex(List<FilterChunk> chunks) {
        return chunks.stream()
                .map(chunk -> chunk.cursor() + " " + HexFormat.of().formatHex(chunk.bytes()))
                .toList();
    }

    /** RedisBloom 8 has these chunks, except that its last one ends with two more zeros. */
    @Test
    void a_dump_has_the_chunks_of_redis() {
        server.run("BF.INSERT f CAPACITY 2 ERROR 0.001 EXPANSION 3 ITEMS a b c");

        assertThat(hex(dump("f")))
                .containsExactly(
                        "1 0300000000000000020000000500000003000000"
                                + "080000000000000040000000000000000200000000000000fca9f1d24d62403f2e92f414fca32f400b000000020000000000000000"
                                + "100000000000000080000000000000000100000000000000fca9f1d24d62303f4701cd80524331400c000000060000000000000000",
                        "9 8644248c18521921",
                        "23 14008002004001002800000500a0");
    }

    /** A move compares filters by their chunks. */
    @ParameterizedTest
    @ValueSource(ints = {3, 1_000, 150_000})
    void the_chunks_do_not_depend_on_how_a_filter_was_loaded(int items) {
        server.run("BF.RESERVE f 0.01 100000");
        IntStream.range(0, items).forEach(i -> server.run("BF.ADD f", i));
        List<FilterChunk> chunks = dump("f");
        ClassicHeader header =
                Objects.requireNonNull(ClassicHeader.decode(chunks.get(0).bytes()));
        List<FilterChunk> split = new ArrayList<>(chunks.subList(0, 1));
        server.run("BF.LOADCHUNK copy 1", (Object) chunks.get(0).bytes());
        long start = 0;
        for (ClassicLayer layer : header.layers()) {
            FilterChunk whole = wholeLayer(chunks, start, (int) layer.bytes());
            assertThat(server.run("BF.LOADCHUNK copy", whole.cursor(), whole.bytes()))
                    .isEqualTo("OK");
            header.split(whole, split::add);
            start += layer.bytes();
        }
        server.run("RESTORE restored 0", (Object) server.call("DUMP f").bytes());

        assertThat(List.of(hex(split), hex(dump("copy")), hex(dump("restored"))))
                .containsOnly(hex(chunks));
    }

    /** Returns a layer as Redis dumps it. */
    private static FilterChunk wholeLayer(List<FilterChunk> chunks, long start, int length) {
        ByteBuffer bits = ByteBuffer.allocate(length);
        chunks.stream()
                .filter(chunk -> chunk.offset() >= start && chunk.offset() < start + length)
                .forEach(chunk -> bits.put((int) (chunk.offset() - start), chunk.bytes()));
        return new FilterChunk(start + length + 1, bits.array());
    }
}
