package io.ringkv.redis.json;

import io.ringkv.model.record.StoredValue;
import io.ringkv.protocol.record.ValueType;
import io.ringkv.redis.collection.JsonValue;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Keyspace;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** The JSON document under one key, as one command reads and changes it.  */
public final class Document {
    /** Writes the reply for one value. */
    @FunctionalInterface
    interface Reply {
        void write(RespWriter out) throws RespException;
    }

    /** The reply of an action that has found nothing to change. */
    static final Reply UNCHANGED = RespWriter::nil;

    /** Reads or changes one selected value, and returns how to reply for it. */
    @FunctionalInterface
    interface Action {
        Reply apply(JsonNode value) throws RespException;
    }

    private final Keyspace keys;
    private final byte[] key;
    private final Cost cost;
    private final @Nullable JsonValue stored;
    private @Nullable JsonNode root;
    private boolean isReplaced;

    /** Whether the result of {@link #encode} has the pages that the key has. */
    private boolean keepsPages;

    Document(Keyspace keys, byte[] key, Cost cost) throws RespException {
        this.keys = keys;
        this.key = key;
        this.cost = cost;
        stored = keys.openJson(key);
    }

    /** Opens the document of the first argument. */
    static Document of(Args args, Keyspace keys) throws RespException {
        return new Document(keys, args.bytes(1), new Cost(keys));
    }

    /** Validates a text, and returns it as it is stored. */
    public static byte[] normalize(byte[] text, Keyspace keys) throws RespException {
        Cost cost = new Cost(keys);
        byte[] compact = JsonWriter.text(JsonReader.parse(text, cost), cost);
        requireWithinLimit(compact.length, keys);
        return compact;
    }

    private static void requireWithinLimit(long length, Keyspace keys) throws RespException {
        if (length > keys.valueBytesMax()) {
            throw new RespException("ERR the JSON document would have " + length
                    + " bytes, but --max-value-bytes is " + keys.valueBytesMax()
                    + "; nothing was applied");
        }
    }

    Cost cost() {
        return cost;
    }

    /** Returns the path at this index; the legacy root if there is no such argument. */
    JsonPath path(Args args, int i) throws RespException {
        return i < args.count() ? PathParser.parse(args.bytes(i), cost) : JsonPath.LEGACY_ROOT;
    }

    JsonNode value(Args args, int i) throws RespException {
        JsonReader.refuseHalfSurrogates(args.bytes(i));
        return JsonReader.parse(args.bytes(i), cost);
    }

    boolean exists() {
        return stored != null || root != null;
    }

    void requireExists() throws RespException {
        if (stored == null) {
            throw new RespException(
                    "ERR could not perform this operation on a key that doesn't exist");
        }
    }

    JsonNode root() throws RespException {
        if (root == null) {
            requireExists();
            JsonValue document = Objects.requireNonNull(stored);
            root = new StoredNodes(document, cost).node(document.root());
        }
        return root;
    }

    void setRoot(JsonNode value) {
        root = value;
        isReplaced = true;
    }

    List<JsonNode> select(JsonPath path) throws RespException {
        return path.select(root(), cost);
    }

    /** Returns the first value that a legacy path selects. */
    JsonNode first(JsonPath path) throws RespException {
        List<JsonNode> values = select(path);
        if (values.isEmpty()) {
            throw new RespException(missing(path));
        }
        return values.get(0);
    }

    private static String missing(JsonPath path) {
        return "ERR Path '" + path.text() + "' does not exist";
    }

    static RespException missingOrNot(JsonNode.Kind kind, JsonPath path) {
        boolean isContainer = kind == JsonNode.Kind.ARRAY || kind == JsonNode.Kind.OBJECT;
        return new RespException(
                missing(path) + " or is not " + (isContainer ? "an " : "a ") + kind.typeName());
    }

    /** Makes a legacy path to another kind of value an {@code ERR}, for the reads for which Redis has no {@code WRONGTYPE}. */
    void requireKind(JsonPath path, JsonNode.Kind kind) throws RespException {
        if (path.isLegacy() && exists() && first(path).kind() != kind) {
            throw missingOrNot(kind, path);
        }
    }

    /** Replies for each selected value, with nil for those of other kinds. A legacy path gets only the first reply. */
    void read(JsonPath path, JsonNode.Kind kind, Action action, RespWriter out)
            throws RespException {
        if (!path.isLegacy()) {
            replyToAll(applyToAll(select(path), kind, action), out);
        } else if (!exists()) {
            out.nil();
        } else {
            JsonNode value = first(path);
            if (value.kind() != kind) {
                throw new RespException("WRONGTYPE wrong type of path value - expected "
                        + kind.typeName() + " but found " + value.kind().typeName());
            }
            action.apply(value).write(out);
        }
    }

    /** Like {@link #read}, but stores the changes. A legacy path changes all values too, and gets the last reply. */
    void change(JsonPath path, JsonNode.Kind kind, Action action, RespWriter out)
            throws RespException {
        List<Optional<Reply>> replies = applyToAll(select(path), kind, action);
        List<Reply> ofKind = replies.stream().flatMap(Optional::stream).toList();
        // A reply can still exceed the command's limits, and must do so before anything is stored.
        if (!path.isLegacy()) {
            replyToAll(replies, out);
        } else if (ofKind.isEmpty()) {
            throw missingOrNot(kind, path);
        } else {
            ofKind.get(ofKind.size() - 1).write(out);
        }
        if (!ofKind.stream().allMatch(UNCHANGED::equals)) {
            store();
        }
    }

    private List<Optional<Reply>> applyToAll(
            List<JsonNode> values, JsonNode.Kind kind, Action action) throws RespException {
        List<Optional<Reply>> replies = new ArrayList<>();
        for (JsonNode value : values) {
            cost.addBytes(JsonReader.NODE_BYTES);
            replies.add(value.kind() == kind ? Optional.of(action.apply(value)) : Optional.empty());
        }
        return replies;
    }

    private static void replyToAll(List<Optional<Reply>> replies, RespWriter out)
            throws RespException {
        out.array(replies.size());
        for (Optional<Reply> reply : replies) {
            reply.orElse(UNCHANGED).write(out);
        }
    }

    static Reply integer(long number) {
        return out -> out.integer(number);
    }

    /** The command must not fail after this, because the key would then lack its pages. */
    void store() throws RespException {
        store(encode());
    }

    /** @param encoded the result of {@link #encode} */
    void store(StoredValue encoded) {
        if (keepsPages) {
            keys.updateJson(key, encoded);
        } else {
            keys.setJson(key, encoded, keys.expiryMs(key));
        }
        keepsPages = true;
    }

    /** Writes the changes to the command's pages, and returns the new value of the key's row. The nodes cannot be used after that. */
    StoredValue encode() throws RespException {
        if (stored != null && stored.root().isReference() && root().trySaveInPlace(0)) {
            requireWithinLimit(stored.length(), keys);
            keepsPages = true;
            return stored.encode();
        }
        byte[] text = JsonWriter.toStore(root(), 0, cost).bytes();
        requireWithinLimit(text.length, keys);
        // Pages take more space, and a full store must still accept a change that shrinks a
        // document.
        boolean staysFlat = !isReplaced
                && stored != null
                && !stored.root().isReference()
                && text.length < stored.length();
        return staysFlat
                ? new StoredValue(ValueType.JSON, text, false)
                : keys.encodeJson(key, text, !isReplaced);
    }

    void delete() {
        keys.addEvent(ValueType.JSON, "json.del", key);
        keys.delete(key);
    }
}
