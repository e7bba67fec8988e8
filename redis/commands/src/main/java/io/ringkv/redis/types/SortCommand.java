package io.ringkv.redis.types;

import static io.ringkv.redis.command.Declaration.read;
import static io.ringkv.redis.command.Declaration.write;
import static io.ringkv.redis.command.Flag.DANGEROUS;
import static io.ringkv.redis.command.Flag.DENYOOM;
import static io.ringkv.redis.command.KeySpec.Access.READ;
import static io.ringkv.redis.command.KeySpec.Access.WRITE;

import io.ringkv.hashing.Slots;
import io.ringkv.protocol.record.ValueType;
import io.ringkv.redis.collection.Iterables;
import io.ringkv.redis.collection.ListValue;
import io.ringkv.redis.collection.ScoredMember;
import io.ringkv.redis.collection.SortedSetValue;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.CommandGroup;
import io.ringkv.redis.command.Declaration;
import io.ringkv.redis.command.Keyspace;
import io.ringkv.redis.tree.Entry;
import io.ringkv.redis.wire.Doubles;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/** {@code SORT}. */
public final class SortCommand {
    private static final String OPTIONS =
            " key [BY pattern] [LIMIT offset count] [GET pattern]... [ASC|DESC] [ALPHA]";

    public static final List<Command> ALL = CommandGroup.GENERIC.of(
            sort(write("SORT" + OPTIONS + " [STORE destination]", -2, SortCommand::run))
                    .keyAfter("store", 2, WRITE)
                    .flags(DENYOOM)
                    .event("sortstore")
                    .summary("Returns or stores the sorted elements of a list, set or sorted set."),
            sort(read("SORT_RO" + OPTIONS, -2, SortCommand::run))
                    .summary("Returns the sorted elements of a list, set or sorted set."));

    private static final int BYTES_PER_ITEM = 80;
    private static final int STEPS_PER_LOOKUP = 10;

    /** @param weight what is compared in alphabetical order; null comes first */
    private record Item(byte[] element, byte @Nullable [] weight, double score) {}

    private final Keyspace keys;
    private final List<byte[]> projections = new ArrayList<>();
    private byte @Nullable [] by;
    private byte @Nullable [] destination;
    private boolean sorts = true;
    private boolean descending;
    private boolean alphabetical;
    private long offset;
    private long count = -1;

    private SortCommand(Args args, Keyspace keys) throws RespException {
        this.keys = keys;
        for (int i = 2; i < args.count(); i++) {
            if (args.is(i, "asc", 0) || args.is(i, "desc", 0)) {
                descending = args.is(i, "desc", 0);
            } else if (args.is(i, "alpha", 0)) {
                alphabetical = true;
            } else if (args.is(i, "limit", 2)) {
                offset = Math.max(0, args.integer(++i));
                count = args.integer(++i);
            } else if (args.writes() && args.is(i, "store", 1)) {
                destination = args.bytes(++i);
            } else if (args.is(i, "by", 1)) {
                by = args.bytes(++i);
                sorts &= latin1(by).contains("*");
            } else if (args.is(i, "get", 1)) {
                projections.add(args.bytes(++i));
            } else {
                throw RespException.syntax();
            }
        }
        if (projections.isEmpty()) {
            projections.add(new byte[] {'#'});
        }
    }

    private static Declaration sort(Declaration command) {
        return command.key(1, READ)
                .readsPatterns()
                .usesOtherSlots(SortCommand::hasPatternInOtherSlot)
                .categories("set", "sortedset", "list")
                .flags(DANGEROUS);
    }

    private static boolean hasPatternInOtherSlot(Args args, int database) {
        int slot = Slots.of(database, args.bytes(1));
        return args.from(2).stream()
                .anyMatch(word -> latin1(word).contains("*") && !Slots.has(slot, word));
    }

