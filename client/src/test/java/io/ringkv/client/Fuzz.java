package io.ringkv.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.HexFormat;
import java.util.List;
import java.util.Random;

/** Feeds a parser with mutations of valid inputs. The seed is fixed, so a failure repeats. */
public final class Fuzz {
    private static final long SEED = 7;
    private static final String SPECIAL = "\0\n\r\t \"'\\,;:=-*$#@/?%[]{}09\u00c3\u00ff";

    /** Parses an input, and asserts whatever holds for the result. */
    public interface Parser {
        void parse(byte[] input) throws Exception;
    }

    private Fuzz() {}

    /**
     * Fails if the parser throws anything but the documented exception.
     *
     * @param samples valid inputs, with a character for each byte
     */
    public static void run(
            int rounds,
            Class<? extends Exception> documented,
            List<String> samples,
            Parser parser) {
        Random random = new Random(SEED);
        int accepted = 0;
        for (int round = 0; round < rounds; round++) {
            String input = mutation(random, samples);
            Throwable thrown = catchThrowable(() -> parser.parse(input.getBytes(ISO_8859_1)));
            if (thrown == null) {
                accepted++;
            } else if (!documented.isInstance(thrown)) {
                throw new AssertionError(
                        "input " + HexFormat.of().formatHex(input.getBytes(ISO_8859_1)), thrown);
            }
        }
        assertThat(accepted).as("inputs that were accepted").isPositive();
    }

    /** For a parser that never throws. */
    public static void run(int rounds, List<String> samples, Parser parser) {
        run(rounds, NeverThrown.class, samples, parser);
    }

    private static final class NeverThrown extends Exception {
        private static final long serialVersionUID = 1;
    }

    private static String mutation(Random random, List<String> samples) {
        StringBuilder text = new StringBuilder(samples.get(random.nextInt(samples.size())));
        for (int left = random.nextInt(4); left > 0; left--) {
            int at = random.nextInt(text.length() + 1);
            String other = samples.get(random.nextInt(samples.size()));
            switch (random.nextInt(5)) {
                case 0 -> text.setLength(at);
                case 1 -> text.delete(at, at + 1 + random.nextInt(3));
                case 2 -> text.insert(at, other.substring(random.nextInt(other.length())));
                case 3 -> text.replace(at, at + 1, String.valueOf((char) random.nextInt(256)));
                default -> text.insert(at, SPECIAL.charAt(random.nextInt(SPECIAL.length())));
            }
        }
        return text.toString();
    }
}
