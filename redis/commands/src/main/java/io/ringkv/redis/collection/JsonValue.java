package io.ringkv.redis.collection;

import io.ringkv.model.record.Row;
import io.ringkv.model.record.StoredValue;
import io.ringkv.protocol.record.ValueType;
import io.ringkv.redis.tree.Entry;
import io.ringkv.redis.tree.Head;
import io.ringkv.redis.tree.PageBuffer;
import io.ringkv.redis.tree.Tree;
import io.ringkv.redis.tree.Varints;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;

/**
 * A stored JSON document. A flat one is compact text in its key's row. In a paged one, the root and each long array or object is
 * a {@link Container}, whose children are entries of a tree. All numbers are varints.
 *
 * <pre>
 *   children:  id | 1            -> text of an element or a member; one entry for each, in order
 *   names:     id | quoted name  -> position of the member
 *   summary:   the root          -> length of the whole text | next id
 * </pre>
 */
public final class JsonValue {
    private static final int CHILDREN = 0;
    private static final int NAMES = 1;
    private static final int SUMMARY = 2;

    /** A document that is written whole is usually read whole, for which one row is fastest. */
    private static final int WHOLE_FLAT_PAGES_MAX = 64;

    private static final int EDITED_FLAT_PAGES_MAX = 8;
    private static final int INLINE_PAGES_MAX = 2;

    /** A shorter row is not kept as an object, so no other command could use its outline. */
    private static final int OUTLINED_PAGES_MIN = 4;

    private static final int CHILDREN_PER_INSERT = 512;
    private static final int SCANNED_BYTES_PER_STEP = 128;

    private static final byte[] BEFORE_CHILDREN = {0};
    private static final byte[] AT_CHILDREN = {1};
    private static final byte[] AFTER_CHILDREN = {2};

    /** Sorts after every name, because those start with a quote. */
    private static final byte[] AFTER_NAMES = {'"' + 1};

    private static final JsonText COMMA = character(',');

    private final PageBuffer pages;
    private final Head head;
    private final JsonText root;

    /** Null unless the document is flat. */
    private final @Nullable Row flatRow;

    private long length;
    private long nextId;

    /** Rises whenever the ranks of children change. */
    private long shifts;

    public JsonValue(PageBuffer pages, Row row) {
        this.pages = pages;
        this.head = new Head(pages, row.hasPages() ? row : null);
        this.flatRow = row.hasPages() ? null : row;
        if (row.hasPages()) {
            Entry summary = head.tree(SUMMARY).at(0);
            root = new JsonText(summary.key());
            length = Varints.get(summary.value(), 0);
            nextId = Varints.get(summary.value(), Varints.length(length));
        } else {
            root = new JsonText(
                    row.bytes(), row.valueOffset(), row.valueOffset() + row.valueBytes());
            length = root.length();
        }
    }

    private JsonValue(PageBuffer pages, JsonText text) {
        this.pages = pages;
        this.head = new Head(pages, null);
        this.flatRow = null;
        this.root = newContainer(text);
    }

    /**
     * Returns what the key's row holds for a new document. Its pages, if any, are written to the buffer.
     *
     * @param isEdited whether only a part of the text is new
     */
    public static StoredValue encode(PageBuffer pages, byte[] text, boolean isEdited) {
        JsonText whole = new JsonText(text);
        int flatPagesMax = isEdited ? EDITED_FLAT_PAGES_MAX : WHOLE_FLAT_PAGES_MAX;
        return text.length > flatPagesMax * pages.pageBytes() && whole.isContainer()
                ? new JsonValue(pages, whole).encode()
                : new StoredValue(ValueType.JSON, text, false);
    }

    /** Returns the head of a paged document. */
    public StoredValue encode() {
        head.tree(SUMMARY).put(root.copy(), prefixed(length, prefixed(nextId, Entry.empty())));
        return new StoredValue(ValueType.JSON, head.encode(), true);
    }

