package io.ringkv.redis.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.ringkv.protocol.Limits;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntSupplier;

class CommandReaderTest {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final Limits SMALL = new Limits(64, 8, 32, 4, 8, 4096);
    private static final String PING = "*1\r\n$4\r\nPING\r\n";

    /** Fragments of RESP syntax, valid and almost valid, from which random input is built. */
    private static final String[] FRAGMENTS = {
        "*",
        "$",
        "1",
        "2",
        "4",
        "0",
        "-1",
        "\r\n",
        "\n",
        "\r",
        "PING",
        " ",
        "\"",
        "'",
        "\\",
        "\\x4",
        "*1\r\n",
        "*2\r\n",
        "$4\r\n",
        "$33\r\n",
        "99999999999",
        "\u00ff",
        "\0",
        PING
    };

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    private static String command(String... arguments) {
        StringBuilder text = new StringBuilder("*" + arguments.length + "\r\n");
        for (String argument : arguments) {
            text.append('$').append(argument.length()).append("\r\n");
            text.append(argument).append("\r\n");
        }
        return text.toString();
    }

    /**
     * Returns the commands in these bytes, each as a list of words, followed by the protocol error if there was one.
     */
    private static List<Object> read(byte[] bytes, IntSupplier fragmentSize) {
        CommandReader reader = new CommandReader(SMALL, size -> true);
        ByteBuf in = Unpooled.buffer();
        List<Object> found = new ArrayList<>();
        try {
            for (int at = 0; at < bytes.length; ) {
                int length = Math.min(fragmentSize.getAsInt(), bytes.length - at);
                in.writeBytes(bytes, at, length);
                at += length;
                for (List<byte[]> next = reader.next(in); next != null; next = reader.next(in)) {
                    found.add(next.stream()
                            .map(word -> new String(word, StandardCharsets.ISO_8859_1))
                            .toList());
                    if (reader.wasTooLarge()) {
                        found.add("too large");
                    }
                }
                in.discardReadBytes();
            }
        } catch (RespProtocolException e) {
            found.add(String.valueOf(e.getMessage()));
        } finally {
            in.release();
        }
        return found;
    }

