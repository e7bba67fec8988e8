package io.ringkv.cli.command.transfer.aof;

import io.ringkv.cli.command.transfer.content.RespFile;
import io.ringkv.cli.command.transfer.rdb.SnapshotLoader;
import io.ringkv.cli.command.transfer.redis.live.LoggedCommands;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/** Reads one file of an append-only log: an RDB snapshot, commands, or the one followed by the other. */
final class AofReader {
    private final Path file;
    private boolean hasSnapshot;
    private boolean isTruncated;

    /** How many commands the first reading has found complete. A running Redis may have appended more since. */
    private long commandsMax = Long.MAX_VALUE;

    AofReader(Path file) {
        this.file = file;
    }

    /** A second reading stops before a transaction that the first one has found incomplete. */
    void read(SnapshotLoader snapshot, Consumer<List<byte[]>> commands) throws IOException {
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
            hasSnapshot = SnapshotLoader.startsWithSnapshot(in);
            if (hasSnapshot) {
                snapshot.load(in);
            }
            long complete = readCommands(new RespFile(in), commands);
            if (commandsMax != Long.MAX_VALUE && complete != commandsMax) {
                throw new IOException("it has changed during the load");
            }
            commandsMax = complete;
        }
    }

    /** Returns the number of commands, without those of an incomplete transaction. */
    private long readCommands(RespFile in, Consumer<List<byte[]>> commands) throws IOException {
        long read = 0;
        long complete = 0;
        try {
            for (byte[] command; read < commandsMax && (command = in.next()) != null; ) {
                List<byte[]> words = RespFile.words(command);
                commands.accept(words);
                String name = LoggedCommands.word(words, 0);
                boolean isInTransaction =
                        name.equals("MULTI") || read > complete && !name.equals("EXEC");
                read++;
                complete = isInTransaction ? complete : read;
            }
            isTruncated = read > complete;
        } catch (EOFException e) {
            isTruncated = true;
        } catch (IOException e) {
            throw new IOException("command " + (read + 1) + ": " + e.getMessage(), e);
        }
        return complete;
    }

    Path file() {
        return file;
    }

    boolean hasSnapshot() {
        return hasSnapshot;
    }

    /** Whether the file ends within a command or a transaction. */
    boolean isTruncated() {
        return isTruncated;
    }
}
