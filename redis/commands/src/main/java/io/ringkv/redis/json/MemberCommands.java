package io.ringkv.redis.json;

import static io.ringkv.redis.command.Declaration.read;
import static io.ringkv.redis.command.Declaration.write;
import static io.ringkv.redis.command.Flag.DENYOOM;
import static io.ringkv.redis.command.KeySpec.Access.READ;
import static io.ringkv.redis.command.KeySpec.Access.READ_WRITE;

import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.CommandGroup;
import io.ringkv.redis.command.Handler;
import io.ringkv.redis.command.Keyspace;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.function.DoubleBinaryOperator;
import java.util.function.LongBinaryOperator;

/** The commands on the numbers, strings, booleans and objects in JSON documents. */
public final class MemberCommands {
    public static final List<Command> ALL = CommandGroup.JSON.of(
            write(
                            "JSON.NUMINCRBY key path number",
                            4,
                            arithmetic((a, b) -> calculate(a, b, Long::sum, Double::sum)))
                    .key(1, READ_WRITE)
                    .flags(DENYOOM)
                    .summary("Adds to numbers, and returns the results."),
            write(
                            "JSON.NUMMULTBY key path number",
                            4,
                            arithmetic((a, b) -> calculate(a, b, (x, y) -> x * y, (x, y) -> x * y)))
                    .key(1, READ_WRITE)
                    .flags(DENYOOM)
                    .summary("Multiplies numbers, and returns the results."),
            write("JSON.NUMPOWBY key path number", 4, arithmetic(MemberCommands::power))
                    .key(1, READ_WRITE)
                    .flags(DENYOOM)
                    .summary("Raises numbers to a power, and returns the results."),
            write("JSON.TOGGLE key [path]", -2, MemberCommands::toggle)
                    .key(1, READ_WRITE)
                    .summary("Negates booleans, and returns the results."),
            write("JSON.STRAPPEND key [path] value", -3, MemberCommands::append)
                    .key(1, READ_WRITE)
                    .flags(DENYOOM)
                    .summary("Appends a JSON string to strings, and returns their lengths."),
            read("JSON.STRLEN key [path]", -2, MemberCommands::length)
                    .key(1, READ)
                    .summary("Returns the lengths of strings in bytes."),
            read("JSON.OBJLEN key [path]", -2, MemberCommands::memberCount)
                    .key(1, READ)
                    .summary("Returns the numbers of members of objects."),
            read("JSON.OBJKEYS key [path]", -2, MemberCommands::memberNames)
                    .key(1, READ)
                    .summary("Returns the names of the members of objects."));

    private MemberCommands() {}

    private static Handler.Data arithmetic(BinaryOperator<Number> operation) {
        return (args, keys, out) -> {
            Document document = Document.of(args, keys);
            JsonPath path = document.path(args, 2);
            JsonNode operand = document.value(args, 3);
            if (!operand.isNumber()) {
                throw new RespException(
                        "ERR expected a number but found " + operand.kind().typeName());
            }
            List<JsonNode> results = new ArrayList<>();
            JsonNode last = null;
            for (JsonNode value : document.select(path)) {
                document.cost().addBytes(JsonReader.NODE_BYTES);
                if (value.isNumber()) {
                    Number result = operation.apply(value.number(), operand.number());
                    if (!Double.isFinite(result.doubleValue())) {
                        throw new RespException("ERR result is not a number");
                    }
                    last = JsonNode.of(result);
                    value.become(last);
                    results.add(last);
                } else {
                    results.add(JsonNode.ofNull());
                }
            }
            if (last == null && path.isLegacy()) {
                throw Document.missingOrNot(JsonNode.Kind.NUMBER, path);
            }
            if (!out.isResp3()) {
                out.bulk(JsonWriter.text(
                        last != null && path.isLegacy() ? last : JsonNode.of(results),
                        document.cost()));
            } else {
                out.array(results.size());
                for (JsonNode result : results) {
                    DocumentCommands.writeNested(result, document.cost(), out);
                }
            }
            if (last != null) {
                document.store();
            }
        };
    }

