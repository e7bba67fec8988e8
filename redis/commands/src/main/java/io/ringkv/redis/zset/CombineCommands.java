package io.ringkv.redis.zset;

import static io.ringkv.redis.command.Declaration.read;
import static io.ringkv.redis.command.Declaration.write;
import static io.ringkv.redis.command.Flag.DENYOOM;
import static io.ringkv.redis.command.KeySpec.Access.READ;
import static io.ringkv.redis.command.KeySpec.Access.WRITE;

import io.ringkv.protocol.record.ValueType;
import io.ringkv.redis.collection.HashValue;
import io.ringkv.redis.collection.Iterables;
import io.ringkv.redis.collection.ScoredMember;
import io.ringkv.redis.collection.SortedSetBuilder;
import io.ringkv.redis.collection.SortedSetValue;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.CommandGroup;
import io.ringkv.redis.command.Declaration;
import io.ringkv.redis.command.Handler;
import io.ringkv.redis.command.Keyspace;
import io.ringkv.redis.tree.Head;
import io.ringkv.redis.types.IndexRange;
import io.ringkv.redis.wire.Doubles;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.DoubleBinaryOperator;
import java.util.function.Function;

/** Unions, intersections and differences of sorted sets. The members of a plain set have the score 1. */
public final class CombineCommands {
    private static final String OPTIONS = " [WEIGHTS weight...] [AGGREGATE (SUM|MIN|MAX)]";

    public static final List<Command> ALL = CommandGroup.SORTED_SET.of(
            combine("ZUNION", OPTIONS, Kind.UNION).summary("Returns the union of sorted sets."),
            combine("ZINTER", OPTIONS, Kind.INTERSECTION)
                    .summary("Returns the intersection of sorted sets."),
            combine("ZDIFF", "", Kind.DIFFERENCE)
                    .summary("Returns the members that only the first sorted set has."),
            store("ZUNIONSTORE", OPTIONS, Kind.UNION).summary("Stores the union of sorted sets."),
            store("ZINTERSTORE", OPTIONS, Kind.INTERSECTION)
                    .summary("Stores the intersection of sorted sets."),
            store("ZDIFFSTORE", "", Kind.DIFFERENCE)
                    .summary("Stores the members that only the first sorted set has."),
            read("ZINTERCARD numkeys key... [LIMIT limit]", -3, CombineCommands::zintercard)
                    .countedKeys(1, READ)
                    .parsedBy(args -> keyCount(args, 1))
                    .summary("Returns the size of the intersection of sorted sets."));

    private enum Kind {
        UNION,
        INTERSECTION,
        DIFFERENCE,
        CARDINALITY
    }

    private record Input(
            long size,
            Iterable<ScoredMember> elements,
            Function<byte[], @Nullable Double> scores,
            double weight) {
        Input withWeight(double other) {
            return new Input(size, elements, scores, other);
        }
    }

    private final Kind kind;
    private final List<Input> inputs = new ArrayList<>();
    private DoubleBinaryOperator aggregate = CombineCommands::sum;
    private boolean withScores;
    private long limit;

    private CombineCommands(Args args, Keyspace keys, int countIndex, Kind kind)
            throws RespException {
        this.kind = kind;
        int end = countIndex + 1 + keyCount(args, countIndex);
        for (int i = countIndex + 1; i < end; i++) {
            inputs.add(open(args.bytes(i), keys));
        }
        boolean hasWeights = kind == Kind.UNION || kind == Kind.INTERSECTION;
        for (int i = end; i < args.count(); i++) {
            if (hasWeights && args.is(i, "weights", inputs.size())) {
                parseWeights(args, i + 1);
                i += inputs.size();
            } else if (hasWeights && args.is(i, "aggregate", 1)) {
                aggregate = parseAggregate(args.option(++i));
            } else if (countIndex == 1 && kind != Kind.CARDINALITY && args.is(i, "withscores", 0)) {
                withScores = true;
            } else if (kind == Kind.CARDINALITY && args.is(i, "limit", 1)) {
                limit = args.integer(++i, 0, Long.MAX_VALUE, "LIMIT can't be negative");
            } else {
                throw RespException.syntax();
            }
        }
        if (kind != Kind.DIFFERENCE) {
            inputs.sort(Comparator.comparingLong(Input::size));
        }
    }

