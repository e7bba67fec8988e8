package io.ringkv.search.aggregate;

import io.ringkv.redis.wire.RespException;
import io.ringkv.search.document.NamedValue;
import io.ringkv.search.document.Projection;
import io.ringkv.search.schema.Words;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Numbers the names that rows have, from the search or a {@code GROUPBY} up to the next {@code GROUPBY}. */
final class Properties {
    static final int COUNT_MAX = Projection.ITEMS_MAX;

    private final List<String> names = new ArrayList<>();
    private final Map<String, Integer> numbers = new LinkedHashMap<>();

    /** Returns -1 if there is no such property. */
    int find(String name) {
        return numbers.getOrDefault(name, -1);
    }

    /** Returns the number of the property, which may exist already. */
    int define(String name) throws RespException {
        return numbers.containsKey(name) ? find(name) : add(name);
    }

    int add(String name) throws RespException {
        if (names.size() == COUNT_MAX) {
            throw new RespException("ERR a row may have at most " + COUNT_MAX + " properties");
        }
        if (numbers.putIfAbsent(name, names.size()) != null) {
            throw new RespException("Property " + Words.quoted(name) + " specified more than once");
        }
        names.add(name);
        return names.size() - 1;
    }

    int size() {
        return names.size();
    }

    ResultRow newRow(List<NamedValue> others) {
        return new ResultRow(names, others);
    }

    static String withoutAtSign(String name) {
        return name.startsWith("@") ? name.substring(1) : name;
    }
}
