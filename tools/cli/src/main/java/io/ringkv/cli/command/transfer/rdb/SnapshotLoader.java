package io.ringkv.cli.command.transfer.rdb;

import io.ringkv.cli.command.transfer.content.Definitions;
import io.ringkv.cli.command.transfer.content.LeftOut;
import io.ringkv.cli.command.transfer.content.PartRequests;
import io.ringkv.client.RingKvClient;
import io.ringkv.hashing.Slots;
import io.ringkv.model.index.IndexDefinition;
import io.ringkv.model.index.Indexes;
import io.ringkv.model.record.Row;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.record.ValueType;
import io.ringkv.redis.rdb.RdbException;
import io.ringkv.redis.rdb.RdbReader;
import io.ringkv.redis.rdb.ValueSink;
import io.ringkv.search.schema.IndexEncoding;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.LongUnaryOperator;

/** Writes the content of an RDB snapshot to the cluster, each key into its own database. */
public final class SnapshotLoader implements RdbReader.Handler {
    private static final int SIGNATURE_BYTES = 10;

    /** The memory in which keys wait for others of their slot. It holds about 30 short strings for each slot. */
    public static final long BUFFER_BYTES =
            Math.min(96 << 20, Runtime.getRuntime().maxMemory() / 8);

    /** Null if the snapshot is only checked. */
    private final @Nullable SnapshotWriter writer;

    private final Limits limits;
    private final LeftOut leftOut;
    private final LongConsumer progress;
    private final List<IndexDefinition> indexes = new ArrayList<>();
    private SnapshotKey key = new SnapshotKey(0, new byte[0], Row.NEVER);
    private @Nullable PartsOfValue value;
    private long keys;
    private long expired;
    private long streamDatabase;
    private LongUnaryOperator deadlines = LongUnaryOperator.identity();
    private LongUnaryOperator fieldDeadlines = LongUnaryOperator.identity();

    /** @param progress is told the number of keys so far */
    public SnapshotLoader(
            @Nullable RingKvClient client,
            Duration timeout,
            long bufferBytes,
            Limits limits,
            LeftOut leftOut,
            LongConsumer progress) {

        this.limits = limits;
        this.leftOut = leftOut;
        this.progress = progress;
        writer = client == null
                ? null
                : new SnapshotWriter(client, timeout, bufferBytes, leftOut, this::countKey);
    }

    /** Whether a file is, or starts with, an RDB snapshot. The stream must support marks. */
    public static boolean startsWithSnapshot(InputStream in) throws IOException {
        in.mark(SIGNATURE_BYTES);
        String start = new String(in.readNBytes(SIGNATURE_BYTES), StandardCharsets.ISO_8859_1);
        in.reset();
        return RdbReader.isRdb(start);
    }

    /** Makes each key and each hash field that expires do so at the result of its function instead. */
    public void changeDeadlines(LongUnaryOperator ofKeys, LongUnaryOperator ofFields) {
        deadlines = ofKeys;
        fieldDeadlines = ofFields;
    }

    /** Reads the snapshot to its end and no further, and waits until all of it is written. */
    public void load(InputStream in) throws IOException {
        RdbReader reader = new RdbReader(in, limits, this);
        try {
            reader.read();
        } catch (RdbException e) {
            throw new CommandException(
                    ExitCode.REJECTED,
                    "byte " + reader.position()
                            + (key.bytes().length == 0 ? "" : ", in or after the key " + key) + ": "
                            + e.getMessage());
        }
        if (writer != null) {
            writer.finish();
            // Indexing would slow down the writes.
            indexes.forEach(writer::writeIndex);
        }
        streamDatabase = reader.streamDatabase();
    }

    /** Returns the database in which a replication stream continues after the snapshot. */
    public long streamDatabase() {
        return streamDatabase;
    }

    public long keys() {
        return keys;
    }

    public long expired() {
        return expired;
    }

    @Override
    public ValueSink beginKey(long database, byte[] bytes, long storedExpiryMs) {
        long expiryMs =
                storedExpiryMs == Row.NEVER ? Row.NEVER : deadlines.applyAsLong(storedExpiryMs);
        key = new SnapshotKey(database, bytes, expiryMs);
        value = null;
        String problem = database < Slots.DATABASES
                ? PartRequests.keyProblem(bytes)
                : "RingKV has the databases 0 to " + (Slots.DATABASES - 1);
        if (expiryMs != Row.NEVER && expiryMs <= System.currentTimeMillis()) {
            expired++;
        } else if (!problem.isEmpty()) {
            leftOut.addKey(key.toString(), problem);
        } else {
            value = new PartsOfValue(bytes, expiryMs, fieldDeadlines, part -> {
                if (writer != null) {
                    writer.writePart(key, part);
                }
            });
            return value;
        }
        return ValueSink.NONE;
    }

    @Override
    public void endKey(String unsupported) {
        try (PartsOfValue ended = value) {
            if (ended == null) {
                return;
            }
            String problem = unsupported.isEmpty() ? ended.problem() : unsupported;
            if (problem.isEmpty()) {
                write(ended);
            } else {
                leaveOut(ended, problem);
            }
        }
    }

    private void leaveOut(PartsOfValue ended, String problem) {
        if (writer != null && ended.hasPassedParts()) {
            writer.delete(key);
        }
        if (ended.type() == ValueType.BLOOM) {
            leftOut.noteFilter();
        }
        leftOut.addKey(key.toString(), problem);
    }

    private void write(PartsOfValue ended) {
        leftOut.addRounding(key.toString(), ended.rounding());
        byte[] string = ended.finish();
        if (writer == null) {
            countKey();
        } else if (string != null) {
            writer.writeString(key, string);
        }
        ended.omitted().forEach(detail -> leftOut.add("a part of " + key, detail));
    }

    private void countKey() {
        progress.accept(++keys);
    }

    @Override
    public void library(byte[] source) {
        if (writer != null) {
            writer.writeLibrary(source);
        }
    }

    @Override
    public void index(IndexDefinition index) {
        String problem = indexes.size() < Indexes.COUNT_MAX
                ? IndexEncoding.problem(index.arguments())
                : "RingKV holds " + Indexes.COUNT_MAX + " indexes";
        if (problem.isEmpty()) {
            indexes.add(index);
        } else {
            leftOut.add(Definitions.describe(index.name()), problem);
        }
    }

    @Override
    public void omitted(String what) {
        leftOut.add(what, "RingKV cannot store that");
    }
}
