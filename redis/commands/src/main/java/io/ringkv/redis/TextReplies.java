package io.ringkv.redis;

import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.redis.call.CallReplies;
import io.ringkv.redis.wire.RespValue;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** Translates the reply of a Redis command into a reply of the text protocol. */
final class TextReplies {
    /** Longer strings become blocks. */
    private static final int WORD_BYTES_MAX = 200;

    /** A longer array stays in RESP, because an item takes many times the memory of a short element. */
    private static final int ELEMENTS_MAX = 100_000;

    /** A more deeply nested array stays in RESP, because each of its items would repeat the numbers of all levels. */
    private static final int NUMBER_CHARS_MAX = 64;

    private TextReplies() {}

    /** @param raw whether the client wants the RESP bytes as a block, unless they are an error */
    static Reply of(byte[] resp, boolean raw) {
        String error = RespValue.errorIn(resp);
        if (error != null) {
            return CallReplies.error(error);
        }
        try {
            return raw || countLines(resp) > 2 * ELEMENTS_MAX && resp[0] != '$'
                    ? Reply.ok().withBlock(resp)
                    : readable(RespValue.parse(resp));
        } catch (IllegalArgumentException tooDeeplyNested) {
            return Reply.ok().withBlock(resp);
        }
    }

    private static long countLines(byte[] resp) {
        return IntStream.range(0, resp.length).filter(i -> resp[i] == '\n').count();
    }

    private static Reply readable(RespValue value) {
        return switch (value.type()) {
            case NIL -> Reply.notFound();
            case BULK -> Reply.value(value.bytes());
            case ARRAY -> {
                List<Item> items = new ArrayList<>();
                addElements(value, "", items);
                yield Reply.ok().withItems(items).with("count", value.elements().size());
            }
            case INTEGER -> Reply.ok().with("value", value.text());
            case SIMPLE, ERROR -> {
                if (value.text().equals("OK")) {
                    yield Reply.ok();
                }
                yield isWord(value.bytes())
                        ? new Reply(null, List.of(), Item.of("OK", value.text()).line())
                        : Reply.value(value.bytes());
            }
        };
    }

    /** Adds one item for each element, numbered from 1. The elements of a nested array are numbered like 2.1. */
    private static void addElements(RespValue array, String prefix, List<Item> items) {
        if (prefix.length() > NUMBER_CHARS_MAX) {
            throw new IllegalArgumentException("the array is nested too deeply");
        }
        for (int i = 0; i < array.elements().size(); i++) {
            RespValue element = array.elements().get(i);
            String number = prefix + (i + 1);
            if (!element.elements().isEmpty()) {
                addElements(element, number + ".", items);
                continue;
            }
            items.add(
                    switch (element.type()) {
                        case NIL -> Item.of(number).withText("nil");
                        case ARRAY -> Item.of(number).withText("empty array");
                        case ERROR -> Item.of(number).withText(element.text());
                        case SIMPLE, INTEGER, BULK ->
                            isWord(element.bytes())
                                    ? Item.of(number, element.text())
                                    : Item.of(number).withBlock(element.bytes());
                    });
        }
    }

    /** Whether the bytes are short, and survive the conversion to a string. */
    private static boolean isWord(byte[] bytes) {
        return bytes.length <= WORD_BYTES_MAX
                && Arrays.equals(
                        bytes,
                        new String(bytes, StandardCharsets.UTF_8).getBytes(StandardCharsets.UTF_8));
    }
}
