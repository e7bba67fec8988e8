package io.ringkv.cli.command.transfer.rdb;

import io.ringkv.cli.command.transfer.content.KeyWriter;
import io.ringkv.model.index.IndexDefinition;
import io.ringkv.model.keys.CollectionPart;
import io.ringkv.model.keys.ExpiringField;
import io.ringkv.model.record.Row;
import io.ringkv.model.value.Extent;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.keys.KeyText;
import io.ringkv.protocol.keys.ListedKey;
import io.ringkv.protocol.record.ValueType;
import io.ringkv.redis.collection.bloom.ClassicHeader;
import io.ringkv.redis.collection.bloom.FilterChunk;
import io.ringkv.redis.rdb.RdbTarget;
import io.ringkv.redis.rdb.RdbWriter;
import io.ringkv.redis.rdb.SavedIndexes;
import io.ringkv.redis.rdb.ValueWriter;
import io.ringkv.redis.wire.Doubles;
import io.ringkv.search.schema.IndexEncoding;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/** Writes strings and the parts of collections as an RDB file. */
public final class RdbExport implements KeyWriter {
    private final RdbWriter file;
    private final RdbTarget target;
    private final Consumer<String> onUnloadable;

    private final Spool spool = new Spool();
    private ValueWriter value;

    /** A hash is encoded in both ways, because only its last field may reveal that it has deadlines. */
    private final Spool spoolWithDeadlines = new Spool();

    private ValueWriter withDeadlines;
    private boolean hasDeadlines;
    private StreamExport stream = new StreamExport();
    private int database;

    /** Whether the remaining parts of the current key are skipped. */
    private boolean isLeftOut;

    private long keysLeftOut;

    /** @param onUnloadable takes the message for a key, library or index that the target could not load. Unless it throws, that is left out */
    public RdbExport(OutputStream out, RdbTarget target, Consumer<String> onUnloadable) {
        this(new RdbWriter(new BufferedOutputStream(out), target), target, onUnloadable);
    }

    private RdbExport(RdbWriter file, RdbTarget target, Consumer<String> onUnloadable) {
        this.file = file;
        this.target = target;
        this.onUnloadable = onUnloadable;

        value = new ValueWriter(spool, target, false);
        withDeadlines = new ValueWriter(spoolWithDeadlines, target, true);
    }

    /** For the constructor: fails the export at a key that the target could not load. */
    public static void fail(String message) {
        throw new CommandException(ExitCode.REJECTED, message);
    }

    /** Returns another export into the same file, for a collection whose parts arrive between those of other keys. */
    public RdbExport fork() {
        return new RdbExport(file, target, onUnloadable);
    }

    public void library(byte[] source) {
        String refusal = target.refusalOfLibrary(source);
        if (refusal.isEmpty()) {
            file.library(source);
        } else {
            onUnloadable.accept(refusal);
        }
    }

    /** They must precede the keys, which Redis indexes while it loads them. */
    public void indexes(List<IndexDefinition> indexes) {
        List<IndexDefinition> loadable = new ArrayList<>();
        for (IndexDefinition index : indexes) {
            if (target.hasSearch() && IndexEncoding.suitsRedis(index)) {
                loadable.add(index);
            } else {
                onUnloadable.accept(target.refusalOfIndex(index.name()));
            }
        }
        // A Redis without the search module refuses even an empty list.
        if (!loadable.isEmpty()) {
            file.moduleData(
                    SavedIndexes.TYPE_NAME, IndexEncoding.VERSION, IndexEncoding.values(loadable));
        }
    }

    /** Writes a few bytes. A collection cannot begin before its size is known, and a replica would time out meanwhile. */
    public void keepAlive() {
        try {
            file.keepAlive();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Sets the database of the keys that follow. */
    public void select(int number) {
        database = number;
    }

    @Override
    public void write(List<ListedKey> page) {
        for (ListedKey string : page) {
            value.element(Objects.requireNonNullElse(string.value(), new byte[0]));
            endKey(string.key(), string.expiryMs());
        }
    }

    @Override
    public void write(CollectionPart part) {
        String problem = isLeftOut ? "" : problem(part);
        if (!problem.isEmpty()) {
            leaveOut(part.key(), problem);
        }
        if (!isLeftOut) {
            encode(part);
        }
        if (!part.more() && part.type() == ValueType.STREAM) {
            stream.finish(value);
            stream = new StreamExport();
        }
        if (!part.more()) {
            endKey(part.key(), part.expiryMs());
        }
    }

    /** Returns what the target could not load; empty if there is nothing. */
    private String problem(CollectionPart part) {
        return part.commands().stream()
                .map(command -> target.problem(part.type(), command))
                .filter(problem -> !problem.isEmpty())
                .findFirst()
                .orElse("");
    }

    private void leaveOut(byte[] key, String problem) {
        onUnloadable.accept(target.refusal(KeyText.forMessage(database, key), problem));
        isLeftOut = true;
        keysLeftOut++;
    }

    public long keysLeftOut() {
        return keysLeftOut;
    }

    private void encode(CollectionPart part) {
        value.begin(part.type());
        List<List<byte[]>> commands = part.commands();
        if (part.type() == ValueType.STRING && part.isFirst()) {
            value.longString(Extent.ofCommand(commands.get(0)).end());
            commands = commands.subList(1, commands.size());
        }
        for (List<byte[]> command : commands) {
            switch (part.type()) {
                case STREAM -> stream.add(command, value);
                case STRING -> value.extent(Extent.ofCommand(command));
                case HASH -> fields(command);
                case JSON -> value.element(command.get(2));
                case BLOOM -> filterChunk(FilterChunk.ofCommand(command));
                case LIST, SET, ZSET -> elements(part.type(), command);
            }
        }
    }

    private void filterChunk(FilterChunk chunk) {
        if (chunk.isHeader()) {
            value.filterHeader(Objects.requireNonNull(ClassicHeader.decode(chunk.bytes())));
        } else {
            value.filterBits(chunk);
        }
    }

    private void fields(List<byte[]> command) {
        withDeadlines.begin(ValueType.HASH);
        ExpiringField expiring = ExpiringField.ofCommand(command);
        if (expiring != null) {
            hasDeadlines = true;
            withDeadlines.field(expiring.name(), expiring.value(), expiring.deadlineMs());
            return;
        }
        for (int i = 1; i < command.size(); i += 2) {
            value.field(command.get(i), command.get(i + 1), Row.NEVER);
            withDeadlines.field(command.get(i), command.get(i + 1), Row.NEVER);
        }
    }

    private void elements(ValueType type, List<byte[]> command) {
        for (int i = 1; i < command.size(); i++) {
            if (type == ValueType.ZSET) {
                value.scored(command.get(i + 1), Doubles.parse(command.get(i++)));
            } else {
                value.element(command.get(i));
            }
        }
    }

    private void endKey(byte[] key, long expiryMs) {
        try (spool;
                spoolWithDeadlines) {
            if (!isLeftOut) {
                file.key(
                        database,
                        key,
                        expiryMs,
                        hasDeadlines ? withDeadlines : value,
                        hasDeadlines ? spoolWithDeadlines : spool);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        value = new ValueWriter(spool, target, false);
        withDeadlines = new ValueWriter(spoolWithDeadlines, target, true);
        hasDeadlines = false;
        isLeftOut = false;
    }

    public void finish() {
        try {
            file.finish();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
