package io.ringkv.node.core.service.scan;

import io.ringkv.model.record.Row;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.keys.KeyText;
import io.ringkv.protocol.keys.ListedKey;
import io.ringkv.protocol.keys.ListedKeys;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Formats a page of keys as a reply: a line for each key, or one packed block for programs. */
public final class KeyPage {
    private KeyPage() {}

    static Reply reply(List<ListedKey> keys, boolean packed) {
        if (packed) {
            return Reply.ok().with("keys", keys.size()).withBlock(ListedKeys.encode(keys));
        }
        List<Item> items = new ArrayList<>(keys.size());
        keys.forEach(key ->
                items.add(key.type() == null ? named("KEY", key.key()) : described("KEY", key)));
        return Reply.ok().withItems(items);
    }

    /** Returns a reply line with this word and the key, its version and expiry, and its value or else its type. */
    public static Item described(String word, ListedKey listed) {
        Item item = named(word, listed.key()).with("v", listed.version().toString());
        item = listed.expiryMs() == Row.NEVER ? item : item.with("until-ms", listed.expiryMs());
        if (listed.value() != null) {
            return item.withBlock(listed.value());
        }
        return listed.type() == null ? item : item.with("type", listed.type().typeName());
    }

    /** Returns a reply line that consists of this word and the key. */
    private static Item named(String word, byte[] key) {
        String name = new String(key, StandardCharsets.UTF_8);
        Item item = Item.of(word, name);
        // A key that is not valid UTF-8 needs a field with its exact bytes.
        return Arrays.equals(key, name.getBytes(StandardCharsets.UTF_8))
                ? item
                : item.with("bytes", KeyText.of(key));
    }
}
