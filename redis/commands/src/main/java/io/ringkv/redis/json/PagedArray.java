package io.ringkv.redis.json;

import io.ringkv.redis.collection.Iterables;
import io.ringkv.redis.collection.JsonText;
import io.ringkv.redis.collection.JsonValue;
import io.ringkv.redis.wire.RespException;

import org.jspecify.annotations.Nullable;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.function.Predicate;

/** The elements of an array in pages. They are read on demand, and the pages change only in {@link #save}. */
final class PagedArray extends AbstractList<JsonNode> {
    private record Splice(int at, int removed, List<JsonNode> added) {}

    private static final int BLOCK_SIZE = 32;
    private static final int BLOCK_BYTES = 200;

    private final JsonValue.Container stored;
    private final StoredNodes nodes;

    /** The elements that have been read. A map entry for each would double their memory. */
    private final NavigableMap<Integer, @Nullable JsonNode[]> blocks = new TreeMap<>();

    private final List<Splice> splices = new ArrayList<>();
    private int size;

    PagedArray(JsonValue.Container stored, StoredNodes nodes) {
        this.stored = stored;
        this.nodes = nodes;
        this.size = stored.size();
    }

    /** Returns the elements that have been read, with their stored positions. */
    Iterable<JsonNode.Element> loaded() {
        return () -> blocks.entrySet().stream()
                .<JsonNode.Element>mapMulti((block, elements) -> {
                    for (int i = 0; i < BLOCK_SIZE; i++) {
                        JsonNode element = block.getValue()[i];
                        if (element != null) {
                            elements.accept(
                                    new JsonNode.Element(block.getKey() * BLOCK_SIZE + i, element));
                        }
                    }
                })
                .iterator();
    }

    private JsonNode load(int position, IntFunction<JsonText> text) {
        @Nullable
        JsonNode[] block = blocks.computeIfAbsent(position / BLOCK_SIZE, any -> {
            nodes.cost().addDecoded(BLOCK_BYTES);
            return new JsonNode[BLOCK_SIZE];
        });
        JsonNode element = block[position % BLOCK_SIZE];
        if (element == null) {
            element = nodes.copied(text.apply(position));
            block[position % BLOCK_SIZE] = element;
        }
        return element;
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public JsonNode get(int index) {

        nodes.cost().addScanned(splices.size());
        int position = index;
        for (int i = splices.size() - 1; i >= 0; i--) {
            Splice splice = splices.get(i);
            if (position >= splice.at + splice.added.size()) {
                position += splice.removed - splice.added.size();
            } else if (position >= splice.at) {
                return splice.added.get(position - splice.at);
            }
        }
        return load(position, stored::get);
    }

    @Override
    public Iterator<JsonNode> iterator() {
        int[] position = {0};
        return splices.isEmpty()
                ? Iterables.map(
                                stored.range(0, size),
                                element -> load(position[0]++, any -> element))
                        .iterator()
                : super.iterator();
    }

    @Override
    public boolean addAll(int index, Collection<? extends JsonNode> added) {
        splice(index, 0, List.copyOf(added));
        return !added.isEmpty();
    }

    @Override
    public JsonNode remove(int index) {
        JsonNode element = get(index);
        removeRange(index, index + 1);
        return element;
    }

    /** Adjacent removals become one, so that {@link #get} stays fast if a path pops the same array many times. */
    @Override
    protected void removeRange(int from, int to) {
        Splice last = splices.isEmpty() ? null : splices.get(splices.size() - 1);
        if (last != null && last.added.isEmpty() && from <= last.at && last.at <= to) {
            splices.set(splices.size() - 1, new Splice(from, last.removed + to - from, List.of()));
            size -= to - from;
        } else {
            splice(from, to - from, List.of());
        }
    }

    /** Tests only the elements that have been read. It must be the first change. */
    @Override
    public boolean removeIf(Predicate<? super JsonNode> condition) {
        int removed = 0;
        for (JsonNode.Element element : loaded()) {
            if (condition.test(element.value())) {
                int index = element.position() - removed++;
                removeRange(index, index + 1);
            }
        }
        return removed > 0;
    }

    private void splice(int at, int removed, List<JsonNode> added) {
        splices.add(new Splice(at, removed, added));
        size += added.size() - removed;
    }

    /** @param depth that of the elements */
    void save(int depth) throws RespException {
        for (JsonNode.Element element : loaded()) {
            if (!element.value().trySaveInPlace(depth)) {
                stored.set(
                        element.position(),
                        JsonWriter.toStore(element.value(), depth, nodes.cost()));
            }
        }
        for (Splice splice : splices) {
            if (splice.removed > 0) {
                stored.removeRange(splice.at, splice.at + splice.removed);
            }
            List<JsonText> added = new ArrayList<>();
            for (JsonNode element : splice.added) {
                added.add(JsonWriter.toStore(element, depth, nodes.cost()));
            }
            stored.insert(splice.at, added);
        }
    }
}
