package io.ringkv.redis.rdb;

import static io.ringkv.redis.command.Declaration.read;
import static io.ringkv.redis.command.Declaration.write;

import io.ringkv.protocol.Limits;
import io.ringkv.protocol.record.ValueType;
import io.ringkv.redis.collection.StreamId;
import io.ringkv.redis.collection.StringLimits;
import io.ringkv.redis.collection.bloom.ClassicHeader;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.CommandGroup;
import io.ringkv.redis.command.Flag;
import io.ringkv.redis.command.KeySpec;
import io.ringkv.redis.command.Keyspace;
import io.ringkv.redis.json.Document;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;

/** {@code DUMP} and {@code RESTORE}. The body of their {@link Payload} is {@code encoding 1 | value}. */
public final class DumpCommands {
    public static final List<Command> ALL = CommandGroup.GENERIC.of(
            read("DUMP key", 2, DumpCommands::dump)
                    .key(1, KeySpec.Access.READ)
                    .summary("Returns a value in Redis' format, for RESTORE."),
            write(
                            "RESTORE key milliseconds payload [REPLACE] [ABSTTL] [IDLETIME seconds] [FREQ frequency]",
                            -4,
                            DumpCommands::restore)
                    .key(1, KeySpec.Access.WRITE)
                    .flags(Flag.DENYOOM, Flag.DANGEROUS)
                    .event("")
                    .summary("Creates a key from the payload of DUMP."));

    /** The approximate memory that a group, a consumer or a pending entry takes while it is converted. */
    static final int OBJECT_BYTES = 128;

    private static final int BYTES_PER_STEP = 16;

    /** The buffer, the payload and the reply each hold the value, and a growing buffer is up to half empty. */
    private static final int COPIES = 4;

    private static final String BAD_FORMAT = "ERR Bad data format";

    /** Finds whether a value is empty. No server stores an empty collection, except a stream. */
    private static final class Inspection implements ValueSink {
        private boolean isEmpty = true;
        private boolean isDocument;
        private byte[] document = {};

        @Override
        public void begin(ValueType type) {
            isDocument = type == ValueType.JSON;
        }

        @Override
        public void element(byte[] element) {
            isEmpty = false;
            document = isDocument ? element : document;
        }

        @Override
        public void longString(int length) {
            isEmpty = false;
        }

        @Override
        public void field(byte[] name, byte[] value, long deadlineMs) {
            isEmpty = false;
        }

        @Override
        public void scored(byte[] member, double score) {
            isEmpty = false;
        }

        @Override
        public void counters(StreamId lastId, StreamId maxDeletedId, long entriesAdded) {
            isEmpty = false;
        }

        @Override
        public void filterHeader(ClassicHeader header) {
            isEmpty = false;
        }
    }

    private DumpCommands() {}

    private static void dump(Args args, Keyspace keys, RespWriter out) throws RespException {
        ValueType type = keys.type(args.bytes(1));
        if (type == null) {
            out.nil();
            return;
        }
        ByteArrayOutputStream buffer = new ByteArrayOutputStream() {
            @Override
            public synchronized void write(byte[] bytes, int from, int length) {
                keys.spend(1 + length / BYTES_PER_STEP);
                keys.reserve((long) COPIES * length);
                super.write(bytes, from, length);
            }
        };
        ValueWriter value = new ValueWriter(
                buffer,
                RdbTarget.DEFAULT,
                type == ValueType.HASH && keys.openHash(args.bytes(1)).hasDeadlines());
        KeyspaceValues.read(keys, args.bytes(1), type, value);
        Limits limits = keys.stringLimits().protocol();
        if (buffer.size() > limits.commandBytesMax() - 2L * limits.keyBytesMax()) {
            throw new RespException("ERR the dump would be longer than the "
                    + (limits.commandBytesMax() >> 20)
                    + " MiB that RESTORE accepts. Use kv export, or " + Limits.RAISE_HEAP);
        }
        out.bulk(Payload.of(value, buffer));
    }