    private static void run(Args args, Keyspace keys, RespWriter out) throws RespException {
        SortCommand sort = new SortCommand(args, keys);
        List<Item> items = sort.items(args.bytes(1));
        ListValue stored = sort.destination == null
                ? null
                : new ListValue(keys.replace(sort.destination, ValueType.LIST));
        if (stored == null) {
            out.array((long) items.size() * sort.projections.size());
        }
        for (Item item : items) {
            for (byte[] pattern : sort.projections) {
                byte[] value = sort.lookup(pattern, item.element);
                if (stored == null) {
                    out.bulkOrNil(value);
                } else {
                    stored.push(false, value == null ? Entry.empty() : value);
                }
            }
        }
        if (stored != null) {
            out.integer(stored.size());
        }
    }

    private List<Item> items(byte[] key) throws RespException {
        List<Item> items = new ArrayList<>();
        for (byte[] element : elements(key)) {
            keys.reserve(BYTES_PER_ITEM + element.length);
            items.add(sorts ? weighted(element) : new Item(element, null, 0));
        }
        if (sorts) {
            Comparator<Item> ascending = alphabetical
                    ? Comparator.comparing(
                            Item::weight, Comparator.nullsFirst(Arrays::compareUnsigned))
                    : Comparator.comparingDouble(Item::score)
                            .thenComparing(Item::element, Arrays::compareUnsigned);
            keys.spend(items.size());
            items.sort(descending ? ascending.reversed() : ascending);
        }
        IndexRange range = new IndexRange(0, items.size()).limited(offset, count, false);
        return items.subList((int) range.from(), (int) range.to());
    }

    private Iterable<byte[]> elements(byte[] key) throws RespException {
        ValueType type = keys.type(key);
        if (type == ValueType.SET) {
            // A set has no order of its own, and a stored result must not depend on chance.
            if (!sorts && destination != null) {
                sorts = true;
                alphabetical = true;
                by = null;
            }
            return SetCommands.members(keys.openSet(key));
        }
        if (type == ValueType.ZSET) {
            SortedSetValue set = keys.openSortedSet(key);
            IndexRange range = rangeToRead(set.size());
            return Iterables.map(
                    set.range(range.from(), range.to(), !sorts && descending),
                    ScoredMember::member);
        }
        ListValue list = keys.openList(key);
        IndexRange range = rangeToRead(list.size());
        return list.range(range.from(), range.to(), !sorts && descending);
    }

    /** Without sorting, the limit applies at once. */
    private IndexRange rangeToRead(long size) {
        IndexRange range = new IndexRange(0, size);
        if (!sorts) {
            range = range.limited(offset, count, descending);
            offset = 0;
        }
        return range;
    }

    private Item weighted(byte[] element) throws RespException {
        byte[] weight = by == null ? element : lookup(by, element);
        if (alphabetical) {
            keys.reserve(by == null || weight == null ? 0 : weight.length);
            return new Item(element, weight, 0);
        }
        double score = weight == null || weight.length == 0 ? 0 : Doubles.parse(weight);
        if (Double.isNaN(score)) {
            throw new RespException("ERR One or more scores can't be converted into double");
        }
        return new Item(element, null, score + 0.0);
    }

    /** Substitutes the element for the first {@code *}, and reads that string, or the hash field after {@code ->}. */
    private byte @Nullable [] lookup(byte[] pattern, byte[] element) throws RespException {
        keys.spend(1 + pattern.length / BYTES_PER_ITEM);
        String text = latin1(pattern);
        int star = text.indexOf('*');
        if (star < 0) {
            return text.equals("#") ? element : null;
        }
        keys.spend(STEPS_PER_LOOKUP);
        int arrow = text.indexOf("->", star);
        int end = arrow < 0 || arrow + 2 == text.length() ? text.length() : arrow;
        byte[] key = (text.substring(0, star) + latin1(element) + text.substring(star + 1, end))
                .getBytes(StandardCharsets.ISO_8859_1);
        if (!keys.reaches(key)) {
            throw new RespException(
                    "CROSSSLOT a pattern of SORT names a key in another slot; give the keys a common {tag}");
        }
        if (end == text.length()) {
            return keys.getIfString(key);
        }
        return keys.type(key) == ValueType.HASH
                ? keys.peekHash(key).get(Arrays.copyOfRange(pattern, end + 2, pattern.length))
                : null;
    }

    private static String latin1(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }
}
