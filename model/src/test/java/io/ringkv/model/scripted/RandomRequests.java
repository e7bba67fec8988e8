package io.ringkv.model.scripted;

import io.netty.buffer.Unpooled;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.OptionKind;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.codec.RequestDecoder;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/** Requests that any client may send and the decoder accepts, with odd options, arguments and blocks. */
public final class RandomRequests {
    private static final List<String> WORDS = List.of(
            "{user:alice}a",
            "{user:alice}b",
            "other",
            "0",
            "1",
            "3",
            "-1",
            "5",
            "16383",
            "16399",
            "2147483648",
            "4294967295",
            "9223372036854775807",
            "0ms",
            "1s",
            "2562047h",
            "1.1",
            "0.0",
            "absent",
            "present",
            "one",
            "all",
            "n1",
            "n2",
            "*",
            "%",
            "%zz",
            "#1",
            "#x",
            "0-99999",
            "1,2",
            "1.2.3",
            "a:b",
            "load",
            "exists",
            "flush",
            "kill",
            "start",
            "status",
            "begin",
            "read",
            "end",
            "pause",
            "+@all",
            "\"\"",
            "\"\\xff\\x00\"");
    private static final List<String> BLOCKS = List.of(
            "",
            "x",
            "return 1",
            "*1\r\n",
            "eval return 9\r\n",
            "eval \"return 1\" 0\r\n",
            "eval x -7\r\n",
            "\u007f\u00ff\u00ff\u00ff",
            "\0\0\0\0\0\0\0\0");
    private static final List<Verb> VERBS = Arrays.stream(Verb.values())
            .filter(verb -> verb.supported() && verb.role() == Verb.Role.CLIENT)
            .toList();

    private final SplittableRandom random;

    public RandomRequests(long seed) {
        random = new SplittableRandom(seed);
    }

    /** Sends this many requests to the receiver, and reports the request at which it throws. */
    public void send(int count, Consumer<Request> receiver) {
        for (int sent = 0; sent < count; ) {
            Verb verb = any(VERBS);
            String text = verb == Verb.BATCH
                    ? "BATCH --count=2\n" + line(any(VERBS)) + line(any(VERBS))
                    : line(verb);
            byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
            if (new RequestDecoder(Limits.DEFAULT).next(Unpooled.wrappedBuffer(bytes))
                    instanceof Request request) {
                sent++;
                try {
                    receiver.accept(request);
                } catch (RuntimeException e) {
                    throw new AssertionError("after " + text, e);
                }
            }
        }
    }

    private <T> T any(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    private String line(Verb verb) {
        StringBuilder line = new StringBuilder(verb.name());
        List<Option> options =
                Arrays.stream(Option.values()).filter(verb::supports).toList();
        for (int i = options.isEmpty() ? 0 : random.nextInt(4); i > 0; i--) {
            Option option = any(options);
            String value = option.kind() == OptionKind.FLAG ? null : any(WORDS);
            for (int tries = 0; tries < 50 && !option.kind().accepts(value); tries++) {
                value = any(WORDS);
            }
            line.append(" --")
                    .append(option.name().toLowerCase(Locale.ROOT).replace('_', '-'))
                    .append(value == null ? "" : "=" + value);
        }
        String block = random.nextInt(4) == 0 ? any(BLOCKS) : null;
        line.append(block == null ? "" : " --length=" + block.length());
        for (int i = random.nextInt(4); i > 0; i--) {
            line.append(' ')
                    .append(verb.isData() && random.nextBoolean() ? WORDS.get(0) : any(WORDS));
        }
        return line + "\n" + (block == null ? "" : block + "\n");
    }
}
