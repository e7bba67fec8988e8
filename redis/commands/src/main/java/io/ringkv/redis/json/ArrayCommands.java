package io.ringkv.redis.json;

import static io.ringkv.redis.command.Declaration.read;
import static io.ringkv.redis.command.Declaration.write;
import static io.ringkv.redis.command.Flag.DENYOOM;
import static io.ringkv.redis.command.KeySpec.Access.READ;
import static io.ringkv.redis.command.KeySpec.Access.READ_WRITE;

import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.CommandGroup;
import io.ringkv.redis.command.Keyspace;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/** The commands on the arrays in JSON documents. */
public final class ArrayCommands {
    public static final List<Command> ALL = CommandGroup.JSON.of(
            write(
                            "JSON.ARRAPPEND key path value...",
                            -4,
                            (args, keys, out) -> insert(args, null, keys, out))
                    .key(1, READ_WRITE)
                    .flags(DENYOOM)
                    .summary("Appends values to arrays, and returns their lengths."),
            write(
                            "JSON.ARRINSERT key path index value...",
                            -5,
                            (args, keys, out) -> insert(args, args.integer(3), keys, out))
                    .key(1, READ_WRITE)
                    .flags(DENYOOM)
                    .summary("Inserts values before an index, and returns the lengths."),
            read("JSON.ARRLEN key [path]", -2, ArrayCommands::length)
                    .key(1, READ)
                    .summary("Returns the lengths of arrays."),
            read("JSON.ARRINDEX key path value [start [stop]]", -4, ArrayCommands::index)
                    .key(1, READ)
                    .summary("Returns the first index of a value in arrays, or -1."),
            write(
                            "JSON.ARRPOP key [FORMAT STRINGS|EXPAND1|EXPAND] [path [index]]",
                            -2,
                            ArrayCommands::pop)
                    .key(1, READ_WRITE)
                    .summary("Removes and returns an element of arrays, by default the last."),
            write("JSON.ARRTRIM key path start stop", 5, ArrayCommands::trim)
                    .key(1, READ_WRITE)
                    .summary("Keeps a range of arrays, and returns their lengths."));

    private ArrayCommands() {}

    /** @param index null for the end */
    private static void insert(Args args, @Nullable Long index, Keyspace keys, RespWriter out)
            throws RespException {
        Document document = Document.of(args, keys);
        List<JsonNode> values = new ArrayList<>();
        for (int i = index == null ? 3 : 4; i < args.count(); i++) {
            values.add(document.value(args, i));
        }
        document.change(
                document.path(args, 2),
                JsonNode.Kind.ARRAY,
                array -> {
                    List<JsonNode> elements = array.elements();
                    if (index != null && (index < -elements.size() || index > elements.size())) {
                        throw new RespException("ERR index out of bounds");
                    }
                    document.cost().addBytes((long) Long.BYTES * values.size());
                    countShift(elements, document.cost());
                    elements.addAll(
                            index == null
                                    ? elements.size()
                                    : Selector.Slice.clamp(index, elements.size()),
                            values);
                    return Document.integer(elements.size());
                },
                out);
    }

    private static void length(Args args, Keyspace keys, RespWriter out) throws RespException {
        Document document = Document.of(args, keys);
        JsonPath path = document.path(args, 2);
        document.requireKind(path, JsonNode.Kind.ARRAY);
        document.read(
                path,
                JsonNode.Kind.ARRAY,
                array -> Document.integer(array.elements().size()),
                out);
    }

    /** The stop is excluded, and 0 stands for the end. As in Redis, a start beyond the end stands for the last element. */
    private static void index(Args args, Keyspace keys, RespWriter out) throws RespException {
        if (args.count() > 6) {
            throw RespException.wrongArity(args.name());
        }
        Document document = Document.of(args, keys);
        document.requireExists();
        JsonNode wanted = document.value(args, 3);
        long start = args.count() > 4 ? args.integer(4) : 0;
        long stop = args.count() > 5 ? args.integer(5) : 0;
        document.read(
                document.path(args, 2),
                JsonNode.Kind.ARRAY,
                array -> {
                    List<JsonNode> elements = array.elements();
                    int end = stop == 0
                            ? elements.size()
                            : Selector.Slice.clamp(stop, elements.size());
                    for (int i = nearest(start, elements); i < end; i++) {
                        if (elements.get(i).isSameAs(wanted, document.cost())) {
                            return Document.integer(i);
                        }
                    }
                    return Document.integer(-1);
                },
                out);
    }

    /** Returns the position of the element that is nearest to an index; 0 if there is none. */
    private static int nearest(long index, List<JsonNode> elements) {
        return Selector.Slice.clamp(Math.min(index, elements.size() - 1), elements.size());
    }

    private static void pop(Args args, Keyspace keys, RespWriter out) throws RespException {
        boolean hasFormat = args.is(2, "format", 1);
        ReplyFormat format = hasFormat ? ReplyFormat.of(args, 3, "strings") : ReplyFormat.TEXT;
        if (hasFormat) {
            ReplyFormat.requireResp3(out);
        }
        int pathAt = hasFormat ? 4 : 2;
        Document document = Document.of(args, keys);
        JsonPath path = document.path(args, pathAt);
        if (path.isLegacy() && format != ReplyFormat.TEXT) {
            throw new RespException("ERR this FORMAT needs a path that begins with $");
        }
        long index = popIndex(args, pathAt + 1);
        document.change(
                path,
                JsonNode.Kind.ARRAY,
                array -> {
                    List<JsonNode> elements = array.elements();
                    if (elements.isEmpty()) {
                        return Document.UNCHANGED;
                    }
                    countShift(elements, document.cost());
                    // It is written last, after the arrays inside it have been popped too.
                    JsonNode popped = elements.remove(nearest(index, elements));
                    return to ->
                            format.write(popped, JsonWriter.Layout.COMPACT, document.cost(), to);
                },
                out);
    }

    /** Redis pops the last element unless the index is an integer. */
    private static long popIndex(Args args, int i) {
        try {
            return i < args.count() ? args.integer(i) : -1;
        } catch (RespException notAnInteger) {
            return -1;
        }
    }

    private static void trim(Args args, Keyspace keys, RespWriter out) throws RespException {
        Document document = Document.of(args, keys);
        long start = args.integer(3);
        long stop = args.integer(4);
        document.change(
                document.path(args, 2),
                JsonNode.Kind.ARRAY,
                array -> {
                    List<JsonNode> elements = array.elements();
                    countShift(elements, document.cost());
                    int from = Selector.Slice.clamp(start, elements.size());
                    int to = Math.min(
                            elements.size(), Selector.Slice.clamp(stop, elements.size()) + 1);
                    elements.subList(to, elements.size()).clear();
                    elements.subList(0, Math.min(from, to)).clear();
                    return Document.integer(elements.size());
                },
                out);
    }

    /** Accounts for moving the elements of an array that is not in pages. */
    private static void countShift(List<JsonNode> elements, Cost cost) throws RespException {
        cost.addVisit(elements instanceof PagedArray ? 0 : elements.size());
    }
}
