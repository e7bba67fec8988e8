package io.ringkv.redis.json;

import static io.ringkv.redis.command.Declaration.read;
import static io.ringkv.redis.command.Declaration.write;
import static io.ringkv.redis.command.Flag.DENYOOM;
import static io.ringkv.redis.command.KeySpec.Access.READ;
import static io.ringkv.redis.command.KeySpec.Access.READ_WRITE;

import io.ringkv.model.record.StoredValue;
import io.ringkv.protocol.record.ValueType;
import io.ringkv.redis.collection.ByteString;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.CommandGroup;
import io.ringkv.redis.command.Declaration;
import io.ringkv.redis.command.Keyspace;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The commands that read, set and delete JSON values of any kind. */
public final class DocumentCommands {
    public static final List<Command> ALL = CommandGroup.JSON.of(
            write("JSON.SET key path value [NX|XX] [FORMAT JSON|STRING]", -4, DocumentCommands::set)
                    .key(1, READ_WRITE)
                    .flags(DENYOOM)
                    .summary("Sets the values at a path, or adds a member."),
            write("JSON.MSET (key path value)...", -4, DocumentCommands::mset)
                    .keys(3, READ_WRITE)
                    .flags(DENYOOM)
                    .summary("Sets values in several documents, atomically."),
            write("JSON.MERGE key path value [FORMAT JSON|STRING]", -4, DocumentCommands::merge)
                    .key(1, READ_WRITE)
                    .flags(DENYOOM)
                    .summary("Applies a merge patch, in which null deletes a member."),
            read(
                            "JSON.GET key [INDENT indent] [NEWLINE newline] [SPACE space] [FORMAT STRING|EXPAND1|EXPAND] [path...]",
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

    /** Both names mean JSON text. Returns whether the option is at this index. */
    private static boolean isInputFormat(Args args, int i) throws RespException {
        boolean isFormat = args.is(i, "format", 1);
        if (isFormat && !args.is(i + 1, "json", 0) && !args.is(i + 1, "string", 0)) {
            throw new RespException("ERR FORMAT must be JSON or STRING");
        }
        return isFormat;
    }

    private static void set(Args args, Keyspace keys, RespWriter out) throws RespException {
        boolean nx = false;
        boolean xx = false;
        for (int i = 4; i < args.count(); i++) {
            if (isInputFormat(args, i)) {
                i++;
            } else if (!nx && !xx && (args.is(i, "nx", 0) || args.is(i, "xx", 0))) {
                nx = args.is(i, "nx", 0);
                xx = !nx;
            } else {
                throw RespException.syntax();
            }
        }
        Document document = Document.of(args, keys);
        JsonPath path = document.path(args, 2);
        JsonNode value = document.value(args, 3);
        boolean isSet;
        if (path.isRoot()) {
            isSet = document.exists() ? !nx : !xx;
            document.setRoot(value);
        } else if (xx && (!document.exists() || document.select(path).isEmpty())) {
            isSet = false;
        } else {
            Targets targets = Targets.of(document, path);
            isSet = (targets.adds() || !nx) && targets.set(value, document.cost());
        }
        storeIf(isSet, document, out);
    }

    private static void storeIf(boolean isChanged, Document document, RespWriter out)
            throws RespException {
        if (isChanged) {
            document.store();
            out.ok();
        } else {
            out.nil();
        }
    }

    /**
     * As in Redis, each path applies to the document as it was before the command, and is skipped if its place is gone.
     * Nothing is stored before every value is known to fit, because a failed command's writes are not undone.
     */
    private static void mset(Args args, Keyspace keys, RespWriter out) throws RespException {
        Cost cost = new Cost(keys);
        Map<ByteString, Document> documents = new LinkedHashMap<>();
        List<Document> changed = new ArrayList<>();
        for (int i = 1; i < args.count(); i += 3) {
            Document original = new Document(keys, args.bytes(i), cost);
            Document document =
                    documents.computeIfAbsent(new ByteString(args.bytes(i)), any -> original);
            if (setIn(
                    document, original, original.path(args, i + 1), original.value(args, i + 2))) {
                changed.add(document);
            }
        }
        Map<Document, StoredValue> encoded = new LinkedHashMap<>();
        for (Document document : new LinkedHashSet<>(changed)) {
            encoded.put(document, document.encode());
        }
        changed.forEach(document -> document.store(Objects.requireNonNull(encoded.get(document))));
        out.ok();
    }

    /**
     * Returns whether anything was set.
     *
     * @param original the document without the command's earlier changes
     */
    private static boolean setIn(
            Document document, Document original, JsonPath path, JsonNode value)
            throws RespException {
        if (path.isRoot()) {
            document.setRoot(value);
            return true;
        }
        Targets targets = Targets.of(original, path);
        if (!document.equals(original)) {
            targets = targets.inCopy(original.root(), document.root(), document.cost());
        }
        return targets.set(value, document.cost());
    }

    /** A new document or member gets the patch as it is, with its nulls. */
    private static void merge(Args args, Keyspace keys, RespWriter out) throws RespException {
        for (int i = 4; i < args.count(); i += 2) {
            if (!isInputFormat(args, i)) {
                throw RespException.syntax();
            }
        }
        Document document = Document.of(args, keys);
        JsonPath path = document.path(args, 2);
        JsonNode patch = document.value(args, 3);
        boolean isChanged = true;
        if (path.isRoot() && !document.exists()) {
            document.setRoot(patch);
        } else {
            Targets targets = Targets.of(document, path);
            if (targets.adds()) {
                isChanged = targets.set(patch, document.cost());
            } else {
                for (JsonNode target : targets.nodes()) {
                    target.merge(patch, document.cost());
                }
            }
        }
        storeIf(isChanged, document, out);
    }

    private static void get(Args args, Keyspace keys, RespWriter out) throws RespException {
        Document document = Document.of(args, keys);
        String indent = "";
        String newline = "";
        String space = "";
        ReplyFormat format = ReplyFormat.TEXT;
        List<JsonPath> paths = new ArrayList<>(1);
        for (int i = 2; i < args.count(); i++) {
            if (args.is(i, "indent", 1)) {
                indent = args.text(++i);
            } else if (args.is(i, "newline", 1)) {
                newline = args.text(++i);
            } else if (args.is(i, "space", 1)) {
                space = args.text(++i);
            } else if (args.is(i, "format", 1)) {
                format = ReplyFormat.of(args, ++i, "string");
                // With RESP2, Redis ignores the option after a path.
                if (format != ReplyFormat.TEXT && paths.isEmpty()) {
                    ReplyFormat.requireResp3(out);
                }
            } else if (!args.is(i, "noescape", 0)) {
                paths.add(document.path(args, i));
            }
        }
        JsonWriter.Layout layout = new JsonWriter.Layout(indent, newline, space);
        if (paths.isEmpty()) {
            paths.add(JsonPath.LEGACY_ROOT);
        }
        if (!document.exists()) {
            out.nil();
        } else if (format == ReplyFormat.TEXT || !out.isResp3()) {
            out.bulk(text(document, paths, layout));
        } else {
            out.array(paths.size());
            for (JsonPath path : paths) {
                List<JsonNode> values = document.select(path);
                out.array(values.size());
                for (JsonNode value : values) {
                    format.write(value, layout, document.cost(), out);
                }
            }
        }
    }

    private static byte[] text(Document document, List<JsonPath> paths, JsonWriter.Layout layout)
            throws RespException {
        boolean isLegacy = paths.stream().allMatch(JsonPath::isLegacy);

        Map<String, JsonNode> results = new LinkedHashMap<>();
        for (JsonPath path : paths) {
            results.put(
                    path.text(),
                    isLegacy ? document.first(path) : JsonNode.of(document.select(path)));
        }
        return JsonWriter.text(
                paths.size() == 1 ? results.values().iterator().next() : JsonNode.of(results),
                layout,
                document.cost());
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
        Document document = Document.of(args, keys);
        JsonPath path = document.path(args, 2);
        if (!document.exists()) {
            out.integer(0);
        } else if (path.isRoot()) {
            document.delete();
            out.integer(1);
        } else {
            List<JsonNode> targets = document.select(path);
            document.cost().addBytes((long) JsonReader.MEMBER_BYTES * targets.size());
            long count = document.root().delete(new LinkedHashSet<>(targets), document.cost());
            if (count > 0 && document.root().children().isEmpty()) {
                document.delete();
            } else if (count > 0) {
                document.store();
            }
            out.integer(count);
        }
    }

    private static void clear(Args args, Keyspace keys, RespWriter out) throws RespException {
        Document document = Document.of(args, keys);
        long cleared = 0;
        for (JsonNode value : document.select(document.path(args, 2))) {
            if (value.isNumber()
                    ? value.number().doubleValue() != 0
                    : !value.children().isEmpty()) {
                cleared++;
                value.become(
                        switch (value.kind()) {
                            case ARRAY -> JsonNode.of(new ArrayList<>());
                            case OBJECT -> JsonNode.of(new LinkedHashMap<>());
                            default -> JsonNode.of(0L);
                        });
            }
        }
        if (cleared > 0) {
            document.store();
        }
        out.integer(cleared);
    }

    private static void type(Args args, Keyspace keys, RespWriter out) throws RespException {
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
            case NULL -> out.nil();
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
