package io.ringkv.search.document;

import io.ringkv.model.record.FieldExpiry;
import io.ringkv.model.record.Row;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.record.ValueType;
import io.ringkv.protocol.record.Version;
import io.ringkv.redis.collection.HashValue;
import io.ringkv.redis.collection.JsonValue;
import io.ringkv.redis.json.JsonSelector;
import io.ringkv.redis.tree.DamagedCollectionException;
import io.ringkv.redis.tree.Entry;
import io.ringkv.redis.tree.Head;
import io.ringkv.redis.tree.PageBuffer;
import io.ringkv.redis.tree.PageReader;
import io.ringkv.redis.wire.RespException;
import io.ringkv.search.schema.Field;
import io.ringkv.search.schema.Location;
import io.ringkv.search.schema.Schema;
import io.ringkv.search.schema.Words;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** A hash or a JSON document in the store. It reads only the pages that it needs, and is valid until the next write. */
public final class StoredDocument {
    private final Schema schema;
    private final Row row;
    private final Budget budget;
    private final @Nullable HashValue hash;
    private final JsonSelector.@Nullable Root json;

    private long bytesLeft;

    /**
     * @param row must be {@linkplain #isIndexed indexed}
     * @param bytesMax the memory that selecting its {@link #values} may take. Paths and repeated fields can multiply its size.
     */
    public StoredDocument(
            Schema schema, Row row, PageReader pages, long nowMs, Budget budget, long bytesMax) {
        this.bytesLeft = bytesMax;
        this.schema = schema;
        this.row = row;
        this.budget = budget;
        PageBuffer buffer = new PageBuffer(pages);
        this.hash = schema.isJson() ? null : new HashValue(new Head(buffer, row), nowMs);
        this.json = schema.isJson()
                ? new JsonSelector.Root(new JsonValue(buffer, row), budget::spend, this::reserve)
                : null;
    }

    /** Whether an index with this schema has a document for the row. */
    public static boolean isIndexed(Schema schema, Row row) {
        return !row.isFlushed()
                && row.type() == (schema.isJson() ? ValueType.JSON : ValueType.HASH);
    }

    public Version version() {
        return row.version();
    }

    /** Returns the value of a hash field, or the text of each value that a JSON path selects. */
    public List<byte[]> values(Location location) throws RespException {
        List<byte[]> values;
        try {
            values = json != null
                    ? Objects.requireNonNull(location.path()).select(json)
                    : valueOfField(location);
        } catch (InvalidValueException e) {
            throw new RespException("ERR the values of " + Words.quoted(location.identifier())
                    + " need too much memory. Select fewer, or " + Limits.RAISE_HEAP);
        }
        values.forEach(value -> budget.reserve(value.length));
        return values;
    }

    private List<byte[]> valueOfField(Location location) {
        byte[] value = hash().get(fieldOf(location));
        reserve(value == null ? 0 : value.length);
        return value == null ? List.of() : List.of(value);
    }

    private void reserve(long bytes) {
        bytesLeft -= bytes;
        if (bytesLeft < 0) {
            throw new InvalidValueException("Too large");
        }
    }

    /** Returns all fields of a hash. */
    public Iterable<Entry> entries() {
        return hash().entries();
    }

    /** Returns the whole text of a JSON document. */
    public byte[] text() {
        JsonValue document = Objects.requireNonNull(json).document();
        budget.reserve(document.length());
        return document.text();
    }

    private HashValue hash() {
        return Objects.requireNonNull(hash);
    }

    private static byte[] fieldOf(Location location) {
        return location.identifier().getBytes(StandardCharsets.UTF_8);
    }

    public Source toSource(byte[] key, int slot) {
        KeyVersion id = new KeyVersion(key, slot, row.version());
        FieldExpiry fieldExpiry = row.fieldExpiry();
        long expiresAtMs = fieldExpiry == null
                ? row.expiryMs()
                : earlier(row.expiryMs(), fieldExpiry.lastMs());
        long changesAtMs = Row.NEVER;
        List<List<byte[]>> values = new ArrayList<>(schema.fields().size());
        try {
            for (Field field : schema.fields()) {
                List<byte[]> ofField = values(field.location());
                values.add(ofField);
                if (fieldExpiry != null && !ofField.isEmpty()) {
                    changesAtMs = earlier(changesAtMs, hash().deadline(fieldOf(field.location())));
                }
            }
        } catch (RespException e) {
            return new Source(id, expiresAtMs, Row.NEVER, List.of(), e.error());
        } catch (DamagedCollectionException e) {
            return new Source(
                    id, expiresAtMs, Row.NEVER, List.of(), "The key has lost some of its data");
        }
        return new Source(id, expiresAtMs, changesAtMs, values, null);
    }

    private static long earlier(long oneMs, long otherMs) {
        return oneMs == Row.NEVER || otherMs != Row.NEVER && otherMs < oneMs ? otherMs : oneMs;
    }
}
