package io.ringkv.redis.zset;

import static io.ringkv.redis.command.Declaration.read;
import static io.ringkv.redis.command.Declaration.write;
import static io.ringkv.redis.command.Flag.DENYOOM;
import static io.ringkv.redis.command.Flag.FAST;
import static io.ringkv.redis.command.KeySpec.Access.READ;
import static io.ringkv.redis.command.KeySpec.Access.WRITE;

import io.ringkv.protocol.record.ValueType;
import io.ringkv.redis.collection.SortedSetBuilder;
import io.ringkv.redis.collection.SortedSetValue;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.CommandGroup;
import io.ringkv.redis.command.Declaration;
import io.ringkv.redis.command.Handler;
import io.ringkv.redis.command.Keyspace;
import io.ringkv.redis.types.IndexRange;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.Function;

/** The commands on ranges of sorted sets. */
public final class RangeCommands {
    public static final List<Command> ALL = CommandGroup.SORTED_SET.of(
            range(
                            "ZRANGE key start stop [BYSCORE|BYLEX] [REV] [LIMIT offset count] [WITHSCORES]",
                            null,
                            false)
                    .summary("Returns the members in a range of ranks, scores or names."),
            range("ZREVRANGE key start stop [WITHSCORES]", RangeBy.RANK, true)
                    .summary("Is the same as ZRANGE with REV."),
            range(
                            "ZRANGEBYSCORE key min max [WITHSCORES] [LIMIT offset count]",
                            RangeBy.SCORE,
                            false)
                    .summary("Is the same as ZRANGE with BYSCORE."),
            range(
                            "ZREVRANGEBYSCORE key max min [WITHSCORES] [LIMIT offset count]",
                            RangeBy.SCORE,
                            true)
                    .summary("Is the same as ZRANGE with BYSCORE and REV."),
            range("ZRANGEBYLEX key min max [LIMIT offset count]", RangeBy.LEX, false)
                    .summary("Is the same as ZRANGE with BYLEX."),
            range("ZREVRANGEBYLEX key max min [LIMIT offset count]", RangeBy.LEX, true)
                    .summary("Is the same as ZRANGE with BYLEX and REV."),
            write(
                            "ZRANGESTORE destination source min max [BYSCORE|BYLEX] [REV] [LIMIT offset count]",
                            -5,
                            RangeCommands::zrangestore)
                    .key(1, WRITE)
                    .key(2, READ)
                    .flags(DENYOOM)
                    .summary("Stores the members in a range."),
            count("ZCOUNT", RangeBy.SCORE).summary("Counts the members in a range of scores."),
            count("ZLEXCOUNT", RangeBy.LEX).summary("Counts the members in a range of names."),
            remove("ZREMRANGEBYRANK key start stop", RangeBy.RANK)
                    .summary("Removes the members in a range of ranks."),
            remove("ZREMRANGEBYSCORE key min max", RangeBy.SCORE)
                    .summary("Removes the members in a range of scores."),
            remove("ZREMRANGEBYLEX key min max", RangeBy.LEX)
                    .summary("Removes the members in a range of names."));

    private RangeCommands() {}

    /** @param by null if the options say how the range is given, and in which direction it is read */
    private static Declaration range(String syntax, @Nullable RangeBy by, boolean backwards) {
        Handler.Data function = (args, keys, out) -> {
            Query query = new Query(args, 1, by, backwards);
            SortedSetValue set = keys.openSortedSet(args.bytes(1));
            ScoredReplies.writeRange(
                    set, query.ranksIn(set), query.backwards, query.withScores, out);
        };
        return read(syntax, -4, function).key(1, READ);
    }

    private static void zrangestore(Args args, Keyspace keys, RespWriter out) throws RespException {
        Query query = new Query(args, 2, null, false);
        SortedSetValue source = keys.openSortedSet(args.bytes(2));
        IndexRange range = query.ranksIn(source);
        SortedSetBuilder destination =
                new SortedSetBuilder(keys.replace(args.bytes(1), ValueType.ZSET));
        source.range(range.from(), range.to(), false)
                .forEach(each -> destination.add(each.member(), each.score()));
        out.integer(destination.build().size());
    }

    private static Declaration count(String name, RangeBy by) {
        Handler.Data function = (args, keys, out) -> out.integer(
                by.parse(args, 2, 3).apply(keys.openSortedSet(args.bytes(1))).size());
        return read(name + " key min max", 4, function).key(1, READ).flags(FAST);
    }

    private static Declaration remove(String syntax, RangeBy by) {
        Handler.Data function = (args, keys, out) -> {
            Function<SortedSetValue, IndexRange> bounds = by.parse(args, 2, 3);
            SortedSetValue set = keys.openSortedSet(args.bytes(1));
            IndexRange range = bounds.apply(set);
            set.removeRange(range.from(), range.to());
            out.integer(range.size());
        };
        return write(syntax, 4, function).key(1, WRITE);
    }

    /** The arguments of {@code ZRANGE} and its relatives. */
    private static final class Query {
        private final RangeBy by;
        private final Function<SortedSetValue, IndexRange> bounds;
        private boolean backwards;
        private boolean withScores;
        private long offset;
        private long count = -1;

        Query(Args args, int keyIndex, @Nullable RangeBy fixed, boolean fixedBackwards)
                throws RespException {
            backwards = fixedBackwards;
            RangeBy chosen = fixed;
            for (int i = keyIndex + 3; i < args.count(); i++) {
                if (keyIndex == 1 && args.is(i, "withscores", 0)) {
                    withScores = true;
                } else if (args.is(i, "limit", 2)) {
                    offset = args.integer(++i);
                    count = args.integer(++i);
                } else if (fixed == null && !backwards && args.is(i, "rev", 0)) {
                    backwards = true;
                } else if (chosen == null && (args.is(i, "byscore", 0) || args.is(i, "bylex", 0))) {
                    chosen = args.is(i, "bylex", 0) ? RangeBy.LEX : RangeBy.SCORE;
                } else {
                    throw RespException.syntax();
                }
            }
            by = chosen == null ? RangeBy.RANK : chosen;
            if (by == RangeBy.RANK && count != -1) {
                throw new RespException(
                        "ERR syntax error, LIMIT is only supported in combination with either BYSCORE or BYLEX");
            }
            if (by == RangeBy.LEX && withScores) {
                throw new RespException(
                        "ERR syntax error, WITHSCORES not supported in combination with BYLEX");
            }
            int swap = backwards && by != RangeBy.RANK ? 1 : 0;
            bounds = by.parse(args, keyIndex + 1 + swap, keyIndex + 2 - swap);
        }

        IndexRange ranksIn(SortedSetValue set) {
            IndexRange range = bounds.apply(set);
            if (by == RangeBy.RANK) {
                return backwards ? range.mirrored(set.size()) : range;
            }
            return range.limited(offset, count, backwards);
        }
    }
}
