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
        keys.forEach(key -> items.add(item(key)));
        return Reply.ok().withItems(items);
    }

    private static Item item(ListedKey listed) {
        Item item = named("KEY", listed.key());
        byte[] value = listed.value();
        if (listed.type() == null) {
            return item;
        }
        item = item.with("v", listed.version().toString());
        item = listed.expiryMs() == Row.NEVER ? item : item.with("until-ms", listed.expiryMs());
        return value == null ? item.with("type", listed.type().typeName()) : item.withBlock(value);
    }

    /** Returns a reply line that consists of this word and the key. */
    public static Item named(String word, byte[] key) {
        String name = new String(key, StandardCharsets.UTF_8);
        Item item = Item.of(word, name);
        // A key that is not valid UTF-8 needs a field with its exact bytes.
        return Arrays.equals(key, name.getBytes(StandardCharsets.UTF_8))
                ? item
                : item.with("bytes", KeyText.of(key));
    }
}
