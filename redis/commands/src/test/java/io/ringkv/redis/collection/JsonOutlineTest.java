package io.ringkv.redis.collection;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.StringJoiner;

class JsonOutlineTest {
    private static final List<String> SCALARS = List.of(
            "1",
            "null",
            "\"]}\"",
            "\"[{,\"",
            "\"\\\"]\"",
            "\"\\\\\"",
            "\"" + "x".repeat(70) + "\"");

    /** Like a row's value, the text is a part of its array. */
    private static JsonText textOf(String json) {
        byte[] bytes = ("[[[" + json + "]]").getBytes(StandardCharsets.UTF_8);
        return new JsonText(bytes, 3, bytes.length - 2);
    }

    private static String randomContainer(Random random, int levels) {
        boolean isObject = random.nextBoolean();
        StringJoiner children =
                isObject ? new StringJoiner(",", "{", "}") : new StringJoiner(",", "[", "]");
        for (int i = random.nextInt(6); i > 0; i--) {
            children.add((isObject ? "\"{" + i + "\":" : "")
                    + (levels > 0 && random.nextBoolean()
                            ? randomContainer(random, levels - 1)
                            : SCALARS.get(random.nextInt(SCALARS.size()))));
        }
        return children.toString();
    }

    /** Returns the number of containers that the outline has. */
    private static int assertSameChildren(JsonText container, JsonOutline outline) {
        List<JsonText> scanned = new ArrayList<>();
        List<JsonText> skipped = new ArrayList<>();
        container.forEachChild(scanned::add);
        container.forEachChild(outline, skipped::add);
        assertThat(skipped).isEqualTo(scanned);

        int end = outline.endOf(container.from());
        assertThat(end).isIn(-1, container.to() - 1);
        int outlined = end < 0 ? 0 : 1;
        for (JsonText child : scanned) {
            JsonText value = container.first() == '{' ? child.value() : child;
            outlined += value.isContainer() ? assertSameChildren(value, outline) : 0;
        }
        return outlined;
    }

    @Test
    void skipping_by_the_outline_finds_the_same_children_as_scanning() {
        Random random = new Random(1);
        int outlined = 0;
        for (int i = 0; i < 500; i++) {
            JsonText text = textOf(randomContainer(random, 6));
            outlined += assertSameChildren(text, JsonOutline.of(text));
        }
        assertThat(outlined).isGreaterThan(1_000);
    }

    @Test
    void an_outline_that_would_be_larger_than_its_text_is_empty() {
        JsonText deep = textOf("[".repeat(100) + "1" + "]".repeat(100));

        assertThat(assertSameChildren(deep, JsonOutline.of(deep))).isZero();
    }
}
