package io.ringkv.redis.command;

import io.ringkv.hashing.Slots;
import io.ringkv.model.keys.Glob;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.record.ValueType;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** The commands without keys, as they run inside a transaction or a script. */
final class KeylessCommands {
    private static final int COUNT_MIN = 100;

    /** Scripts often loop over all pages, so theirs are long. */
    private static final int SCRIPT_COUNT_MIN = 1_000;

    /** Lua's {@code unpack} takes fewer than 8,000 values. */
    private static final int COUNT_MAX = 4_000;

    private static final int SAMPLE_KEYS = 100;
    private static final int BYTES_PER_KEY = 48;
    private static final int PATTERN_BYTES_MAX = Limits.DEFAULT.channelBytesMax();
    private static final byte[] FIRST = {};

    private KeylessCommands() {}

    /** Whether the command can be part of an operation although it has no keys. */
    static boolean includes(Command command) {
        return switch (command.name()) {
            case "publish",
                    "spublish",
                    "keys",
                    "scan",
                    "dbsize",
                    "randomkey",
                    "select",
                    "flushdb",
                    "flushall" -> true;
            default -> false;
        };
    }

    /** Returns the function with which an operation runs any command. */
    static @Nullable Handler handlerOf(Command command, ScanCursors cursors, boolean inScript) {
        if (command.isData() || !includes(command)) {
            return command.handler();
        }
        return (Handler.Data) (args, keys, out) -> {
            switch (command.name()) {
                case "keys" -> keys(args, keys, out);
                case "scan" -> scan(KeyScan.parse(args), keys, out, cursors, inScript);
                case "dbsize" -> out.integer(keys.store().keyCount());
                case "randomkey" -> out.bulkOrNil(randomKey(keys));
                case "select" -> {
                    // The batch or script changes the database itself.
                    keys.inDatabase(args.database(1));
                    out.ok();
                }
                case "flushdb", "flushall" -> flush(args, keys, out);
                default -> out.integer(keys.publish(args.message()));
            }
        };
    }

    private static void keys(Args args, Keyspace keys, RespWriter out) throws RespException {
        Glob glob = glob(args.bytes(1));
        List<byte[]> found = new ArrayList<>();
        KeyFilter filter = new KeyFilter(glob.prefix(), args.bytes(1), null);
        keys.store().forEachPossibleKey(filter, glob.prefix(), key -> {
            if (matches(glob, key, keys)) {
                keys.reserve(key.length + BYTES_PER_KEY);
                found.add(key);
            }
            return true;
        });
        writeExisting(found, filter, keys, out);
    }

    private static void flush(Args args, Keyspace keys, RespWriter out) throws RespException {
        if (args.count() > 2
                || args.count() == 2 && !args.is(1, "async", 0) && !args.is(1, "sync", 0)) {
            throw RespException.syntax();
        }
        boolean allDatabases = args.name().equals("flushall");
        List<Keyspace> flushed = new ArrayList<>();
        for (int database = 0; database < Slots.DATABASES; database++) {
            if (database == keys.database() || allDatabases) {
                flushed.add(keys.inDatabase(database));
            }
        }
        if (!keys.store().tryFlush(allDatabases)) {
            deleteEachKey(flushed);
        }
        out.ok();
    }

    private static void deleteEachKey(List<Keyspace> flushed) throws RespException {
        for (Keyspace database : flushed) {
            for (byte[] key : list(KeyFilter.ALL, FIRST, Integer.MAX_VALUE, database)) {
                database.spend(1);
                if (database.exists(key)) {
                    database.store().delete(key, true);
                }
            }
        }
    }

    private static void scan(
            KeyScan scan, Keyspace keys, RespWriter out, ScanCursors cursors, boolean inScript)
            throws RespException {
        Glob glob = glob(Objects.requireNonNullElse(scan.pattern(), new byte[] {'*'}));
        int count = (int) Math.min(
                Math.max(scan.count(), inScript ? SCRIPT_COUNT_MIN : COUNT_MIN), COUNT_MAX);
        ValueType type = scan.type() == null ? null : ValueType.named(scan.type());
        // A client's page must be quick even if few keys match. Scripts usually read all pages.
        KeyFilter filter = new KeyFilter(glob.prefix(), inScript ? scan.pattern() : null, type);
        byte[] from = cursors.startOf(scan.cursor(), filter, keys.store(), inScript);
        List<byte[]> page =
                type == null && scan.type() != null ? List.of() : list(filter, from, count, keys);
        out.array(2);
        out.bulk(Long.toString(
                page.size() == count
                        ? cursors.after(page.get(count - 1), keys.store(), inScript)
                        : 0));
        writeExisting(
                page.stream().filter(key -> matches(glob, key, keys)).toList(), filter, keys, out);
    }

    private static byte @Nullable [] randomKey(Keyspace keys) throws RespException {
        List<byte[]> sample = list(KeyFilter.ALL, FIRST, SAMPLE_KEYS, keys);
        byte[] ofAll = sample.size() == SAMPLE_KEYS ? keys.store().randomStoredKey() : null;
        if (ofAll != null) {
            return ofAll;
        }
        while (!sample.isEmpty()) {
            byte[] key = sample.remove(keys.random().nextInt(sample.size()));
            if (keys.type(key) != null) {
                return key;
            }
        }
        // All of them have expired or were deleted.
        keys.store().forEachPossibleKey(KeyFilter.ALL, FIRST, key -> {
            keys.spend(1);
            if (keys.type(key) != null) {
                sample.add(key);
            }
            return sample.isEmpty();
        });
        return sample.isEmpty() ? null : sample.get(0);
    }

    private static List<byte[]> list(KeyFilter filter, byte[] from, int count, Keyspace keys)
            throws RespException {
        List<byte[]> found = new ArrayList<>();
        keys.store().forEachPossibleKey(filter, from, key -> {
            keys.spend(1);
            keys.reserve(key.length + BYTES_PER_KEY);
            found.add(key);
            return found.size() < count;
        });
        return found;
    }

    private static Glob glob(byte[] pattern) throws RespException {
        if (pattern.length > PATTERN_BYTES_MAX) {
            throw new RespException("ERR a pattern has at most " + PATTERN_BYTES_MAX + " bytes");
        }
        return new Glob(pattern);
    }

    private static boolean matches(Glob glob, byte[] key, Keyspace keys) {
        long before = glob.steps();
        boolean matches = glob.matches(key);
        keys.spend(1 + glob.steps() - before);
        return matches;
    }

    private static void writeExisting(
            List<byte[]> candidates, KeyFilter filter, Keyspace keys, RespWriter out) {
        List<byte[]> existing = new ArrayList<>();
        for (byte[] key : candidates) {
            keys.spend(1);
            if (keys.store().listedKeyExists(filter, key)) {
                existing.add(key);
            }
        }
        out.array(existing.size());
        existing.forEach(out::bulk);
    }
}