    public JsonText root() {
        return root;
    }

    /** Like {@link JsonText#forEachChild(Consumer)}, for a value of this document. The row of a long, flat one keeps its outline. */
    public void forEachChild(JsonText container, Consumer<JsonText> action) {
        container.forEachChild(
                flatRow == null || root.length() < OUTLINED_PAGES_MIN * pages.pageBytes()
                        ? JsonOutline.NONE
                        : flatRow.decoded(JsonOutline.class, any -> JsonOutline.of(root)),
                action);
    }

    /** Returns the length of the whole text. */
    public long length() {
        return length;
    }

    public byte[] text() {
        ByteBuffer text = ByteBuffer.allocate(Math.toIntExact(length));
        read(root, piece -> text.put(piece.buffer()));
        return text.array();
    }

    /** Passes on the text of a value in pieces, with that of all containers that it refers to. */
    public void read(JsonText value, Consumer<JsonText> pieces) {
        Reader reader = new Reader(value, pieces);
        while (!reader.isDone()) {
            reader.readNext();
        }
    }

    /** Does what {@link JsonValue#read} does, a child at a time. */
    final class Reader {
        private record Level(Container container, Iterator<JsonText> children) {}

        private final Deque<Level> levels = new ArrayDeque<>(0);
        private final Consumer<JsonText> pieces;
        private JsonText separator = COMMA;

        Reader(JsonText value, Consumer<JsonText> pieces) {
            this.pieces = pieces;
            if (value.isReference()) {
                enter(value);
            } else {
                pieces.accept(value);
            }
        }

        private void enter(JsonText reference) {
            Container container = open(reference);
            levels.push(
                    new Level(container, container.range(0, container.size()).iterator()));
            separator = character(container.isObject ? '{' : '[');
        }

        boolean isDone() {
            return levels.isEmpty();
        }

        void readNext() {
            Level level = levels.element();
            if (!level.children.hasNext()) {
                pieces.accept(character(levels.pop().container.isObject ? '}' : ']'));
                return;
            }
            JsonText child = level.children.next();
            pieces.accept(separator);
            separator = COMMA;
            pieces.accept(level.container.inlinePart(child));
            if (child.isReference()) {
                enter(level.container.valueOf(child));
            }
        }
    }

    public Container open(JsonText reference) {
        return new Container(reference);
    }

    /** Returns the reference to it. */
    private JsonText newContainer(JsonText text) {
        pages.spend(text.length() / SCANNED_BYTES_PER_STEP);
        byte[] reference = new byte[Varints.length(nextId) + 2];
        Arrays.fill(reference, text.first());
        Varints.put(reference, 1, nextId++);
        length++;
        Container container = open(new JsonText(reference));
        List<JsonText> batch = new ArrayList<>();
        text.forEachChild(child -> {
            batch.add(child);
            if (batch.size() == CHILDREN_PER_INSERT || child.to() + 1 == text.to()) {
                container.insert(container.size(), batch);
                batch.clear();
            }
        });
        return new JsonText(reference);
    }

    private static byte[] prefixed(long number, byte[] rest) {
        byte[] bytes = new byte[Varints.length(number) + rest.length];
        System.arraycopy(rest, 0, bytes, Varints.put(bytes, 0, number), rest.length);
        return bytes;
    }

    private static JsonText character(char character) {
        return new JsonText(new byte[] {(byte) character});
    }

    private static JsonText inPlace(
            byte[] page, int keyFrom, int keyTo, int valueFrom, int valueTo) {
        return new JsonText(page, valueFrom, valueTo);
    }

    /** An array or an object. One that ends up empty must be replaced by its text. */
    public final class Container {
        private final Tree children = head.tree(CHILDREN);
        private final Tree names = head.tree(NAMES);
        private final long id;
        private final boolean isObject;
        private long firstRank;
        private long shiftsAtFirstRank = -1;

