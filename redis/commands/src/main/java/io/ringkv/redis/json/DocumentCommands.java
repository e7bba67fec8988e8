package io.ringkv.redis.json;

import static io.ringkv.redis.command.Declaration.read;
import static io.ringkv.redis.command.Declaration.write;
import static io.ringkv.redis.command.Flag.DENYOOM;
import static io.ringkv.redis.command.KeySpec.Access.READ;
import static io.ringkv.redis.command.KeySpec.Access.READ_WRITE;

import io.ringkv.protocol.record.ValueType;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.CommandGroup;
import io.ringkv.redis.command.Declaration;
import io.ringkv.redis.command.Keyspace;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The commands that read, set and delete JSON values of any kind. */
public final class DocumentCommands {
    public static final List<Command> ALL = CommandGroup.JSON.of(
            write("JSON.SET key path value [NX|XX]", -4, DocumentCommands::set)
                    .key(1, READ_WRITE)
                    .flags(DENYOOM)
                    .summary("Sets the values at a path, or adds a member."),
            write("JSON.MSET (key path value)...", -4, DocumentCommands::mset)
                    .keys(3, READ_WRITE)
                    .flags(DENYOOM)
                    .event("json.set")
                    .summary("Sets values in several documents, atomically."),
            write("JSON.MERGE key path value", 4, DocumentCommands::merge)
                    .key(1, READ_WRITE)
                    .flags(DENYOOM)
                    .summary("Applies a merge patch, in which null deletes a member."),
            read(
                            "JSON.GET key [INDENT indent] [NEWLINE newline] [SPACE space] [path...]",
                            -2,
                            DocumentCommands::get)
                    .key(1, READ)
                    .summary("Returns the values at paths as JSON text."),
            read("JSON.MGET key... path", -3, DocumentCommands::mget)
                    .keysBeforeLast(READ)
                    .summary("Returns the values at a path from several documents."),
            write("JSON.DEL key [path]", -2, DocumentCommands::delete)
                    .key(1, READ_WRITE)
                    .summary("Deletes the values at a path, and returns their number."),
            write("JSON.FORGET key [path]", -2, DocumentCommands::delete)
                    .key(1, READ_WRITE)
                    .event("json.del")
                    .summary("Is another name of JSON.DEL."),
            write("JSON.CLEAR key [path]", -2, DocumentCommands::clear)
                    .key(1, READ_WRITE)
                    .summary("Empties arrays and objects, and sets numbers to 0."),
            read("JSON.TYPE key [path]", -2, DocumentCommands::type)
                    .key(1, READ)
                    .summary("Returns the types of the values at a path."),
            read("JSON.RESP key [path]", -2, DocumentCommands::resp)
                    .key(1, READ)
                    .summary("Returns the values at a path as nested replies."),
            Declaration.container(
                            "JSON.DEBUG",
                            read("MEMORY key [path]", -3, DocumentCommands::memory)
                                    .key(2, READ)
                                    .summary("Returns the stored size of the values at a path."))
                    .summary("Inspects documents."));

    private DocumentCommands() {}

    static void requireAtMost(int count, Args args) throws RespException {
        if (args.count() > count) {
            throw RespException.wrongArity(args.name());
        }
    }

    private static void set(Args args, Keyspace keys, RespWriter out) throws RespException {
        boolean nx = args.is(4, "nx", 0);
        boolean xx = args.is(4, "xx", 0);
        if (args.count() > (nx || xx ? 5 : 4)) {
            throw RespException.syntax();
        }
        Document document = Document.of(args, keys);
        if (set(document, document.path(args, 2), document.value(args, 3), !xx, !nx)) {
            document.store();
            out.ok();
        } else {
            out.nil();
        }
    }

    /** Returns whether anything was set. */
    private static boolean set(
            Document document, JsonPath path, JsonNode value, boolean adds, boolean replaces)
            throws RespException {
        if (path.isRoot()) {
            boolean sets = document.exists() ? replaces : adds;
            document.setRoot(value);
            return sets;
        }
        if (!document.exists()) {
            throw notAtRoot();
        }
        List<JsonNode> targets = document.select(path);
        if (targets.isEmpty() ? !adds : !replaces) {
            return false;
        }
        targets = targets.isEmpty() ? addMembers(document, path) : targets;
        targets.forEach(target -> target.become(value));
        return !targets.isEmpty();
    }

    private static RespException notAtRoot() {
        return new RespException("ERR new objects must be created at the root");
    }

