package io.ringkv.redis.command;

import io.ringkv.protocol.keys.Glob;
import io.ringkv.protocol.record.ValueType;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/** {@code KEYS} and {@code SCAN} for scripts, in a database that is one slot. */
final class ScriptScans {
    /** Each call lists the keys again, so pages are long; but Lua's {@code unpack} takes fewer than 8,000. */
    private static final int COUNT_MIN = 1_000;

    private static final int COUNT_MAX = 4_000;
    private static final int BYTES_PER_KEY = 48;
    private static final int PATTERN_BYTES_MAX = 4_096;

    private ScriptScans() {}

    /** Returns null for any other command. */
    static Handler.@Nullable Data handlerOf(Command command) {
        return switch (command.name()) {
            case "keys" -> ScriptScans::keys;
            case "scan" -> ScriptScans::scan;
            default -> null;
        };
    }

    private static void keys(Args args, Keyspace keys, RespWriter out) throws RespException {
        List<byte[]> found = new ArrayList<>();
        forEachMatch(args.bytes(1), keys, key -> {
            keys.reserve(key.length + BYTES_PER_KEY);
            found.add(key);
        });
        writeExisting(found, null, keys, out);
    }

    /** Goes by a hash of the keys, so that a cursor fits a Lua number, and stays valid when its key is deleted. */
    private static void scan(Args args, Keyspace keys, RespWriter out) throws RespException {
        KeyScan scan = KeyScan.parse(args);
        long from = Long.parseUnsignedLong(scan.cursor());
        if (from >>> Integer.SIZE != 0) {
            throw new RespException(
                    "ERR invalid cursor; a script can only continue the SCAN of a script");
        }
        long count = Math.min(Math.max(scan.count(), COUNT_MIN), COUNT_MAX);
        // The last entry of a full map belongs to the next page.
        NavigableMap<Long, List<byte[]>> page = new TreeMap<>();
        forEachMatch(scan.pattern() == null ? new byte[] {'*'} : scan.pattern(), keys, key -> {
            CRC32C hash = new CRC32C();
            hash.update(key);
            if (hash.getValue() >= from
                    && (page.size() <= count || hash.getValue() <= page.lastKey())) {
                keys.reserve(key.length + BYTES_PER_KEY);
                page.computeIfAbsent(hash.getValue(), any -> new ArrayList<>(1)).add(key);
            }
            if (page.size() > count + 1) {
                page.pollLastEntry();
            }
        });
        out.array(2);
        out.bulk(Long.toString(page.size() > count ? page.pollLastEntry().getKey() : 0));
        writeExisting(
                page.values().stream().flatMap(List::stream).toList(), scan.type(), keys, out);
    }

    private static void forEachMatch(byte[] pattern, Keyspace keys, Consumer<byte[]> action)
            throws RespException {
        if (pattern.length > PATTERN_BYTES_MAX) {
            throw new RespException("ERR a pattern has at most " + PATTERN_BYTES_MAX + " bytes");
        }
        Glob glob = new Glob(pattern);
        keys.forEachPossibleKey(glob.prefix(), key -> {
            long before = glob.steps();
            boolean matches = glob.matches(key);
            keys.spend(1 + glob.steps() - before);
            if (matches) {
                action.accept(key);
            }
        });
    }

    private static void writeExisting(
            List<byte[]> candidates, @Nullable String typeName, Keyspace keys, RespWriter out) {
        List<byte[]> existing = new ArrayList<>();
        for (byte[] key : candidates) {
            keys.spend(1);
            ValueType type = keys.type(key);
            if (type != null && (typeName == null || type.typeName().equals(typeName))) {
                existing.add(key);
            }
        }
        out.array(existing.size());
        existing.forEach(out::bulk);
    }
}