    /** Reads the text at once, byte by byte and in random fragments; all three must give the same result. */
    private static List<Object> read(String text) {
        byte[] bytes = bytes(text);
        List<Object> unfragmented = read(bytes, () -> bytes.length);
        assertThat(read(bytes, () -> 1)).as("byte by byte: %s", text).isEqualTo(unfragmented);
        SplittableRandom random = new SplittableRandom(text.hashCode());
        assertThat(read(bytes, () -> 1 + random.nextInt(20)))
                .as("in random fragments: %s", text)
                .isEqualTo(unfragmented);
        return unfragmented;
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void findsTheSameCommandsHoweverTheInputIsFragmented(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        for (int round = 0; round < 300; round++) {
            StringBuilder stream = new StringBuilder();
            List<Object> sent = new ArrayList<>();
            for (int i = random.nextInt(8); i >= 0; i--) {
                String[] words = new String[1 + random.nextInt(5)];
                for (int w = 0; w < words.length; w++) {
                    words[w] = noise(random, 33);
                }
                stream.append(random.nextInt(4) == 0 ? "\r\n" : "").append(command(words));
                sent.add(List.of(words));
            }
            assertThat(read(stream.toString())).isEqualTo(sent);
        }
    }

    private static String noise(SplittableRandom random, int lengthBound) {
        StringBuilder text = new StringBuilder();
        for (int i = random.nextInt(lengthBound); i > 0; i--) {
            text.append(
                    (char) (random.nextInt(3) == 0 ? "\r\n*$".charAt(i % 4) : random.nextInt(256)));
        }
        return text.toString();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void randomInputGivesCommandsOrAnErrorHoweverItIsFragmented(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        for (int round = 0; round < 2_000; round++) {
            StringBuilder text = new StringBuilder();
            for (int i = random.nextInt(25); i > 0; i--) {
                text.append(FRAGMENTS[random.nextInt(FRAGMENTS.length)]);
            }
            for (Object found : read(text.toString())) {
                assertThat(found).isNotEqualTo(List.of()).isNotEqualTo("");
            }
        }
    }

    @Test
    void skipsEmptyArraysAndBlankLines() {
        assertThat(read("*0\r\n*-1\r\n*-99\r\n\r\n\n \t \r\n" + PING))
                .containsExactly(List.of("PING"));
    }

    @Test
    void anyTwoBytesEndAnArgument() {
        assertThat(read("*1\r\n$4\r\nPINGxx" + PING))
                .containsExactly(List.of("PING"), List.of("PING"));
    }

    @Test
    void inlineCommandsAndArraysMayAlternate() {
        assertThat(read(PING + "GET \"a b\"\n" + PING))
                .containsExactly(List.of("PING"), List.of("GET", "a b"), List.of("PING"));
    }

    /** The error messages are those of Redis 7. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
                    *x              | invalid multibulk length
                    *               | invalid multibulk length
                    *+1             | invalid multibulk length
                    *01             | invalid multibulk length
                    *2147483648     | invalid multibulk length
                    *99999999999999999999 | invalid multibulk length
                    *1;$-1          | invalid bulk length
                    *1;$x           | invalid bulk length
                    *1;$            | invalid bulk length
                    *1;$536870913   | invalid bulk length
                    *1;$99999999999 | invalid bulk length
                    *1;4;PING       | expected '$', got '4'
                    *2;$4;ECHO;*1   | expected '$', got '*'
                    SET "a          | unbalanced quotes in request
                    """)
    void reportsProtocolErrorsLikeRedis(String lines, String words) {
        assertThat(read(PING + lines.replace(";", "\r\n") + "\r\n" + PING))
                .containsExactly(List.of("PING"), words);
    }

    @Test
    void theHeapLimitsTheNumberOfArguments() throws RespProtocolException {
        String header = "*2000002\r\n";
        assertThat(read(header)).singleElement().asString().contains("1048576 arguments", "-Xmx");
        CommandReader reader =
                new CommandReader(Limits.DEFAULT.withTransactionsFor(2L << 30), any -> true);
        assertThat(reader.next(Unpooled.copiedBuffer(bytes(header)))).isNull();
    }

    @Test
    void rejectsAnOverlongLine() {
        String zeros = "0".repeat(70_000);
        assertThat(read("x" + zeros)).containsExactly("too big inline request");
        assertThat(read("*1" + zeros)).containsExactly("too big mbulk count string");
        assertThat(read("*1\r\n$" + zeros)).containsExactly("too big bulk count string");
    }

    @Test
    void aValueAboveTheLimitIsSkippedAndTheNextCommandIsFound() {
        String large = "*1\r\n".repeat(10);
        assertThat(read(command("SET", "k", large) + command("SET", "k", "v")))
                .containsExactly(List.of("SET", "k", ""), "too large", List.of("SET", "k", "v"));
    }

    @Test
    void allocatesNoMemoryForBytesThatAreOnlyAnnounced() throws RespProtocolException {
        Limits limits = Limits.DEFAULT.withValueBytesMax(1 << 30);
        ByteBuf in = Unpooled.copiedBuffer(bytes("*1048576\r\n$1073741824\r\nfirst bytes"));
        readPartialCommand(in, limits);

        long before = THREADS.getCurrentThreadAllocatedBytes();
        CommandReader reader = readPartialCommand(in, limits);
        long allocated = THREADS.getCurrentThreadAllocatedBytes() - before;

        assertThat(in.isReadable()).isFalse();
        assertThat(allocated).isLessThan(64 << 10);
        assertThat(reader.heldBytes()).isBetween(1L, 64L << 10);
    }

    private static CommandReader readPartialCommand(ByteBuf in, Limits limits)
            throws RespProtocolException {
        in.readerIndex(0);
        CommandReader reader = new CommandReader(limits, size -> true);
        if (reader.next(in) != null) {
            throw new IllegalStateException("the reader returned an incomplete command");
        }
        return reader;
    }

    @Test
    void countsTheMemoryOfAnIncompleteCommand() throws RespProtocolException {
        CommandReader reader = new CommandReader(Limits.DEFAULT, size -> true);
        assertThat(reader.heldBytes()).isZero();
        ByteBuf in = Unpooled.copiedBuffer(
                bytes("*1001\r\n" + "$100\r\n".concat("x".repeat(102)).repeat(1000)));
        assertThat(reader.next(in)).isNull();
        assertThat(reader.heldBytes()).isGreaterThanOrEqualTo(100_000);
        assertThat(reader.next(Unpooled.copiedBuffer(bytes("$1\r\nx\r\n")))).hasSize(1001);
        assertThat(reader.heldBytes()).isZero();
    }

    @Test
    void anArgumentOverTheMemoryLimitClosesTheConnection() throws RespProtocolException {
        CommandReader reader = new CommandReader(Limits.DEFAULT, size -> size < 10_000);
        ByteBuf in =
                Unpooled.copiedBuffer(bytes("*2\r\n$3\r\nSET\r\n$500000\r\n" + "x".repeat(9_000)));
        assertThat(reader.next(in)).isNull();
        ByteBuf more = Unpooled.copiedBuffer(bytes("x".repeat(9_000)));
        assertThatThrownBy(() -> reader.next(more))
                .isInstanceOf(RespProtocolException.class)
                .hasMessageContaining("nothing was applied");
    }
}