    /** Adds the last name of a path that selects nothing to its parents, and returns the new values, which are null. */
    private static List<JsonNode> addMembers(Document document, JsonPath path)
            throws RespException {
        Selector last = path.lastSelector();
        if (!(last instanceof Selector.Name member)) {
            throw new RespException(
                    last instanceof Selector.Index
                            ? "ERR array index out of range"
                            : "ERR wrong static path");
        }
        List<JsonNode> added = new ArrayList<>();
        for (JsonNode parent : path.selectParents(document.root(), document.cost())) {
            if (parent.kind() == JsonNode.Kind.OBJECT) {
                document.cost().addBytes(JsonReader.NODE_BYTES + JsonReader.MEMBER_BYTES);
                added.add(
                        parent.members().computeIfAbsent(member.name(), any -> JsonNode.ofNull()));
            }
        }
        return added;
    }

    /** Stores nothing before every value is known to fit, because a failed command's writes are not undone. */
    private static void mset(Args args, Keyspace keys, RespWriter out) throws RespException {
        Cost cost = new Cost(keys);
        Map<ByteBuffer, byte[]> texts = new LinkedHashMap<>();
        for (int i = 1; i < args.count(); i += 3) {
            ByteBuffer key = ByteBuffer.wrap(args.bytes(i));
            Document document = new Document(keys, args.bytes(i), cost);
            byte[] earlier = texts.get(key);
            if (earlier != null) {
                document.setRoot(JsonReader.parse(earlier, cost));
            }
            JsonPath path = document.path(args, i + 1);
            if (!set(document, path, document.value(args, i + 2), true, true)) {
                throw Document.missing(path, "; nothing was applied");
            }
            texts.put(key, document.encode());
        }
        for (byte[] key : args.keys()) {
            keys.setJson(
                    key,
                    Objects.requireNonNull(texts.get(ByteBuffer.wrap(key))),
                    keys.expiryMs(key));
        }
        out.ok();
    }

    private static void merge(Args args, Keyspace keys, RespWriter out) throws RespException {
        Document document = Document.of(args, keys);
        JsonPath path = document.path(args, 2);
        JsonNode patch = document.value(args, 3);
        if (!document.exists()) {
            if (!path.isRoot()) {
                throw notAtRoot();
            }
            document.setRoot(JsonNode.ofNull());
        }
        List<JsonNode> targets = document.select(path);
        targets = targets.isEmpty() ? addMembers(document, path) : targets;
        for (JsonNode target : targets) {
            if (patch.kind() == JsonNode.Kind.NULL && !path.isRoot()) {
                target.delete();
            } else {
                target.merge(patch, document.cost());
            }
        }
        if (targets.isEmpty()) {
            out.nil();
        } else {
            document.store();
            out.ok();
        }
    }

    private static void get(Args args, Keyspace keys, RespWriter out) throws RespException {
        Document document = Document.of(args, keys);
        String indent = "";
        String newline = "";
        String space = "";
        List<JsonPath> paths = new ArrayList<>(1);
        for (int i = 2; i < args.count(); i++) {
            if (args.is(i, "indent", 1)) {
                indent = args.text(++i);
            } else if (args.is(i, "newline", 1)) {
                newline = args.text(++i);
            } else if (args.is(i, "space", 1)) {
                space = args.text(++i);
            } else if (!args.is(i, "noescape", 0)) {
                paths.add(document.path(args, i));
            }
        }
        JsonWriter.Layout layout = new JsonWriter.Layout(indent, newline, space);
        out.bulkOrNil(
                document.exists()
                        ? text(
                                document,
                                paths.isEmpty() ? List.of(JsonPath.LEGACY_ROOT) : paths,
                                layout)
                        : null);
    }

    private static byte[] text(Document document, List<JsonPath> paths, JsonWriter.Layout layout)
            throws RespException {
        boolean isLegacy = paths.stream().allMatch(JsonPath::isLegacy);
        byte[] found = paths.size() == 1 && layout.equals(JsonWriter.Layout.COMPACT)
                ? StoredText.select(document.storedText(), paths.get(0), document.cost())
                : null;
        if (found != null) {
            return isLegacy
                    ? found
                    : ByteBuffer.allocate(found.length + 2)
                            .put((byte) '[')
                            .put(found)
                            .put((byte) ']')
                            .array();
        }
        Map<String, JsonNode> results = new LinkedHashMap<>();
        for (JsonPath path : paths) {
            results.put(
                    path.text(),
                    isLegacy ? document.first(path) : JsonNode.of(document.select(path)));
        }
        return new JsonWriter(layout, Integer.MAX_VALUE, document.cost())
                .write(
                        paths.size() == 1
                                ? results.values().iterator().next()
                                : JsonNode.of(results));
    }

