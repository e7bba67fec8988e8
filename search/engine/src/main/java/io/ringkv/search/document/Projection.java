package io.ringkv.search.document;

import io.ringkv.redis.collection.JsonText;
import io.ringkv.redis.json.JsonSelector;
import io.ringkv.redis.tree.Entry;
import io.ringkv.redis.wire.RespException;
import io.ringkv.search.schema.Field;
import io.ringkv.search.schema.FieldType;
import io.ringkv.search.schema.Location;
import io.ringkv.search.schema.Schema;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The values of a key that a client has asked for.
 *
 * @param includesAll whether all fields of a hash, or the whole JSON document, follow the named values
 * @param returnsArrays whether a JSON path gives an array of all its values, as from dialect 3 on, and not the first
 */
public record Projection(
        Schema schema, List<Item> items, boolean includesAll, boolean returnsArrays) {
    public static final int ITEMS_MAX = 4_096;

    private static final String ROOT = "$";

    /** @param isNumber whether it is a numeric field */
    public record Item(String name, Location location, boolean isNumber) {}

    /** Returns how to read a field, a hash field or a JSON path; null if no key can have it. */
    public static @Nullable Item item(Schema schema, String source, String name)
            throws RespException {
        Location location = schema.locate(source);
        Field field = schema.field(source);
        return location == null
                ? null
                : new Item(name, location, field != null && field.type() == FieldType.NUMERIC);
    }

    /** Whether no key needs to be read. */
    public boolean isEmpty() {
        return items.isEmpty() && !includesAll;
    }

    /** Leaves out what the key lacks. */
    public List<NamedValue> read(StoredDocument document, Budget budget) throws RespException {
        Map<String, NamedValue> values = new LinkedHashMap<>();
        for (Item item : items) {
            List<byte[]> found = document.values(item.location);
            NamedValue value = found.isEmpty()
                    ? null
                    : schema.isJson()
                            ? ofJson(item.name, found)
                            : new NamedValue(item.name, found.get(0), item.isNumber);
            if (value != null) {
                budget.reserve(NamedValue.BYTES);
                values.putIfAbsent(item.name, value);
            }
        }
        if (includesAll && schema.isJson()) {
            byte[] text = document.text();
            values.putIfAbsent(
                    ROOT,
                    new NamedValue(ROOT, returnsArrays ? arrayOf(List.of(text)) : text, false));
        } else if (includesAll) {
            for (Entry entry : document.entries()) {
                budget.reserve(NamedValue.BYTES + (long) entry.key().length + entry.value().length);
                String name = NamedValue.nameOf(entry.key());
                values.putIfAbsent(name, new NamedValue(name, entry.value(), false));
            }
        }
        return List.copyOf(values.values());
    }

    private @Nullable NamedValue ofJson(String name, List<byte[]> found) {
        if (returnsArrays) {
            return new NamedValue(name, arrayOf(found), false);
        }
        return ofJson(name, found.get(0));
    }

    /** Returns what a value that was read as an array would be without {@link #returnsArrays}. */
    public static @Nullable NamedValue firstOf(NamedValue array) {
        List<JsonText> elements = new ArrayList<>(1);
        new JsonText(array.text()).forEachChild(element -> {
            if (elements.isEmpty()) {
                elements.add(element);
            }
        });
        return ofJson(array.name(), elements.get(0).copy());
    }

    private static @Nullable NamedValue ofJson(String name, byte[] first) {
        return switch (first[0]) {
            case 'n' -> null;
            case 't', 'f' ->
                new NamedValue(name, new byte[] {(byte) (first[0] == 't' ? '1' : '0')}, true);
            case '"' ->
                new NamedValue(
                        name,
                        JsonSelector.stringOf(new JsonText(first)).getBytes(StandardCharsets.UTF_8),
                        false);
            case '[', '{' -> new NamedValue(name, first, false);
            default -> new NamedValue(name, withoutZeroFraction(first), true);
        };
    }

    private static byte[] withoutZeroFraction(byte[] number) {
        int point = number.length - 2;
        return point > 0 && number[point] == '.' && number[point + 1] == '0'
                ? Arrays.copyOf(number, point)
                : number;
    }

    private static byte[] arrayOf(List<byte[]> texts) {
        ByteBuffer array = ByteBuffer.allocate(
                1 + texts.stream().mapToInt(text -> text.length + 1).sum());
        texts.forEach(
                text -> array.put((byte) (array.position() == 0 ? '[' : ',')).put(text));
        return array.put((byte) ']').array();
    }
}
