package io.ringkv.redis.types;

import static io.ringkv.redis.command.Declaration.read;
import static io.ringkv.redis.command.Declaration.write;
import static io.ringkv.redis.command.Flag.DENYOOM;
import static io.ringkv.redis.command.Flag.FAST;
import static io.ringkv.redis.command.KeySpec.Access.METADATA;
import static io.ringkv.redis.command.KeySpec.Access.READ;
import static io.ringkv.redis.command.KeySpec.Access.READ_WRITE;
import static io.ringkv.redis.command.KeySpec.Access.WRITE;

import io.ringkv.protocol.record.ValueType;
import io.ringkv.protocol.value.WholeNumber;
import io.ringkv.redis.collection.HashValue;
import io.ringkv.redis.collection.Iterables;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.CommandGroup;
import io.ringkv.redis.command.Declaration;
import io.ringkv.redis.command.Handler;
import io.ringkv.redis.command.Keyspace;
import io.ringkv.redis.tree.Entry;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/** The commands on sets. */
public final class SetCommands {
    public static final List<Command> ALL = CommandGroup.SET.of(
            write(
                            "SADD key member...",
                            -3,
                            (args, keys, out) -> out.integer(
                                    args.countFrom(2, keys.openSet(args.bytes(1))::add)))
                    .key(1, WRITE)
                    .flags(DENYOOM, FAST)
                    .summary("Adds members and returns how many are new."),
            write(
                            "SREM key member...",
                            -3,
                            (args, keys, out) -> out.integer(
                                    args.countFrom(2, keys.openSet(args.bytes(1))::remove)))
                    .key(1, WRITE)
                    .flags(FAST)
                    .summary("Removes members and returns how many existed."),
            read(
                            "SCARD key",
                            2,
                            (args, keys, out) ->
                                    out.integer(keys.openSet(args.bytes(1)).size()))
                    .key(1, METADATA)
                    .flags(FAST)
                    .summary("Returns the number of members."),
            read(
                            "SISMEMBER key member",
                            3,
                            (args, keys, out) -> out.integer(
                                    keys.openSet(args.bytes(1)).contains(args.bytes(2))))
                    .key(1, METADATA)
                    .flags(FAST)
                    .summary("Returns whether a set has a member."),
            read("SMISMEMBER key member...", -3, SetCommands::smismember)
                    .key(1, READ)
                    .flags(FAST)
                    .summary("Returns for each member whether the set has it."),
            read(
                            "SMEMBERS key",
                            2,
                            (args, keys, out) -> writeMembers(keys.openSet(args.bytes(1)), out))
                    .key(1, READ)
                    .summary("Returns all members."),
            write("SMOVE source destination member", 4, SetCommands::smove)
                    .key(1, READ_WRITE)
                    .key(2, WRITE)
                    .flags(FAST)
                    .event("")
                    .summary("Moves a member from one set to another."),
            write("SPOP key [count]", -2, SetCommands::spop)
                    .key(1, READ_WRITE)
                    .flags(FAST)
                    .summary("Removes and returns random members."),
            read("SRANDMEMBER key [count]", -2, SetCommands::srandmember)
                    .key(1, READ)
                    .summary("Returns random members; with a negative count they may repeat."),
            read("SSCAN key cursor [MATCH pattern] [COUNT count]", -3, SetCommands::sscan)
                    .key(1, READ)
                    .summary("Iterates over the members."),
            combine("SINTER", SetCommands::intersect).summary("Returns the intersection of sets."),
            read("SUNION key...", -2, SetCommands::sunion)
                    .keys(1, READ)
                    .summary("Returns the union of sets."),
            combine("SDIFF", SetCommands::subtract)
                    .summary("Returns the members that only the first set has."),
            store("SINTERSTORE", copy(SetCommands::intersect))
                    .summary("Stores the intersection of sets."),
            store("SUNIONSTORE", SetCommands::unite).summary("Stores the union of sets."),
            store("SDIFFSTORE", copy(SetCommands::subtract))
                    .summary("Stores the members that only the first set has."),
            read("SINTERCARD numkeys key... [LIMIT limit]", -3, SetCommands::sintercard)
                    .countedKeys(1, READ)
                    .parsedBy(SetCommands::parseLimit)
                    .summary("Returns the size of the intersection of sets."));

