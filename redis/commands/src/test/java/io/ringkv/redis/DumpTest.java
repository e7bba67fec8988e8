package io.ringkv.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.index.IndexDefinition;
import io.ringkv.protocol.Limits;
import io.ringkv.redis.command.CommandExecutor;
import io.ringkv.redis.command.Keyspace;
import io.ringkv.redis.rdb.RdbException;
import io.ringkv.redis.rdb.RdbReader;
import io.ringkv.redis.rdb.ValueSink;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespValue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/** {@code DUMP}, {@code RESTORE} and the RDB parser, on the payloads of real servers and on mutations of them. */
class DumpTest {
    private static final int MUTATIONS = 500;
    private static final int FOOTER_BYTES = 10;
    private static final byte[] INTERESTING =
            HexFormat.of().parseHex("00013f407f8081c0c2c3e0f0f4feff");

    private final MapKeyStore store = new MapKeyStore();
    private final CommandExecutor executor = new CommandExecutor(Limits.DEFAULT);

    /** A # in the command stands for the payload. */
    private RespValue run(String command, byte... payload) {
        List<byte[]> words = new ArrayList<>(MapKeyStore.words(command));
        words.replaceAll(word -> Arrays.equals(word, new byte[] {'#'}) ? payload : word);
        try {
            return RespValue.parse(
                    executor.execute(RedisCommands.TABLE.parse(words), new Keyspace(store), false));
        } catch (RespException e) {
            return new RespValue(
                    RespValue.Type.ERROR, e.error().getBytes(StandardCharsets.UTF_8), List.of());
        }
    }

    private static String flat(RespValue reply) {
        return switch (reply.type()) {
            case ARRAY ->
                reply.elements().stream().map(DumpTest::flat).collect(Collectors.joining(" "));
            case NIL -> "nil";
            default -> reply.text();
        };
    }

    @ParameterizedTest(name = "{0}: {1} {2}")
    @CsvFileSource(resources = "/dumps.txt", delimiter = '|')
    void aPayloadOfARealServerIsRestoredOrRefusedByName(
            String server, String read, String expected, String hex) {
        RespValue restored = run("RESTORE k 0 #", HexFormat.of().parseHex(hex));
        if (read.equals("-")) {
            assertThat(restored.firstError()).as(server).contains(expected);
            assertThat(run("EXISTS k").text()).isEqualTo("0");
            return;
        }
        assertThat(restored.text()).isEqualTo("OK");
        assertThat(run("RESTORE k 0 # REPLACE", run("DUMP k").bytes()).text()).isEqualTo("OK");
        assertThat(flat(run(read))).isEqualTo(expected);
    }

    @ParameterizedTest(name = "{0}: {1} {2}")
    @CsvFileSource(resources = "/dumps.txt", delimiter = '|')
    void aMutatedPayloadIsRefusedOrGivesAUsableValue(
            String server, String read, String expected, String hex) throws IOException {
        SplittableRandom random = new SplittableRandom((server + read + expected).hashCode());
        int refused = 0;
        for (int i = 0; i < MUTATIONS; i++) {
            byte[] payload = mutate(HexFormat.of().parseHex(hex), random);
            run("SET k old");
            if (run("RESTORE k 0 # REPLACE", payload).firstError() != null) {
                refused++;
                assertThat(run("GET k").text()).isEqualTo("old");
            } else if (run("EXISTS k").text().equals("0")) {
                // Only the deadlines of fields can make a restored key vanish.
                assertThat((int) payload[0])
                        .as(HexFormat.of().formatHex(payload))
                        .isIn(22, 23, 24, 25);
            } else {
                assertThat(run("RESTORE k 0 # REPLACE", run("DUMP k").bytes()).text())
                        .as(HexFormat.of().formatHex(payload))
                        .isEqualTo("OK");
                run("XINFO STREAM k FULL");
            }
            readAsFile(payload);
        }
        assertThat(refused).isPositive();
    }

    private static byte[] mutate(byte[] original, SplittableRandom random) {
        byte[] payload = original;
        for (int left = random.nextInt(1, 4); left > 0; left--) {
            int at = random.nextInt(payload.length - FOOTER_BYTES);
            switch (random.nextInt(4)) {
                case 0 -> payload[at] = (byte) random.nextInt();
                case 1 -> payload[at] = INTERESTING[random.nextInt(INTERESTING.length)];
                case 2 -> payload[at] += (byte) random.nextInt(-2, 3);
                default -> {
                    payload = Arrays.copyOf(payload, payload.length + 1);
                    System.arraycopy(payload, at, payload, at + 1, payload.length - at - 1);
                }
            }
        }
        return withChecksum(payload);
    }

    private static byte[] withChecksum(byte[] payload) {
        long checksum = 0;
        for (int i = 0; i < payload.length - Long.BYTES; i++) {
            checksum ^= payload[i] & 0xFF;
            for (int bit = 0; bit < Byte.SIZE; bit++) {
                checksum = (checksum >>> 1) ^ ((checksum & 1) * 0x95AC9329AC4BC9B5L);
            }
        }
        ByteBuffer.wrap(payload)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(payload.length - Long.BYTES, checksum);
        return payload;
    }

