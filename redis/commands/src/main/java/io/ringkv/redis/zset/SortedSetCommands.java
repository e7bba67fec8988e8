package io.ringkv.redis.zset;

import static io.ringkv.redis.command.Declaration.read;
import static io.ringkv.redis.command.Declaration.write;
import static io.ringkv.redis.command.Flag.DENYOOM;
import static io.ringkv.redis.command.Flag.FAST;
import static io.ringkv.redis.command.KeySpec.Access.METADATA;
import static io.ringkv.redis.command.KeySpec.Access.READ;
import static io.ringkv.redis.command.KeySpec.Access.READ_WRITE;
import static io.ringkv.redis.command.KeySpec.Access.WRITE;

import io.ringkv.protocol.record.ValueType;
import io.ringkv.redis.collection.ScoredMember;
import io.ringkv.redis.collection.SortedSetValue;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.CommandGroup;
import io.ringkv.redis.command.Declaration;
import io.ringkv.redis.command.Handler;
import io.ringkv.redis.command.Keyspace;
import io.ringkv.redis.types.BlockingPop;
import io.ringkv.redis.types.CollectionScan;
import io.ringkv.redis.types.IndexRange;
import io.ringkv.redis.types.MultiPop;
import io.ringkv.redis.types.ObjectEncodings;
import io.ringkv.redis.types.Sample;
import io.ringkv.redis.wire.Doubles;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;

import java.util.ArrayList;
import java.util.List;

/** The commands on single members of sorted sets. */
public final class SortedSetCommands {
    public static final List<Command> ALL = CommandGroup.SORTED_SET.of(
            write(
                            "ZADD key [NX|XX] [GT|LT] [CH] [INCR] (score member)...",
                            -4,
                            SortedSetCommands::zadd)
                    .key(1, WRITE)
                    .flags(DENYOOM, FAST)
                    .summary("Adds members or changes their scores."),
            write("ZINCRBY key increment member", 4, SortedSetCommands::zadd)
                    .key(1, READ_WRITE)
                    .flags(DENYOOM, FAST)
                    .summary("Adds to the score of a member."),
            write(
                            "ZREM key member...",
                            -3,
                            (args, keys, out) -> out.integer(
                                    args.countFrom(2, keys.openSortedSet(args.bytes(1))::remove)))
                    .key(1, WRITE)
                    .flags(FAST)
                    .summary("Removes members and returns how many existed."),
            read(
                            "ZCARD key",
                            2,
                            (args, keys, out) -> out.integer(
                                    keys.openSortedSet(args.bytes(1)).size()))
                    .key(1, METADATA)
                    .flags(FAST)
                    .summary("Returns the number of members."),
            read(
                            "ZSCORE key member",
                            3,
                            (args, keys, out) -> out.decimalOrNil(
                                    keys.openSortedSet(args.bytes(1)).score(args.bytes(2))))
                    .key(1, READ)
                    .flags(FAST)
                    .summary("Returns the score of a member."),
            read("ZMSCORE key member...", -3, SortedSetCommands::zmscore)
                    .key(1, READ)
                    .flags(FAST)
                    .summary("Returns the scores of several members."),
            read(
                            "ZRANK key member [WITHSCORE]",
                            -3,
                            (args, keys, out) -> rank(args, keys, out, false))
                    .key(1, READ)
                    .flags(FAST)
                    .summary("Returns the index of a member, by ascending score."),
            read(
                            "ZREVRANK key member [WITHSCORE]",
                            -3,
                            (args, keys, out) -> rank(args, keys, out, true))
                    .key(1, READ)
                    .flags(FAST)
                    .summary("Returns the index of a member, by descending score."),
            write("ZPOPMIN key [count]", -2, (args, keys, out) -> pop(args, keys, out, false))
                    .key(1, READ_WRITE)
                    .flags(FAST)
                    .summary("Removes and returns the members with the lowest scores."),
            write("ZPOPMAX key [count]", -2, (args, keys, out) -> pop(args, keys, out, true))
                    .key(1, READ_WRITE)
                    .flags(FAST)
                    .summary("Removes and returns the members with the highest scores."),
            write("ZMPOP numkeys key... (MIN|MAX) [COUNT count]", -4, SortedSetCommands::zmpop)
                    .countedKeys(1, READ_WRITE)
                    .parsedBy(args -> MultiPop.parse(args, ValueType.ZSET))
                    .summary("Removes and returns members of the first sorted set that has any."),
            blockingPop("BZPOPMIN", false)
                    .event("zpopmin")
                    .summary(
                            "Removes and returns the lowest member of the first sorted set that has one, or waits."),
            blockingPop("BZPOPMAX", true)
                    .event("zpopmax")
                    .summary(
                            "Removes and returns the highest member of the first sorted set that has one, or waits."),
            write(
                            "BZMPOP timeout numkeys key... (MIN|MAX) [COUNT count]",
                            -5,
                            SortedSetCommands::zmpop)
                    .countedKeys(2, READ_WRITE)
                    .parsedBy(args -> MultiPop.parse(args, ValueType.ZSET))
                    .blocking(new BlockingPop(ValueType.ZSET, BlockingPop.Form.MULTIPLE))
                    .summary("Is like ZMPOP, but waits for members."),
            read("ZRANDMEMBER key [count [WITHSCORES]]", -2, SortedSetCommands::zrandmember)
                    .key(1, READ)
                    .summary("Returns random members; with a negative count they may repeat."),
            read(
                            "ZSCAN key cursor [MATCH pattern] [COUNT count] [NOSCORES]",
                            -3,
                            SortedSetCommands::zscan)
                    .key(1, READ)
                    .summary("Iterates over the members and scores."));