        private Container(JsonText reference) {
            id = Varints.get(reference.bytes(), reference.from() + 1);
            isObject = reference.first() == '{';
        }

        private long rankOf(int position) {
            if (shiftsAtFirstRank != shifts) {
                shiftsAtFirstRank = shifts;
                firstRank = children.rank(prefixed(id, BEFORE_CHILDREN));
            }
            return firstRank + position;
        }

        public int size() {
            return (int) (children.rank(prefixed(id, AFTER_CHILDREN)) - rankOf(0));
        }

        public JsonText get(int position) {
            return new JsonText(children.at(rankOf(position)).value());
        }

        /** The texts are valid until the document changes. */
        public Iterable<JsonText> range(int from, int to) {
            return children.range(rankOf(from), rankOf(to), false, JsonValue::inPlace);
        }

        /** Returns -1 if the object has no such member. */
        public int positionOf(JsonText name) {
            byte[] position = names.get(prefixed(id, name.copy()));
            return position == null ? -1 : (int) Varints.get(position, 0);
        }

        private JsonText valueOf(JsonText child) {
            return isObject ? child.value() : child;
        }

        private JsonText inlinePart(JsonText child) {
            return child.isReference()
                    ? new JsonText(child.bytes(), child.from(), valueOf(child).from())
                    : child;
        }

        /** An object takes only new names, and only at its end. */
        public void insert(int position, List<JsonText> added) {
            byte[] key = prefixed(id, AT_CHILDREN);
            List<Entry> entries = new ArrayList<>(added.size());
            for (JsonText child : added) {
                if (isObject) {
                    index(child, position + entries.size());
                }
                entries.add(new Entry(key, admit(child)));
            }
            children.insertAll(rankOf(position), entries);
            shifts++;
        }

        /** A member must keep its name. */
        public void set(int position, JsonText child) {
            JsonText old = get(position);
            if (!old.buffer().equals(child.buffer())) {
                release(old);
                byte[] entry = admit(child);
                children.setValueAt(rankOf(position), entry);
            }
        }

        /** Only for an array. */
        public void removeRange(int from, int to) {
            List<JsonText> references = new ArrayList<>();
            for (JsonText child : range(from, to)) {
                if (child.isReference()) {
                    references.add(new JsonText(child.copy()));
                } else {
                    release(child);
                }
            }
            children.removeRange(rankOf(from), rankOf(to));
            shifts++;
            references.forEach(this::release);
        }

        /** Removes an existing member. As in Redis, the last one takes its place. */
        public void removeMember(JsonText name) {
            int position = positionOf(name);
            int last = size() - 1;
            release(get(position));
            names.remove(prefixed(id, name.copy()));
            if (position < last) {
                JsonText moved = get(last);
                children.setValueAt(rankOf(position), moved.copy());
                index(moved, position);
            }
            children.removeRange(rankOf(last), rankOf(last + 1));
            shifts++;
        }

        private void index(JsonText member, int position) {
            names.put(prefixed(id, member.name().copy()), prefixed(position, Entry.empty()));
        }

        /** Returns the entry for a new child, and counts its text with the comma or bracket after it. */
        private byte[] admit(JsonText child) {
            JsonText entry = child;
            JsonText value = valueOf(child);
            if (value.isContainer() && value.length() > INLINE_PAGES_MAX * pages.pageBytes()) {
                JsonText reference = newContainer(value);
                entry = isObject ? JsonText.member(child.name(), reference) : reference;
            }
            length += inlinePart(entry).length() + 1;
            return entry.copy();
        }

        /** Undoes {@link #admit}. */
        private void release(JsonText entry) {
            length -= inlinePart(entry).length() + 1;
            if (entry.isReference()) {
                open(valueOf(entry)).delete();
            }
        }

        private void delete() {
            length--;
            removeRange(0, size());
            names.removeRange(
                    names.rank(prefixed(id, Entry.empty())), names.rank(prefixed(id, AFTER_NAMES)));
        }
    }
}