    /** As in Redis, an integer wraps around when it overflows. */
    private static Number calculate(
            Number a, Number b, LongBinaryOperator ofIntegers, DoubleBinaryOperator ofOthers) {
        if (a instanceof Long x && b instanceof Long y) {
            return ofIntegers.applyAsLong(x, y);
        }
        return ofOthers.applyAsDouble(a.doubleValue(), b.doubleValue());
    }

    private static Number power(Number base, Number exponent) {
        if (exponent.doubleValue() < 0) {
            return StrictMath.pow(base.doubleValue(), exponent.doubleValue());
        }
        return calculate(base, exponent, MemberCommands::integerPower, StrictMath::pow);
    }

    private static long integerPower(long base, long exponent) {
        long result = 1;
        long square = base;
        for (long bits = exponent; bits > 0; bits >>= 1) {
            result *= (bits & 1) == 0 ? 1 : square;
            square *= square;
        }
        return result;
    }

    private static void toggle(Args args, Keyspace keys, RespWriter out) throws RespException {
        Document document = Document.of(args, keys);
        JsonPath path = document.path(args, 2);
        document.change(
                path,
                JsonNode.Kind.BOOLEAN,
                value -> {
                    boolean result = !value.bool();
                    value.become(JsonNode.of(result));
                    return path.isLegacy()
                            ? to -> to.bulk(Boolean.toString(result))
                            : to -> to.integer(result);
                },
                out);
    }

    private static void append(Args args, Keyspace keys, RespWriter out) throws RespException {
        Document document = Document.of(args, keys);
        boolean hasPath = args.count() > 3;
        JsonPath path = hasPath ? document.path(args, 2) : JsonPath.LEGACY_ROOT;
        JsonNode suffix = document.value(args, hasPath ? 3 : 2);
        if (suffix.kind() != JsonNode.Kind.STRING) {
            throw new RespException(
                    "ERR expected a string but found " + suffix.kind().typeName());
        }
        document.change(
                path,
                JsonNode.Kind.STRING,
                value -> {
                    document.cost()
                            .addBytes(2L
                                    * (value.string().length() + suffix.string().length()));
                    value.become(JsonNode.of(value.string() + suffix.string()));
                    return length(value, document.cost());
                },
                out);
    }

    private static void length(Args args, Keyspace keys, RespWriter out) throws RespException {
        Document document = Document.of(args, keys);
        document.read(
                document.path(args, 2),
                JsonNode.Kind.STRING,
                value -> length(value, document.cost()),
                out);
    }

    private static Document.Reply length(JsonNode value, Cost cost) throws RespException {
        cost.addVisit(value.string().length());
        return Document.integer(value.string().getBytes(StandardCharsets.UTF_8).length);
    }

    private static void memberCount(Args args, Keyspace keys, RespWriter out) throws RespException {
        Document document = Document.of(args, keys);
        JsonPath path = document.path(args, 2);
        if (isMissingLegacyPath(document, path)) {
            out.nil();
        } else {
            document.read(
                    path,
                    JsonNode.Kind.OBJECT,
                    object -> Document.integer(object.members().size()),
                    out);
        }
    }

    private static void memberNames(Args args, Keyspace keys, RespWriter out) throws RespException {
        Document document = Document.of(args, keys);
        JsonPath path = document.path(args, 2);
        if (isMissingLegacyPath(document, path)) {
            out.nil();
        } else {
            document.requireKind(path, JsonNode.Kind.OBJECT);
            document.read(path, JsonNode.Kind.OBJECT, MemberCommands::names, out);
        }
    }

    private static boolean isMissingLegacyPath(Document document, JsonPath path)
            throws RespException {
        return path.isLegacy() && document.exists() && document.select(path).isEmpty();
    }

    private static Document.Reply names(JsonNode object) {
        return out -> {
            out.array(object.members().size());
            object.members().keySet().forEach(out::bulk);
        };
    }
}
