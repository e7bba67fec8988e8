package io.ringkv.redis;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.ringkv.protocol.Limits;
import io.ringkv.redis.collection.StringLimits;
import io.ringkv.redis.command.CommandExecutor;
import io.ringkv.redis.command.Keyspace;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespValue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** Paged strings behave like byte arrays, and their commands cost what they touch. */
@Tag("thorough")
class PagedStringsTest {
    private static final long LAST_BIT = (1L << 32) - 1;

    private final MapKeyStore store = new MapKeyStore();
    private final CommandExecutor executor = new CommandExecutor(Limits.DEFAULT);

    private RespValue run(String command, Object... more) throws RespException {
        List<byte[]> words = new ArrayList<>(MapKeyStore.words(command));
        for (Object word : more) {
            words.add(word instanceof byte[] bytes ? bytes : word.toString().getBytes(US_ASCII));
        }
        return RespValue.parse(
                executor.execute(RedisCommands.TABLE.parse(words), new Keyspace(store), false));
    }

    private long number(String command, Object... more) throws RespException {
        RespValue reply = run(command, more);
        return Long.parseLong(
                (reply.elements().isEmpty() ? reply : reply.elements().get(0)).text());
    }

    private boolean isPaged() {
        return Objects.requireNonNull(store.find(new byte[] {'k'})).holdsPagedString();
    }

