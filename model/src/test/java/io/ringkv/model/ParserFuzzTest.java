package io.ringkv.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.ringkv.model.access.BadRuleException;
import io.ringkv.model.access.Catalog;
import io.ringkv.model.cluster.SlotSizes;
import io.ringkv.model.cluster.SlotTerms;
import io.ringkv.model.keys.Glob;
import io.ringkv.model.value.DecimalNumber;
import io.ringkv.protocol.keys.KeyText;
import io.ringkv.protocol.keys.ListedKey;
import io.ringkv.protocol.keys.ListedKeys;
import io.ringkv.protocol.record.RequestId;
import io.ringkv.protocol.record.Version;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.TermReplicaSet;
import io.ringkv.protocol.view.ViewCodec;

import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/** Slightly mutated valid input is either parsed, or rejected with an IllegalArgumentException. */
class ParserFuzzTest {
    private static final int ROUNDS = 1_500;
    private static final List<String> TOKENS = List.of(
            "",
            "-",
            "-1",
            "0",
            "2147483648",
            "99999999999999999999",
            "e999999999",
            ",",
            ".",
            " ",
            "\n",
            "=",
            "%",
            "[",
            "\\",
            "*",
            "|",
            "\u00ff\u00ff\u00ff\u00ff",
            "\u007f\u00ff\u00ff\u00ff",
            "\0");

    record Parser(String name, String sample, Consumer<String> parse) {
        static Parser ofBytes(String name, byte[] sample, Consumer<byte[]> parse) {
            return new Parser(
                    name, new String(sample, ISO_8859_1), text -> parse.accept(bytes(text)));
        }

        @Override
        public String toString() {
            return name;
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(ISO_8859_1);
    }

    static List<Parser> parsers() throws BadRuleException {
        String rules = "on nopass %R~cache:* ~[a-c]? &news +@read -config|get +hset reset on ~*";
        SlotTerms terms = new SlotTerms();
        terms.add(7, 3);
        terms.add(16_000, 4);
        byte[] key = bytes("key");
        String view = """
                cluster c1 - 9 3 100 6
                gaps 3-5,7-7
                coordinator c1 10.0.0.1 5000
                coordinator c2 ::1 6
                member n1 d1 42 127.0.0.1 5001 a 2 UP 3 whole
                member n2 d2 43 ::1 5002 - 1 DOWN 0 doubtful
                slots 0 7 n1 42 n1/d1,n2/d2 - sure
                unassigned - slots 16384,16386,16388,16390,16392,16394,16396,16398 7 n1 42 n1/d1,n2/d2 - sure
                slots 1 9 n2 43 n2/d2 n1/d1 forced 3=n1/d1 5=n1/d1,n2/d2
                unassigned - slots 16385,16387,16389,16391,16393,16395,16397 9 n2 43 n2/d2 n1/d1 forced 3=n1/d1 5=n1/d1,n2/d2
                """;
        return List.of(
                new Parser("rules", rules, ParserFuzzTest::assertRulesRoundTrip),
                Parser.ofBytes(
                        "users",
                        Catalog.NONE.with("a", List.of(rules.split(" "))).encode(),
                        Catalog::decode),
                Parser.ofBytes("view", bytes(view), ViewCodec::decode),
                Parser.ofBytes("slot terms", terms.encode(), SlotTerms::decode),
                Parser.ofBytes(
                        "slot sizes", SlotSizes.encode(new long[] {5, 0, 9}), SlotSizes::decode),
                Parser.ofBytes(
                        "listed keys",
                        ListedKeys.encode(List.of(
                                ListedKey.of(key), new ListedKey(key, new Version(1, 2), 3, key))),
                        ListedKeys::decode),
                Parser.ofBytes(
                        "glob", bytes("k[^a-c\\]]*\\??"), glob -> new Glob(glob).matches(key)),
                Parser.ofBytes("decimal", bytes("-12.5e3"), number -> {
                    if (DecimalNumber.isNumber(number)) {
                        DecimalNumber.sum(number, bytes("0.1"));
                    }
                }),
                new Parser("key text", KeyText.of(bytes("a b\u00ff%")), KeyText::parse),
                new Parser("slots", "0-99,200,16000-16383", SlotSet::parse),
                new Parser("term list", "5=n1/d1,n2/d2", TermReplicaSet::parse),
                new Parser("version", "12.345", Version::parse),
                new Parser("request id", new RequestId(1, 2, 3).toString(), RequestId::parse));
    }

    /** Nodes get users as text, and a user that they could not parse would block every later change. */
    private static void assertRulesRoundTrip(String rules) {
        Catalog catalog;
        try {
            catalog = Catalog.NONE.with("a", List.of(rules.split(" ")));
        } catch (BadRuleException refused) {
            return;
        }
        try {
            assertThat(Catalog.decode(catalog.encode()).encode()).isEqualTo(catalog.encode());
        } catch (IllegalArgumentException e) {
            fail("the rules were accepted, but their encoding cannot be decoded", e);
        }
    }

    private static String mutate(String sample, SplittableRandom random) {
        StringBuilder text = new StringBuilder(sample);
        for (int changes = 1 + random.nextInt(3); changes > 0; changes--) {
            int from = random.nextInt(text.length() + 1);
            int to = random.nextInt(20) == 0 ? text.length() : from + random.nextInt(5);
            String token = random.nextBoolean()
                    ? TOKENS.get(random.nextInt(TOKENS.size()))
                    : Character.toString(random.nextInt(256));
            text.replace(from, to, token);
        }
        return text.toString();
    }

    @ParameterizedTest
    @MethodSource("parsers")
    @Timeout(120)
    void mutated_input_is_parsed_or_rejected(Parser parser) {
        parser.parse.accept(parser.sample);
        SplittableRandom random = new SplittableRandom(1);
        for (int round = 0; round < ROUNDS; round++) {
            String input = mutate(parser.sample, random);
            try {
                parser.parse.accept(input);
            } catch (IllegalArgumentException refused) {
                assertThat(refused).hasMessageMatching("(?s).+");
            } catch (RuntimeException | AssertionError e) {
                fail("with the input " + KeyText.of(bytes(input)), e);
            }
        }
    }
}
