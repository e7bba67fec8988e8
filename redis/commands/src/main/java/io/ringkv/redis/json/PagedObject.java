package io.ringkv.redis.json;

import io.ringkv.redis.collection.Iterables;
import io.ringkv.redis.collection.JsonText;
import io.ringkv.redis.collection.JsonValue;
import io.ringkv.redis.wire.RespException;

import org.jspecify.annotations.Nullable;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The members of an object in pages. They are read on demand, and the pages change only in {@link #save}. A command selects its
 * values first, so it never iterates over an object to which it has added a member, or from which it has removed one.
 */
final class PagedObject extends AbstractMap<String, JsonNode> {
    /** @param added null if the member is removed */
    private record Change(String name, @Nullable JsonNode added) {}

    private final JsonValue.Container stored;
    private final StoredNodes nodes;
    private final Map<String, JsonNode> loaded = new LinkedHashMap<>();
    private final Map<String, Change> lastChanges = new LinkedHashMap<>();
    private final List<Change> changes = new ArrayList<>();
    private int size;

    PagedObject(JsonValue.Container stored, StoredNodes nodes) {
        this.stored = stored;
        this.nodes = nodes;
        this.size = stored.size();
    }

    /** Returns the stored members that have been read, and not removed. */
    Map<String, JsonNode> loaded() {
        return loaded;
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public boolean containsKey(Object name) {
        return get(name) != null;
    }

    @Override
    public @Nullable JsonNode get(Object name) {
        Change change = lastChanges.get(name);
        return change != null ? change.added : loaded.computeIfAbsent((String) name, this::load);
    }

    private @Nullable JsonNode load(String name) {
        int position = stored.positionOf(JsonStrings.quote(name));
        return position < 0 ? null : nodes.copied(stored.get(position).value());
    }

    /** The name must be new. */
    @Override
    public @Nullable JsonNode put(String name, JsonNode value) {
        add(new Change(name, value));
        return null;
    }

    @Override
    public @Nullable JsonNode remove(Object name) {
        JsonNode old = get(name);
        if (old != null) {
            loaded.remove(name);
            add(new Change((String) name, null));
        }
        return old;
    }

    private void add(Change change) {
        changes.add(change);
        lastChanges.put(change.name, change);
        size += change.added == null ? -1 : 1;
    }

    @Override
    public Set<Entry<String, JsonNode>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public int size() {
                return size;
            }

            @Override
            public Iterator<Entry<String, JsonNode>> iterator() {
                return Iterables.map(stored.range(0, size), PagedObject.this::entry)
                        .iterator();
            }
        };
    }

    private Entry<String, JsonNode> entry(JsonText member) {
        String name = nodes.string(member.name());
        return Map.entry(name, loaded.computeIfAbsent(name, any -> nodes.copied(member.value())));
    }

    /** @param depth that of the members */
    void save(int depth) throws RespException {
        for (Entry<String, JsonNode> member : loaded.entrySet()) {
            if (!member.getValue().trySaveInPlace(depth)) {
                JsonText text = text(member.getKey(), member.getValue(), depth);
                stored.set(stored.positionOf(text.name()), text);
            }
        }
        for (Change change : changes) {
            if (change.added == null) {
                stored.removeMember(JsonStrings.quote(change.name));
            } else {
                stored.insert(stored.size(), List.of(text(change.name, change.added, depth)));
            }
        }
    }

    private JsonText text(String name, JsonNode value, int depth) throws RespException {
        return JsonText.member(
                JsonStrings.quote(name), JsonWriter.toStore(value, depth, nodes.cost()));
    }
}
