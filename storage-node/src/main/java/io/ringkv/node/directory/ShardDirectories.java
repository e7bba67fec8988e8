package io.ringkv.node.directory;

import io.ringkv.hashing.Shards;
import io.ringkv.node.port.StoreException;
import io.ringkv.node.store.StoreErrors;
import io.ringkv.runtime.process.AtomicFile;
import io.ringkv.runtime.process.DirectoryTrees;
import io.ringkv.runtime.process.OwnerOnlyFiles;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * The directories of a node's shards. The first shard has the node's data directory itself, and the others have
 * shards/1, shards/2 and so on in it. The file shards/count has their configured number. Only the holder of the first
 * shard's lock may change anything.
 */
public final class ShardDirectories {
    private final Path root;
    private final Path shards;
    private final Path countFile;
    private final Path retired;

    public ShardDirectories(Path root) {
        this.root = root;
        this.shards = root.resolve("shards");
        this.countFile = shards.resolve("count");
        this.retired = shards.resolve("retired");
    }

    public Path of(int shard) {
        return shard == 0 ? root : shards.resolve(Integer.toString(shard));
    }

    /** Returns the indexes of the shards that have a directory, in ascending order. */
    public List<Integer> existing() {
        return IntStream.range(0, Shards.MAX)
                .filter(shard -> Files.isDirectory(of(shard)))
                .boxed()
                .toList();
    }

    /** Returns the saved number of shards; empty if none was ever saved. */
    public OptionalInt count() {
        String text;
        try {
            text = Files.readString(countFile).strip();
        } catch (NoSuchFileException e) {
            return OptionalInt.empty();
        } catch (IOException e) {
            throw StoreErrors.of("read the number of shards", countFile, e);
        }
        if (!text.matches("[1-9][0-9]?") || Integer.parseInt(text) > Shards.MAX) {
            throw new StoreException(
                    StoreException.Kind.IO,
                    countFile + " is damaged; start the node with --shards to replace it",
                    null);
        }
        return OptionalInt.of(Integer.parseInt(text));
    }

    /** A node that has only ever had one shard gets no file. */
    public void saveCount(int count) {
        if (count > 1 || Files.exists(shards)) {
            create(shards);
            SmallFile.write(countFile, (count + "\n").getBytes(StandardCharsets.US_ASCII));
        }
    }

    /** Creates a shard's directory, so that it survives a power cut. */
    public void create(int shard) {
        create(of(shard));
    }

    private static void create(Path directory) {
        try {
            OwnerOnlyFiles.createDirectories(directory);
            AtomicFile.syncDirectory(directory.toAbsolutePath().getParent());
        } catch (IOException e) {
            throw StoreErrors.of("create the directory", directory, e);
        }
    }

    /** Deletes the directory of a closed shard. It is renamed first, so that a crash leaves all of the shard or none. */
    public void delete(int shard) {
        finishDeleting();
        try {
            Files.move(of(shard), retired, StandardCopyOption.ATOMIC_MOVE);
            AtomicFile.syncDirectory(shards);
        } catch (IOException e) {
            throw StoreErrors.of("delete the directory", of(shard), e);
        }
        finishDeleting();
    }

    /** Deletes what an interrupted {@link #delete} has left. */
    public void finishDeleting() {
        try {
            DirectoryTrees.delete(retired);
        } catch (IOException e) {
            throw StoreErrors.of("delete the directory", retired, e);
        }
    }
}