    /** Its first byte is read as the type of a record. Any exception but the parser's own fails the test. */
    private static void readAsFile(byte[] payload) throws IOException {
        ByteBuffer file = ByteBuffer.allocate(payload.length + 11)
                .put("REDIS0014".getBytes(StandardCharsets.US_ASCII));
        file.put(payload[0]).put(new byte[] {1, 'k'}).put(payload, 1, payload.length - 1);
        RdbReader reader = new RdbReader(
                new ByteArrayInputStream(file.array()),
                Limits.DEFAULT.withValueBytesMax(50),
                new RdbReader.Handler() {
                    @Override
                    public ValueSink beginKey(long database, byte[] key, long expiryMs) {
                        return ValueSink.NONE;
                    }

                    @Override
                    public void endKey(String unsupported) {}

                    @Override
                    public void library(byte[] source) {}

                    @Override
                    public void index(IndexDefinition index) {}

                    @Override
                    public void omitted(String what) {}
                });
        try {
            reader.read();
        } catch (RdbException e) {
            assertThat(reader.position()).isLessThanOrEqualTo(file.capacity());
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            RESTORE k 0 #                       | BUSYKEY
            RESTORE new -1 #                    | Invalid TTL
            RESTORE new 9223372036854775807 #   | invalid expire time
            RESTORE new 0 x                     | checksum are wrong
            RESTORE new 0 # IDLETIME 1 FREQ 1   | syntax error
            RESTORE new 0 # FREQ 256            | Invalid FREQ
            RESTORE new 0 # IDLETIME            | syntax error
            """)
    void wrongArgumentsAreRefused(String command, String error) {
        run("SET k v");
        assertThat(run(command, run("DUMP k").bytes()).firstError()).contains(error);
    }

    /** Returns the payload of Redis 8.8 for a document. */
    private static byte[] cborPayload(String cbor) {
        String length = HexFormat.of().toHexDigits((short) (0x4000 | cbor.length() / 2));
        return withChecksum(HexFormat.of()
                .parseHex("078145e25238df912c0405" + length + cbor + "000e00"
                        + "00".repeat(Long.BYTES)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            86001718641903e81a000f42401bffffffffffffffff | [0,23,100,1000,1000000,18446744073709551615]
            823903e73b7fffffffffffffff                   | [-1000,-9223372036854775808]
            84f93c00f90001fa47c35000fb3ff199999999999a   | [1.0,5.960464477539063e-8,100000.0,1.1]
            81fa3dcccccd                                 | [0.10000000149011612]
            85f4f5f6f97c0080                             | [false,true,null,null,[]]
            a26161a060660a1b225cc3bc                     | {"a":{},"":"\\n\\u001b\\"\\\\ü"}
            82d8404200ffd8484280ff                       | [[0,255],[-128,-1]]
            82d84542ffffd84d42feff                       | [[65535],[-2]]
            82d84644ffffffffd84e44feffffff               | [[4294967295],[-2]]
            82d84748ffffffffffffffffd84f48feffffffffffffff | [[18446744073709551615],[-2]]
            d8544a662e48c2ff7b01000080                   | [0.1,-3.14,65504.0,6e-8,-0.0]
            d85444015c0031                               | [256.3,0.1563]
            da0001000044cd3d4940                         | [0.1,3.14]
            d85548cdcccc3d0000c07f                       | [0.1,null]
            d856489a9999999999b93f                       | [0.1]
            """)
    void theCborOfRedisBecomesTheDocumentThatRedisShows(String cbor, String document) {
        assertThat(run("RESTORE k 0 #", cborPayload(cbor)).text()).isEqualTo("OK");
        assertThat(run("JSON.GET k").text()).isEqualTo(document);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "0101",
                "9f01ff",
                "a10101",
                "c14100",
                "d855430000c0",
                "4100",
                "9bffffffffffffffff",
                "3bffffffffffffffff"
            })
    void otherCborIsRefusedByName(String cbor) {
        assertThat(run("RESTORE k 0 #", cborPayload(cbor)).firstError()).contains("unknown CBOR");
    }

    @Test
    void nestedCborIsRefusedBeforeItOverflowsTheStack() {
        assertThat(run("RESTORE k 0 #", cborPayload("81".repeat(16_000) + "00")).firstError())
                .contains("128 levels");
    }

    @Test
    void anEmptyCollectionReplacesNothing() {
        run("SET k old");
        byte[] emptySet = withChecksum(HexFormat.of().parseHex("02000a000000000000000000"));

        assertThat(run("RESTORE k 0 # REPLACE", emptySet).firstError()).contains("Bad data format");
        assertThat(run("GET k").text()).isEqualTo("old");
    }

    @Test
    void theExpiryIsRelativeOrAbsolute() {
        run("RPUSH k a");
        byte[] payload = run("DUMP k").bytes();

        run("RESTORE later 5000 # IDLETIME 3", payload);
        run("RESTORE k 1 # ABSTTL REPLACE", payload);

        assertThat(run("PTTL later").text()).isEqualTo("5000");
        assertThat(run("DUMP k").type()).isEqualTo(RespValue.Type.NIL);
    }
}