    @Test
    void a_string_that_is_written_whole_is_paged_if_it_is_mostly_zeros() throws RespException {
        store.setLimits(new StringLimits(Limits.DEFAULT, 1_024));
        byte[] value = new byte[1_000_000];
        for (int i = 0; i < value.length; i += 1_000) {
            value[i] = 1;
        }
        run("SET k", value);
        assertThat(number("MEMORY USAGE k")).isLessThan(50_000);
        assertThat(run("GET k").bytes()).isEqualTo(value);

        Arrays.fill(value, 0, value.length / 2, (byte) 1);
        run("SET k", value);
        assertThat(isPaged()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(ints = {12_000, 500_000})
    void a_long_string_whose_expiry_is_refreshed_is_not_rewritten_each_time(int length)
            throws RespException {
        String value = "x".repeat(length);
        run("SET k", value);
        run("EXPIRE k 100");
        assertThat(isPaged()).as("after the first expiry").isFalse();
        assertThat(run("GETEX k EX 200").text()).isEqualTo(value);
        long before = store.cost();

        run("EXPIRE k 300");

        assertThat(store.cost() - before).isLessThan(10);
        assertThat(number("TTL k")).isEqualTo(300);
        assertThat(run("GET k").text()).isEqualTo(value);
    }

    @Test
    void a_dense_hyperloglog_stays_flat_when_its_expiry_is_refreshed() throws RespException {
        run("PFADD k", IntStream.range(0, 5_000).boxed().toArray());
        assertThat(number("STRLEN k")).isEqualTo(12_304);

        run("EXPIRE k 100");
        run("EXPIRE k 200");

        assertThat(store.pagesWritten()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"PERSIST k", "EXPIRE k 0"})
    void ending_the_expiry_of_a_long_string_writes_no_pages(String command) throws RespException {
        run("SET k", "x".repeat(500_000), "EX", 100);

        assertThat(number(command)).isOne();
        assertThat(store.pagesWritten()).isZero();
    }

    @Test
    void memory_usage_counts_extents_of_unequal_sizes_and_no_zeros() throws RespException {
        store.setLimits(new StringLimits(Limits.DEFAULT, 1_024));
        run("SETRANGE k 500000", "x".repeat(20_000));
        run("SETRANGE k 65535 abc");

        assertThat(number("MEMORY USAGE k")).isBetween(15_000L, 25_000L);
    }

    @ParameterizedTest
    @ValueSource(ints = {40, 700, 5_000, 100_000})
    void random_commands_agree_with_a_byte_array(int size) throws RespException {
        store.setLimits(new StringLimits(Limits.DEFAULT, 64));
        SplittableRandom random = new SplittableRandom(size);
        byte[] model = {1};
        run("SET k", model);
        int paged = 0;
        for (int i = 0; i < 2_000; i++) {
            model = change(model, size, random);
            assertThat(Arrays.mismatch(run("GET k").bytes(), model)).isEqualTo(-1);
            assertReads(model, random);
            paged += isPaged() ? 1 : 0;
        }
        assertThat(paged > 1_000).isEqualTo(size > 512);
    }

    private byte[] change(byte[] model, int size, SplittableRandom random) throws RespException {
        int at = random.nextInt(size);
        byte[] bytes = randomBytes(1 + random.nextInt(random.nextInt(4) == 0 ? size : 20), random);
        return switch (random.nextInt(20)) {
            case 0 -> {
                run("SET k", bytes);
                yield bytes;
            }
            case 1 -> {
                assertThat(number("APPEND k", bytes)).isEqualTo(model.length + bytes.length);
                yield overwritten(model, model.length, bytes);
            }
            case 2 -> {
                run("COPY k other REPLACE");
                run("RENAME other k");
                yield model;
            }
            case 3, 4 -> {
                run("DEL other");
                run("SETRANGE other", at, bytes);
                yield combine(model, overwritten(new byte[0], at, bytes), random.nextInt(4));
            }
            case 5, 6, 7, 8, 9 -> {
                run("SETRANGE k", at, bytes);
                yield overwritten(model, at, bytes);
            }
            default -> setBits(model, 8 * at + random.nextInt(8), random);
        };
    }

    /** Returns runs of zeros, of ones and of random bytes. */
    private static byte[] randomBytes(int length, SplittableRandom random) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        for (int i = 0; i < 3; i++) {
            int from = random.nextInt(length);
            Arrays.fill(bytes, from, random.nextInt(from, length + 1), (byte) -random.nextInt(2));
        }
        return bytes;
    }

    private static byte[] overwritten(byte[] model, int at, byte[] bytes) {
        byte[] result = Arrays.copyOf(model, Math.max(model.length, at + bytes.length));
        System.arraycopy(bytes, 0, result, at, bytes.length);
        return result;
    }

    private byte[] combine(byte[] model, byte[] other, int operator) throws RespException {
        run("BITOP "
                + List.of("NOT k k", "AND k k other", "OR k other k", "XOR k k other")
                        .get(operator));
        byte[] result =
                Arrays.copyOf(model, Math.max(model.length, operator == 0 ? 0 : other.length));
        byte[] padded = Arrays.copyOf(other, result.length);
        for (int i = 0; i < result.length; i++) {
            result[i] = (byte)
                    switch (operator) {
                        case 0 -> ~result[i];
                        case 1 -> result[i] & padded[i];
                        case 2 -> result[i] | padded[i];
                        default -> result[i] ^ padded[i];
                    };
        }
        return result;
    }

    private byte[] setBits(byte[] model, int offset, SplittableRandom random) throws RespException {
        int bits = random.nextBoolean() ? 1 : random.nextInt(2, 63);
        long value = random.nextLong(1L << bits);
        byte[] result = overwritten(model, (offset + bits + 7) / 8, new byte[0]);
        long old = 0;
        for (int at = offset; at < offset + bits; at++) {
            old = 2 * old + bit(result, at);
            if (bit(result, at) != ((value >> (offset + bits - 1 - at)) & 1)) {
                result[at / 8] ^= (byte) (0x80 >> (at % 8));
            }
        }
        assertThat(number(bits == 1 ? "SETBIT k" : "BITFIELD k SET u" + bits, offset, value))
                .isEqualTo(old);
        return result;
    }

    private static int bit(byte[] bytes, int offset) {
        return (bytes[offset / 8] >> (7 - offset % 8)) & 1;
    }

    private void assertReads(byte[] model, SplittableRandom random) throws RespException {
        int first = random.nextInt(8 * model.length);
        int last = Math.min(8 * model.length - 1, first + random.nextInt(1 << random.nextInt(17)));
        int wanted = random.nextInt(2);
        assertThat(number("STRLEN k")).isEqualTo(model.length);
        assertThat(number("GETBIT k", first)).isEqualTo(bit(model, first));
        assertThat(run("GETRANGE k", first / 8, last / 8).bytes())
                .isEqualTo(Arrays.copyOfRange(model, first / 8, last / 8 + 1));
        assertThat(number("BITCOUNT k", first, last, "BIT"))
                .isEqualTo(IntStream.rangeClosed(first, last)
                        .map(at -> bit(model, at))
                        .sum());
        assertThat(number("BITPOS k", wanted, first, last, "BIT"))
                .isEqualTo(IntStream.rangeClosed(first, last)
                        .filter(at -> bit(model, at) == wanted)
                        .findFirst()
                        .orElse(-1));
    }

    @ParameterizedTest
    @CsvSource({
        "STRLEN k, 0",
        "GETBIT k 50000000, 3",
        "GETRANGE k 7000000 7000099, 3",
        "SETBIT k 50000000 1, 12",
        "BITFIELD k INCRBY u16 50000000 1, 12",
        "SETRANGE k 7000000 text, 12",
        "APPEND k text, 4"
    })
    void a_command_on_a_large_string_touches_a_few_pages(String command, int pagesMax)
            throws RespException {
        run("SET k", "x".repeat(12 << 20));
        int read = store.pagesRead();
        int written = store.pagesWritten();

        assertThat(run(command).firstError()).isNull();
        assertThat(store.pagesRead() - read).isLessThanOrEqualTo(pagesMax);
        assertThat(store.pagesWritten() - written).isLessThanOrEqualTo(pagesMax);
    }

    @Test
    void holes_take_neither_pages_nor_work_and_survive_a_dump() throws RespException {
        run("SETBIT k", LAST_BIT, 1);
        run("SETBIT other 9 1");
        assertThat(number("BITOP OR k k other")).isEqualTo(512 << 20);
        assertThat(number("BITCOUNT k")).isEqualTo(2);
        assertThat(store.steps()).isLessThan(2_000);

        assertThat(run("RESTORE copy 0", run("DUMP k").bytes()).text()).isEqualTo("OK");
        assertThat(number("BITPOS copy 1 2")).isEqualTo(LAST_BIT);
        assertThat(number("BITCOUNT copy")).isEqualTo(2);
        assertThat(store.pages()).isZero();
        assertThat(run("GET k").firstError()).contains("--max-value-bytes", "GETRANGE");
    }

    @Test
    void an_explicit_limit_holds_for_offsets_and_payloads() throws RespException {
        run("SETRANGE long 20000 x");
        store.setLimits(new StringLimits(
                Limits.DEFAULT.withValueBytesMax(10_000).withStringBytesMax(10_000), 64));

        assertThat(number("SETBIT k 79999 1")).isZero();
        assertThat(run("SETBIT k 80000 1").firstError()).contains("--max-value-bytes");
        assertThat(run("APPEND k x").firstError()).contains("--max-value-bytes");
        assertThat(run("RESTORE copy 0", run("DUMP long").bytes()).firstError())
                .contains("longer than 10000");
    }
}