    private SortedSetCommands() {}

    private static void zadd(Args args, Keyspace keys, RespWriter out) throws RespException {
        ScoreUpdate update = new ScoreUpdate(args.name().equals("zincrby"));
        int first = 2;
        while (first < args.count() && update.parseOption(args, first)) {
            first++;
        }
        int words = args.count() - first;
        if (words == 0 || words % 2 != 0) {
            throw RespException.syntax();
        }
        update.validate(words / 2);
        keys.event(update.increments() ? "zincr" : "zadd");
        List<ScoredMember> elements = new ArrayList<>(words / 2);
        for (int i = first; i < args.count(); i += 2) {
            elements.add(new ScoredMember(args.bytes(i + 1), args.decimal(i)));
        }
        update.apply(keys.openSortedSet(args.bytes(1)), elements, out);
    }

    private static void zmscore(Args args, Keyspace keys, RespWriter out) throws RespException {
        SortedSetValue set = keys.openSortedSet(args.bytes(1));
        out.array(args.count() - 2);
        args.from(2).forEach(member -> out.decimalOrNil(set.score(member)));
    }

    private static void rank(Args args, Keyspace keys, RespWriter out, boolean backwards)
            throws RespException {
        if (args.count() > 4) {
            throw RespException.wrongArity(args.name());
        }
        boolean withScore = args.count() == 4;
        if (withScore && !args.is(3, "withscore", 0)) {
            throw RespException.syntax();
        }
        SortedSetValue set = keys.openSortedSet(args.bytes(1));
        Double score = set.score(args.bytes(2));
        if (score == null) {
            if (withScore) {
                out.nilArray();
            } else {
                out.nil();
            }
            return;
        }
        long rank = set.rank(score, args.bytes(2));
        if (withScore) {
            out.array(2);
        }
        out.integer(backwards ? set.size() - 1 - rank : rank);
        if (withScore) {
            out.decimal(score);
        }
    }

    private static void pop(Args args, Keyspace keys, RespWriter out, boolean highest)
            throws RespException {
        if (args.count() > 3) {
            throw RespException.syntax();
        }
        long count = args.count() == 3 ? args.notNegative(2) : 1;
        SortedSetValue set = keys.openSortedSet(args.bytes(1));
        IndexRange range = new IndexRange(0, set.size()).limited(0, count, highest);
        if (args.count() == 3 || range.size() == 0) {
            ScoredReplies.writeRange(set, range, highest, true, out);
        } else {
            out.array(2);
            ScoredReplies.writeFlat(set.at(range.from()), out);
        }
        set.removeRange(range.from(), range.to());
    }

    private static Declaration blockingPop(String name, boolean highest) {
        Handler.Data function = (args, keys, out) -> {
            args.blockMillis();
            for (byte[] key : args.keys()) {
                SortedSetValue set = keys.openSortedSet(key);
                if (set.size() > 0) {
                    long rank = highest ? set.size() - 1 : 0;
                    out.array(3);
                    out.bulk(key);
                    ScoredReplies.writeFlat(set.at(rank), out);
                    set.removeRange(rank, rank + 1);
                    return;
                }
            }
            out.nilArray();
        };
        return write(name + " key... timeout", -3, function)
                .keysBeforeLast(READ_WRITE)
                .flags(FAST)
                .blocking(new BlockingPop(ValueType.ZSET, BlockingPop.Form.SINGLE));
    }

    private static void zmpop(Args args, Keyspace keys, RespWriter out) throws RespException {
        MultiPop pop = MultiPop.parse(args, ValueType.ZSET);
        keys.event(pop.fromStart() ? "zpopmin" : "zpopmax");
        for (byte[] key : args.keys()) {
            SortedSetValue set = keys.openSortedSet(key);
            if (set.size() > 0) {
                IndexRange range =
                        new IndexRange(0, set.size()).limited(0, pop.count(), !pop.fromStart());
                out.array(2);
                out.bulk(key);
                out.array(range.size());
                for (ScoredMember element : set.range(range.from(), range.to(), !pop.fromStart())) {
                    out.array(2);
                    ScoredReplies.writeFlat(element, out);
                }
                set.removeRange(range.from(), range.to());
                return;
            }
        }
        out.nilArray();
    }

    private static void zrandmember(Args args, Keyspace keys, RespWriter out) throws RespException {
        Sample sample = args.count() == 2 ? null : Sample.parse(args, "withscores");
        SortedSetValue set = keys.openSortedSet(args.bytes(1));
        if (sample == null) {
            out.bulkOrNil(
                    set.size() == 0
                            ? null
                            : set.at(keys.random().nextLong(set.size())).member());
        } else {
            sample.write(
                    set.size(),
                    keys,
                    out,
                    rank -> ScoredReplies.write(set.at(rank), sample.withValues(), out));
        }
    }

    private static void zscan(Args args, Keyspace keys, RespWriter out) throws RespException {
        CollectionScan scan = new CollectionScan(args, keys);
        SortedSetValue set = keys.openSortedSet(args.bytes(1));
        scan.parseOptions(args, set.size(), ObjectEncodings.isListpack(set));
        scan.write(
                set.scan(
                        scan.cursor(),
                        scan.count(),
                        each -> scan.add(each.member(), Doubles.text(each.score()))),
                out);
    }
}