    private static void restore(Args args, Keyspace keys, RespWriter out) throws RespException {
        boolean replaces = false;
        boolean isAbsolute = false;
        String statistic = "";
        for (int i = 4; i < args.count(); i++) {
            if (args.is(i, "replace", 0)) {
                replaces = true;
            } else if (args.is(i, "absttl", 0)) {
                isAbsolute = true;
            } else {
                statistic = checkStatistic(args, i++, statistic);
            }
        }
        byte[] key = args.bytes(1);
        if (!replaces && keys.exists(key)) {
            throw new RespException("BUSYKEY Target key name already exists.");
        }
        long expiryMs = expiryMs(args.integer(2), isAbsolute ? 0 : keys.nowMs());
        // The first pass finds every error, so that none interrupts the write.
        Inspection value = new Inspection();
        parse(args.bytes(3), keys, value);
        if (value.isEmpty) {
            throw new RespException(BAD_FORMAT);
        }
        if (expiryMs != Keyspace.NO_EXPIRY && expiryMs <= keys.nowMs()) {
            keys.delete(key);
        } else if (value.isDocument) {
            keys.setJson(
                    key,
                    keys.encodeJson(key, Document.normalize(value.document, keys), false),
                    expiryMs);
            keys.addGenericEvent("restore", key);
        } else {
            KeyspaceValues.Replacement replacement =
                    new KeyspaceValues.Replacement(keys, key, expiryMs);
            parse(args.bytes(3), keys, replacement);
            replacement.finish();
            keys.addGenericEvent("restore", key);
        }
        out.ok();
    }

    /** Eviction here uses neither {@code IDLETIME} nor {@code FREQ}. Returns the option, which excludes the other one. */
    private static String checkStatistic(Args args, int i, String earlier) throws RespException {
        boolean isIdleTime = args.is(i, "idletime", 1);
        if (!(isIdleTime || args.is(i, "freq", 1))
                || !(earlier.isEmpty() || args.is(i, earlier, 1))) {
            throw RespException.syntax();
        }
        long number = args.integer(i + 1);
        if (isIdleTime ? number < 0 : number >>> Byte.SIZE != 0) {
            throw new RespException(
                    isIdleTime
                            ? "ERR Invalid IDLETIME value, must be >= 0"
                            : "ERR Invalid FREQ value, must be >= 0 and <= 255");
        }
        return args.option(i);
    }

    private static long expiryMs(long ttlMs, long fromMs) throws RespException {
        if (ttlMs < 0) {
            throw new RespException("ERR Invalid TTL value, must be >= 0");
        }
        if (ttlMs > Long.MAX_VALUE - fromMs) {
            throw new RespException("ERR invalid expire time in 'restore' command");
        }
        return ttlMs == 0 ? Keyspace.NO_EXPIRY : fromMs + ttlMs;
    }

    private static void parse(byte[] payload, Keyspace keys, ValueSink sink) throws RespException {
        keys.spend(payload.length / BYTES_PER_STEP);
        if (!Payload.isIntact(payload)) {
            throw new RespException("ERR DUMP payload version or checksum are wrong");
        }
        RdbInput in = Payload.body(payload, length -> {
            keys.spend(1 + length / BYTES_PER_STEP);
            // Each string is counted once, and with its length after decompression.
            keys.reserve(sink instanceof KeyspaceValues.Replacement ? 0 : length);
        });

        try {
            Encoding encoding = Encoding.of(in.unsignedByte(), Payload.version(payload));
            StringLimits strings = keys.stringLimits();
            Limits limits = strings.protocol().withStringBytesMax(strings.lengthMax());
            String unsupported = ValueReader.read(in, encoding, limits, sink);
            if (!unsupported.isEmpty()) {
                throw new RespException(
                        "ERR RingKV cannot store this: " + unsupported + "; nothing was applied"
                                + (unsupported.startsWith(ValueReader.TOO_LONG)
                                        ? ". Raise --max-value-bytes"
                                        : ""));
            }
            RdbException.require(in.position() == Payload.bodyBytes(payload), "the payload");
        } catch (IOException e) {
            throw new RespException(BAD_FORMAT);
        }
    }
}
