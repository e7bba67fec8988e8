package io.ringkv.search.aggregate;

import io.ringkv.redis.wire.RespException;
import io.ringkv.search.document.Budget;
import io.ringkv.search.document.NamedValue;
import io.ringkv.search.document.Projection;
import io.ringkv.search.query.ParsedQuery;
import io.ringkv.search.query.VectorClause;
import io.ringkv.search.ranking.Hit;
import io.ringkv.search.schema.Field;
import io.ringkv.search.schema.FieldType;
import io.ringkv.search.schema.Schema;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** Collects what must be read of each document, and turns hits into rows. */
public final class Loader {
    private static final String KEY = "__key";
    private static final String SCORE = "__score";

    private final Schema schema;
    private final ParsedQuery query;
    private final boolean returnsArrays;
    private final Properties properties = new Properties();
    private final List<Projection.Item> items = new ArrayList<>();
    private final Map<String, Field> fields = new LinkedHashMap<>();

    /** Each sets a property that needs no read of the key. */
    private final List<BiConsumer<Hit, ResultRow>> copiers = new ArrayList<>();

    private boolean loadsAll;

    /** @param returnsArrays see {@link Projection#returnsArrays} */
    public Loader(Schema schema, ParsedQuery query, boolean addsScores, boolean returnsArrays)
            throws RespException {
        this.schema = schema;
        this.query = query;
        this.returnsArrays = returnsArrays && schema.isJson();
        for (VectorClause clause : query.vectors()) {
            load(clause.distanceName(), clause.distanceName());
        }
        if (addsScores) {
            int property = properties.add(SCORE);
            copiers.add((hit, row) -> row.set(property, Value.of(hit.score())));
        }
    }

    Properties properties() {
        return properties;
    }

    void loadAll() {
        loadsAll = true;
    }

    /** Does nothing if the name is taken. */
    void load(String source, String name) throws RespException {
        if (properties.find(name) >= 0) {
            return;
        }
        int property = properties.add(name);
        int distance = query.distanceNamed(source);
        if (distance >= 0) {
            copiers.add((hit, row) -> {
                if (!Float.isNaN(hit.distances()[distance])) {
                    row.set(property, Value.of(hit.distances()[distance]));
                }
            });
        } else if (source.equals(KEY)) {
            copiers.add((hit, row) -> row.set(property, Value.of(hit.id().key())));
        } else {
            read(source, name);
        }
    }

    private void read(String source, String name) throws RespException {
        Projection.Item item = Projection.item(schema, source, name);
        if (item != null) {
            items.add(item);
        }
        Field field = schema.field(source);
        if (field != null) {
            fields.put(name, field);
        }
    }

    /** Loads what a step names without a {@code LOAD}, if documents can have it. */
    void loadImplicitly(String name) throws RespException {
        if (loadsAll && !schema.isJson() || name.equals(KEY) || schema.field(name) != null) {
            load(name, name);
        }
    }

    /** Returns the field whose column sorts exactly like this property, or null. A JSON field may hold an array. */
    @Nullable
    Field sortedLike(String name) {
        Field field = fields.get(name);
        return field != null && field.type() == FieldType.NUMERIC && !schema.isJson()
                ? field
                : null;
    }

    public Projection projection() {
        return new Projection(schema, items, loadsAll, returnsArrays);
    }

    ResultRow toRow(Hit hit, Budget budget) {
        budget.spend(1L + properties.size() + hit.values().size());
        List<NamedValue> others = new ArrayList<>(0);
        ResultRow row = properties.newRow(others);
        copiers.forEach(copier -> copier.accept(hit, row));
        for (NamedValue loaded : hit.values()) {
            int property = properties.find(loaded.name());
            if (property < 0) {
                others.add(loaded);
            } else if (!row.has(property)) {
                row.set(property, returnsArrays ? firstOf(loaded) : Value.of(loaded));
            }
        }
        return row;
    }

    /** The client gets all values of a JSON path, but the steps see the first. */
    private static Value firstOf(NamedValue array) {
        NamedValue first = Projection.firstOf(array);
        return (first == null ? Value.NULL : Value.of(first)).shownAs(array.text());
    }
}
