package io.ringkv.redis.bloom;

import static io.ringkv.redis.command.Declaration.read;
import static io.ringkv.redis.command.Declaration.write;
import static io.ringkv.redis.command.Flag.DENYOOM;
import static io.ringkv.redis.command.Flag.FAST;
import static io.ringkv.redis.command.KeySpec.Access.READ;
import static io.ringkv.redis.command.KeySpec.Access.READ_WRITE;
import static io.ringkv.redis.command.KeySpec.Access.WRITE;

import io.ringkv.protocol.record.ValueType;
import io.ringkv.redis.collection.BloomFilters;
import io.ringkv.redis.collection.bloom.BloomFilter;
import io.ringkv.redis.collection.bloom.BloomFilter.Layer;
import io.ringkv.redis.collection.bloom.FilterChunk;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.CommandGroup;
import io.ringkv.redis.command.Keyspace;
import io.ringkv.redis.tree.Head;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.ToLongFunction;

/** The commands on Bloom filters. */
public final class BloomCommands {
    public static final List<Command> ALL = CommandGroup.BLOOM.of(
            write(
                            "BF.RESERVE key error-rate capacity [EXPANSION expansion] [NONSCALING]",
                            -4,
                            BloomCommands::reserve)
                    .key(1, WRITE)
                    .flags(DENYOOM, FAST)
                    .summary("Creates a filter with a rate of false positives."),
            write(
                            "BF.ADD key item",
                            3,
                            (args, keys, out) -> add(args, 2, new FilterOptions(), keys, out))
                    .key(1, READ_WRITE)
                    .flags(DENYOOM)
                    .summary("Adds an item, and returns 0 if it may have been there."),
            write(
                            "BF.MADD key item...",
                            -3,
                            (args, keys, out) -> addAll(args, 2, new FilterOptions(), keys, out))
                    .key(1, READ_WRITE)
                    .flags(DENYOOM)
                    .event("bf.add")
                    .summary("Adds several items."),
            write(
                            "BF.INSERT key [CAPACITY capacity] [ERROR error-rate] [EXPANSION expansion] [NOCREATE] [NONSCALING] ITEMS item...",
                            -4,
                            BloomCommands::insert)
                    .key(1, READ_WRITE)
                    .flags(DENYOOM)
                    .event("bf.add")
                    .summary("Adds several items, with the options for a new filter."),
            read("BF.EXISTS key item", 3, BloomCommands::exists)
                    .key(1, READ)
                    .summary("Returns 0 if an item was certainly not added."),
            read("BF.MEXISTS key item...", -3, (args, keys, out) -> {
                        out.array(args.count() - 2);
                        exists(args, keys, out);
                    })
                    .key(1, READ)
                    .summary("Looks for several items."),
            read("BF.CARD key", 2, BloomCommands::count)
                    .key(1, READ)
                    .flags(FAST)
                    .summary("Returns the number of items that were added."),
            read("BF.INFO key [CAPACITY|SIZE|FILTERS|ITEMS|EXPANSION]", -2, BloomCommands::info)
                    .key(1, READ)
                    .flags(FAST)
                    .summary("Describes a filter."),
            read("BF.DEBUG key", 2, BloomCommands::debug)
                    .key(1, READ)
                    .summary("Describes each layer of a filter."),
            read("BF.SCANDUMP key iterator", 3, BloomCommands::dump)
                    .key(1, READ)
                    .summary("Returns a chunk of a filter, and the next iterator."),
            write("BF.LOADCHUNK key iterator data", 4, BloomCommands::load)
                    .key(1, WRITE)
                    .flags(DENYOOM)
                    .summary("Restores a chunk of BF.SCANDUMP."));

    private static final List<String> INFO_OPTIONS =
            List.of("capacity", "size", "filters", "items", "expansion");
    private static final List<String> INFO_NAMES = List.of(
            "Capacity", "Size", "Number of filters", "Number of items inserted", "Expansion rate");

    /** Looking at a block takes about as long as reading a kilobyte. */
    private static final int STEPS_PER_BLOCK = 4;

    private static final int BYTES_PER_STEP = 256;

    private BloomCommands() {}

    private static void reserve(Args args, Keyspace keys, RespWriter out) throws RespException {
        FilterOptions options = FilterOptions.ofReserve(args);
        Head head = keys.openBloomFilter(args.bytes(1));
        if (!head.isEmpty()) {
            throw new RespException("ERR item exists");
        }
        options.create(head);
        out.ok();
    }

    private static void insert(Args args, Keyspace keys, RespWriter out) throws RespException {
        FilterOptions options = new FilterOptions();
        addAll(args, options.parseInsert(args), options, keys, out);
    }

    private static void addAll(
            Args args, int first, FilterOptions options, Keyspace keys, RespWriter out)
            throws RespException {
        out.array(args.count() - first);
        add(args, first, options, keys, out);
    }