    private static final int INTSET_SIZE_MAX = 512;

    private static final int MEMBER_BYTES = 24;

    /** Returns distinct members. */
    private interface Selection {
        Iterable<Entry> of(List<HashValue> sets);
    }

    private SetCommands() {}

    private static void smismember(Args args, Keyspace keys, RespWriter out) throws RespException {
        HashValue set = keys.openSet(args.bytes(1));
        out.array(args.count() - 2);
        args.from(2).forEach(member -> out.integer(set.contains(member)));
    }

    /** Whether Redis would store the set as a sorted array of integers. */
    static boolean isIntset(HashValue set) {
        return isIntset(set.fields(), set.size());
    }

    private static boolean isIntset(Iterable<byte[]> members, long size) {
        boolean isIntset = size <= INTSET_SIZE_MAX;
        for (Iterator<byte[]> all = members.iterator(); isIntset && all.hasNext(); ) {
            isIntset = WholeNumber.isNumber(all.next());
        }
        return isIntset;
    }

    static Iterable<byte[]> members(HashValue set) {
        return inRedisOrder(set.fields(), set.size());
    }

    /** Redis returns a small set of integers in their order, and programs have come to rely on that. */
    private static Iterable<byte[]> inRedisOrder(Iterable<byte[]> members, long size) {
        if (!isIntset(members, size)) {
            return members;
        }
        List<byte[]> sorted = new ArrayList<>();
        members.forEach(sorted::add);
        sorted.sort(Comparator.comparingLong(WholeNumber::parse));
        return sorted;
    }

    private static void writeMembers(HashValue set, RespWriter out) {
        out.set(set.size());
        members(set).forEach(out::bulk);
    }

    private static void smove(Args args, Keyspace keys, RespWriter out) throws RespException {
        if (!keys.exists(args.bytes(1))) {
            out.integer(0);
            return;
        }
        HashValue source = keys.openSet(args.bytes(1));
        HashValue destination = keys.openSet(args.bytes(2));
        boolean isMember = source.contains(args.bytes(3));
        if (isMember && !Arrays.equals(args.bytes(1), args.bytes(2))) {
            source.remove(args.bytes(3));
            keys.addEvent(ValueType.SET, "srem", args.bytes(1));
            if (destination.add(args.bytes(3))) {
                keys.addEvent(ValueType.SET, "sadd", args.bytes(2));
            }
        }
        out.integer(isMember);
    }

    private static byte @Nullable [] randomMember(HashValue set, Keyspace keys) {
        return set.size() == 0
                ? null
                : set.at(keys.random().nextLong(set.size())).key();
    }

    private static void spop(Args args, Keyspace keys, RespWriter out) throws RespException {
        if (args.count() > 3) {
            throw RespException.syntax();
        }
        long count = args.count() == 3 ? args.notNegative(2) : 1;
        HashValue set = keys.openSet(args.bytes(1));
        if (args.count() == 3 && count >= set.size()) {
            writeMembers(set, out);
            keys.addEvent(ValueType.SET, set.size() > 0 ? "spop" : "", args.bytes(1));
            keys.replace(args.bytes(1), ValueType.SET);
            return;
        }
        if (args.count() == 3) {
            out.set(count);
        } else if (set.size() == 0) {
            out.nil();
            return;
        }
        for (long rank : Sample.distinctRanks(count, set.size(), keys).descendingSet()) {
            byte[] member = set.at(rank).key();
            set.remove(member);
            out.bulk(member);
        }
    }

    private static void srandmember(Args args, Keyspace keys, RespWriter out) throws RespException {
        if (args.count() > 3) {
            throw RespException.syntax();
        }
        Sample sample = args.count() == 2 ? null : new Sample(args.negatable(2), false);
        HashValue set = keys.openSet(args.bytes(1));
        if (sample == null) {
            out.bulkOrNil(randomMember(set, keys));
        } else {
            sample.write(set.size(), keys, out, rank -> out.bulk(set.at(rank).key()));
        }
    }

    private static void sscan(Args args, Keyspace keys, RespWriter out) throws RespException {
        CollectionScan scan = new CollectionScan(args, keys);
        HashValue set = keys.openSet(args.bytes(1));
        scan.parseOptions(args, set.size(), ObjectEncodings.isListpack(set));
        if (set.isSmall()) {
            members(set).forEach(member -> scan.add(member, null));
            scan.write(0, out);
        } else {
            scan.write(
                    set.scan(scan.cursor(), scan.count(), entry -> scan.add(entry.key(), null)),
                    out);
        }
    }