    private static void mget(Args args, Keyspace keys, RespWriter out) throws RespException {
        Cost cost = new Cost(keys);
        JsonPath path = PathParser.parse(args.bytes(args.count() - 1), cost);
        out.array(args.keys().size());
        for (byte[] key : args.keys()) {
            Document document =
                    keys.type(key) == ValueType.JSON ? new Document(keys, key, cost) : null;
            if (document == null
                    || path.isLegacy()
                            && !path.isRoot()
                            && document.select(path).isEmpty()) {
                out.nil();
            } else {
                out.bulk(text(document, List.of(path), JsonWriter.Layout.COMPACT));
            }
        }
    }

    private static void delete(Args args, Keyspace keys, RespWriter out) throws RespException {
        requireAtMost(3, args);
        Document document = Document.of(args, keys);
        JsonPath path = document.path(args, 2);
        if (!document.exists()) {
            out.integer(0);
        } else if (path.isRoot()) {
            document.delete();
            out.integer(1);
        } else {
            List<JsonNode> targets = document.select(path);
            targets.forEach(JsonNode::delete);
            out.integer(targets.isEmpty() ? 0 : document.store());
        }
    }

    private static void clear(Args args, Keyspace keys, RespWriter out) throws RespException {
        requireAtMost(3, args);
        Document document = Document.of(args, keys);
        long cleared = 0;
        for (JsonNode value : document.select(document.path(args, 2))) {
            if (value.isNumber()
                    ? value.number().doubleValue() != 0
                    : !value.children().isEmpty()) {
                cleared++;
                if (value.isNumber()) {
                    value.become(JsonNode.of(0L));
                } else {
                    value.children().clear();
                }
            }
        }
        if (cleared > 0) {
            document.store();
        }
        out.integer(cleared);
    }

    private static void type(Args args, Keyspace keys, RespWriter out) throws RespException {
        requireAtMost(3, args);
        Document document = Document.of(args, keys);
        JsonPath path = document.path(args, 2);
        if (out.isResp3()) {
            out.array(1);
        }
        List<JsonNode> values = document.exists() ? document.select(path) : List.of();
        if (!document.exists() || path.isLegacy() && values.isEmpty()) {
            out.nil();
        } else if (path.isLegacy()) {
            out.bulk(values.get(0).kind().typeName());
        } else {
            out.array(values.size());
            values.forEach(value -> out.bulk(value.kind().typeName()));
        }
    }

    /** Begins the reply for a path, and returns the values that it must have. */
    private static List<JsonNode> beginReply(Document document, JsonPath path, RespWriter out)
            throws RespException {
        if (path.isLegacy()) {
            return List.of(document.first(path));
        }
        List<JsonNode> values = document.select(path);
        out.array(values.size());
        return values;
    }

    private static void resp(Args args, Keyspace keys, RespWriter out) throws RespException {
        requireAtMost(3, args);
        Document document = Document.of(args, keys);
        JsonPath path = document.path(args, 2);
        if (!document.exists()) {
            out.nil();
            return;
        }
        for (JsonNode value : beginReply(document, path, out)) {
            writeNested(value, document.cost(), out);
        }
    }

    static void writeNested(JsonNode value, Cost cost, RespWriter out) throws RespException {
        cost.addVisit(value.kind() == JsonNode.Kind.STRING ? value.string().length() : 0);
        switch (value.kind()) {
            case NULL, DELETED -> out.nil();
            case BOOLEAN -> out.simple(Boolean.toString(value.bool()));
            case INTEGER, NUMBER -> {
                if (value.number() instanceof Long integer) {
                    out.integer(integer);
                } else {
                    out.decimal(value.number().doubleValue());
                }
            }
            case STRING -> out.bulk(value.string());
            case ARRAY -> {
                out.array(1 + value.elements().size());
                out.simple("[");
                for (JsonNode element : value.elements()) {
                    writeNested(element, cost, out);
                }
            }
            case OBJECT -> {
                out.array(1 + 2L * value.members().size());
                out.simple("{");
                for (Map.Entry<String, JsonNode> member : value.members().entrySet()) {
                    out.bulk(member.getKey());
                    writeNested(member.getValue(), cost, out);
                }
            }
        }
    }

    private static void memory(Args args, Keyspace keys, RespWriter out) throws RespException {
        requireAtMost(4, args);
        Document document = new Document(keys, args.bytes(2), new Cost(keys));
        JsonPath path = document.path(args, 3);
        if (document.exists()) {
            for (JsonNode value : beginReply(document, path, out)) {
                out.integer(JsonWriter.text(value, document.cost()).length);
            }
        } else if (path.isLegacy()) {
            out.integer(0);
        } else {
            out.array(0);
        }
    }
}