    private static void add(
            Args args, int first, FilterOptions options, Keyspace keys, RespWriter out)
            throws RespException {
        Head head = keys.openBloomFilter(args.bytes(1));
        BloomFilter filter = BloomFilters.open(head);
        if (filter == null) {
            filter = options.create(head);
        }
        for (byte[] item : args.from(first)) {
            spend(filter, item, keys);
            BloomFilter.Addition result = filter.add(item);
            if (result != BloomFilter.Addition.FULL) {
                out.bool(result == BloomFilter.Addition.ADDED);
            } else {
                String error = filter.expansion() == BloomFilter.NONSCALING
                        ? "ERR non scaling filter is full"
                        : "ERR the filter has grown " + BloomFilter.LAYERS_MAX
                                + " times and is full; use a larger capacity or EXPANSION";
                if (args.name().equals("bf.add")) {
                    throw new RespException(error);
                }
                keys.reserve(error.length());
                out.error(error);
            }
        }
    }

    private static void spend(BloomFilter filter, byte[] item, Keyspace keys) {
        List<? extends Layer> layers = filter.layers();
        long blocks = (long) layers.size() + layers.get(layers.size() - 1).hashes();
        keys.spend(STEPS_PER_BLOCK * blocks + item.length / BYTES_PER_STEP);
    }

    private static void exists(Args args, Keyspace keys, RespWriter out) throws RespException {
        BloomFilter filter = find(args, keys);
        for (byte[] item : args.from(2)) {
            if (filter != null) {
                spend(filter, item, keys);
            }
            out.bool(filter != null && filter.contains(item));
        }
    }

    private static void count(Args args, Keyspace keys, RespWriter out) throws RespException {
        BloomFilter filter = find(args, keys);
        out.integer(filter == null ? 0 : sum(filter, Layer::items));
    }

    private static @Nullable BloomFilter find(Args args, Keyspace keys) throws RespException {
        return BloomFilters.open(keys.openBloomFilter(args.bytes(1)));
    }

    private static long sum(BloomFilter filter, ToLongFunction<Layer> amount) {
        return filter.layers().stream().mapToLong(amount).sum();
    }

    private static BloomFilter existing(Args args, Keyspace keys) throws RespException {
        BloomFilter filter = find(args, keys);
        if (filter == null) {
            throw FilterOptions.notFound();
        }
        return filter;
    }

    private static void info(Args args, Keyspace keys, RespWriter out) throws RespException {
        if (args.count() > 3) {
            throw RespException.wrongArity(args.name());
        }
        BloomFilter filter = existing(args, keys);
        boolean isAll = args.count() == 2;
        int first = isAll ? 0 : INFO_OPTIONS.indexOf(args.option(2));
        if (first < 0) {
            throw new RespException("ERR Invalid information value");
        }
        long[] values = {
            sum(filter, Layer::capacity),
            filter.bytes(),
            filter.layers().size(),
            sum(filter, Layer::items),
            filter.expansion()
        };
        int count = isAll ? values.length : 1;
        boolean hasNames = isAll || out.isResp3();
        if (hasNames) {
            out.map(count);
        } else {
            out.array(1);
        }
        for (int i = first; i < first + count; i++) {
            if (hasNames) {
                out.simple(INFO_NAMES.get(i));
            }
            boolean isNonscaling = i == values.length - 1 && values[i] == BloomFilter.NONSCALING;
            out.integerOrNil(isNonscaling ? null : values[i]);
        }
    }

    private static void debug(Args args, Keyspace keys, RespWriter out) throws RespException {
        BloomFilter filter = existing(args, keys);
        out.array(1 + filter.layers().size());
        out.bulk("size:" + sum(filter, Layer::items));
        filter.layers().forEach(layer -> out.bulk(layer.describe()));
    }

    private static void dump(Args args, Keyspace keys, RespWriter out) throws RespException {
        FilterChunk chunk = existing(args, keys).dump(args.notNegative(2));
        out.array(2);
        out.integer(chunk.cursor());
        out.bulk(chunk.bytes());
    }

    private static void load(Args args, Keyspace keys, RespWriter out) throws RespException {
        FilterChunk chunk = new FilterChunk(args.integer(2), args.bytes(3));
        keys.spend(chunk.bytes().length / BYTES_PER_STEP);
        if (chunk.isHeader()) {
            loadHeader(args.bytes(1), chunk.bytes(), keys);
        } else if (!existing(args, keys).loadBits(chunk)) {
            throw new RespException("ERR received bad data: the chunk does not fit this filter");
        }
        out.ok();
    }

    private static void loadHeader(byte[] key, byte[] header, Keyspace keys) throws RespException {
        // Fails for a key of another type.
        keys.openBloomFilter(key);
        if (!BloomFilters.isHeader(header)) {
            throw new RespException(
                    "ERR received bad data: this is not the first chunk of BF.SCANDUMP from RingKV, or from RedisBloom 2.2 or later");
        }
        BloomFilters.loadHeader(keys.replace(key, ValueType.BLOOM), header);
    }
}