    private static int keyCount(Args args, int index) throws RespException {
        long count = args.integer(index);
        if (count < 1) {
            throw new RespException(
                    "ERR at least 1 input key is needed for '" + args.name() + "' command");
        }
        if (count > args.count() - index - 1) {
            throw RespException.syntax();
        }
        return (int) count;
    }

    private static Input open(byte[] key, Keyspace keys) throws RespException {
        if (keys.type(key) == ValueType.SET) {
            HashValue set = keys.openSet(key);
            return new Input(
                    set.size(),
                    Iterables.map(set.entries(), entry -> new ScoredMember(entry.key(), 1)),
                    member -> set.contains(member) ? 1.0 : null,
                    1);
        }
        SortedSetValue set = keys.openSortedSet(key);
        return new Input(set.size(), set.range(0, set.size(), false), set::score, 1);
    }

    private void parseWeights(Args args, int first) throws RespException {
        for (int i = 0; i < inputs.size(); i++) {
            double weight = Doubles.parse(args.bytes(first + i));
            if (Double.isNaN(weight)) {
                throw new RespException("ERR weight value is not a float");
            }
            inputs.set(i, inputs.get(i).withWeight(weight));
        }
    }

    private static DoubleBinaryOperator parseAggregate(String name) throws RespException {
        return switch (name) {
            case "sum" -> CombineCommands::sum;
            case "min" -> (old, score) -> score < old ? score : old;
            case "max" -> (old, score) -> score > old ? score : old;
            default -> throw RespException.syntax();
        };
    }

    private static double sum(double old, double score) {
        return zeroIfNaN(old + score);
    }

    private static double zeroIfNaN(double score) {
        return Double.isNaN(score) ? 0 : score;
    }

    private static Declaration combine(String name, String options, Kind kind) {
        Handler.Data function = (args, keys, out) -> {
            CombineCommands command = new CombineCommands(args, keys, 1, kind);
            SortedSetValue result = command.fill(keys.temporary()).buildForRanges();
            ScoredReplies.writeRange(
                    result, new IndexRange(0, result.size()), false, command.withScores, out);
        };
        return read(name + " numkeys key..." + options + " [WITHSCORES]", -3, function)
                .countedKeys(1, READ)
                .parsedBy(args -> keyCount(args, 1));
    }

    private static Declaration store(String name, String options, Kind kind) {
        Handler.Data function =
                (args, keys, out) -> out.integer(new CombineCommands(args, keys, 2, kind)
                        .fill(keys.replace(args.bytes(1), ValueType.ZSET))
                        .build()
                        .size());
        return write(name + " destination numkeys key..." + options, -4, function)
                .key(1, WRITE)
                .countedKeys(2, READ)
                .flags(DENYOOM);
    }

    private static void zintercard(Args args, Keyspace keys, RespWriter out) throws RespException {
        CombineCommands command = new CombineCommands(args, keys, 1, Kind.CARDINALITY);
        long count = 0;
        for (ScoredMember element : command.inputs.get(0).elements) {
            if (command.scoreInAll(element) != null && ++count == command.limit) {
                break;
            }
        }
        out.integer(count);
    }

    private SortedSetBuilder fill(Head head) {
        SortedSetBuilder result = new SortedSetBuilder(head);
        if (kind == Kind.UNION) {
            inputs.forEach(input -> addAll(input, result));
            return result;
        }
        for (ScoredMember element : inputs.get(0).elements) {
            Double score =
                    kind == Kind.DIFFERENCE ? scoreInFirstOnly(element) : scoreInAll(element);
            if (score != null) {
                result.add(element.member(), score, aggregate);
            }
        }
        return result;
    }

    private void addAll(Input input, SortedSetBuilder result) {
        for (ScoredMember element : input.elements) {
            result.add(element.member(), zeroIfNaN(element.score() * input.weight), aggregate);
        }
    }

    private @Nullable Double scoreInAll(ScoredMember element) {
        double score = zeroIfNaN(element.score() * inputs.get(0).weight);
        for (Input input : inputs.subList(1, inputs.size())) {
            Double other = input.scores.apply(element.member());
            if (other == null) {
                return null;
            }
            score = aggregate.applyAsDouble(score, other * input.weight);
        }
        return score;
    }

    private @Nullable Double scoreInFirstOnly(ScoredMember element) {
        boolean isElsewhere = inputs.stream()
                .skip(1)
                .anyMatch(input -> input.scores.apply(element.member()) != null);
        return isElsewhere ? null : element.score();
    }
}