    private static Declaration combine(String name, Selection selection) {
        Handler.Data function = (args, keys, out) -> {
            List<byte[]> members = new ArrayList<>();
            for (Entry entry : selection.of(open(args.keys(), keys))) {
                keys.reserve(MEMBER_BYTES + (long) entry.key().length);
                members.add(entry.key());
            }
            out.set(members.size());
            inRedisOrder(members, members.size()).forEach(out::bulk);
        };
        return read(name + " key...", -2, function).keys(1, READ);
    }

    private static Declaration store(String name, BiConsumer<List<HashValue>, HashValue> fill) {
        Handler.Data function = (args, keys, out) -> {
            List<HashValue> sets = open(args.from(2), keys);
            HashValue result = new HashValue(keys.replace(args.bytes(1), ValueType.SET));
            fill.accept(sets, result);
            out.integer(result.size());
        };
        return write(name + " destination key...", -3, function)
                .key(1, WRITE)
                .keysFrom(2, READ)
                .flags(DENYOOM);
    }

    private static BiConsumer<List<HashValue>, HashValue> copy(Selection selection) {
        return (sets, result) -> result.addAllNew(selection.of(sets));
    }

    private static void sunion(Args args, Keyspace keys, RespWriter out) throws RespException {
        HashValue result = new HashValue(keys.temporary());
        unite(open(args.keys(), keys), result);
        writeMembers(result, out);
    }

    private static List<HashValue> open(List<byte[]> names, Keyspace keys) throws RespException {
        List<HashValue> sets = new ArrayList<>(names.size());
        for (byte[] name : names) {
            sets.add(keys.openSet(name));
        }
        return sets;
    }

    private static Iterable<Entry> intersect(List<HashValue> sets) {
        sets.sort(Comparator.comparingLong(HashValue::size));
        return ofFirst(sets, true);
    }

    private static void unite(List<HashValue> sets, HashValue result) {
        // Only a small result keeps the order of its sources.
        HashValue largest = Collections.max(sets, Comparator.comparingLong(HashValue::size));
        result.addAllNew(
                sets.remove(largest.isSmall() ? 0 : sets.indexOf(largest)).entries());
        for (HashValue set : sets) {
            set.fields().forEach(member -> result.put(member, Entry.empty()));
        }
    }

    private static Iterable<Entry> subtract(List<HashValue> sets) {
        return ofFirst(sets, false);
    }

    /** Returns the members of the first set that are in all other sets, or in none of them. They can be read only once. */
    private static Iterable<Entry> ofFirst(List<HashValue> sets, boolean areInOthers) {
        HashValue first = sets.get(0);
        List<Predicate<byte[]>> others = new ArrayList<>(sets.size());
        sets.subList(1, sets.size()).forEach(set -> others.add(set.containsMembersOf(first)));
        return Iterables.filter(first.entries(), entry -> {
            for (int i = 0; i < others.size(); i++) {
                if (others.get(i).test(entry.key()) != areInOthers) {
                    return false;
                }
            }
            return true;
        });
    }

    /** Returns 0 for no limit. */
    private static long parseLimit(Args args) throws RespException {
        long keyCount = args.integer(1, 1, Long.MAX_VALUE, "numkeys should be greater than 0");
        if (keyCount > args.count() - 2) {
            throw new RespException("ERR Number of keys can't be greater than number of args");
        }
        long limit = 0;
        for (int i = 2 + (int) keyCount; i < args.count(); i += 2) {
            if (!args.is(i, "limit", 1)) {
                throw RespException.syntax();
            }
            limit = args.integer(i + 1, 0, Long.MAX_VALUE, "LIMIT can't be negative");
        }
        return limit;
    }

    private static void sintercard(Args args, Keyspace keys, RespWriter out) throws RespException {
        long limit = parseLimit(args);
        long count = 0;
        for (Iterator<Entry> all = intersect(open(args.keys(), keys)).iterator();
                (limit == 0 || count < limit) && all.hasNext();
                all.next()) {
            count++;
        }
        out.integer(count);
    }
}
