package io.ringkv.process;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The files of one node's data directory, and the damage that may be done to them. */
public final class StoreFiles {
    /** How files end that have what was written last, in each kind of store. */
    public static final List<String> LOG = List.of(".log", ".seg");

    /** How files end that have what was written before. */
    public static final List<String> TABLE = List.of(".sst", ".seg");

    private static final int ONE_BIT = 0x10;
    private static final int FIRST_WRITES = 1_000;

    private final Path data;

    public StoreFiles(RealCluster cluster, RealServer node) {
        data = cluster.dir().resolve(node.name());
    }

    /** What belongs to the node. */
    public Path data() {
        return data;
    }

    /** What is in it: the directory itself may be where a disk is mounted. */
    public List<Path> content() throws IOException {
        try (Stream<Path> files = Files.list(data)) {
            return files.toList();
        }
    }

    /** Which disk the node is to say that it has. */
    String dataId() throws IOException {
        return Files.readAllLines(data.resolve("identity.properties")).stream()
                .filter(line -> line.startsWith("data-id="))
                .map(line -> line.substring("data-id=".length()))
                .findFirst()
                .orElseThrow();
    }

    public Path store() {
        return data.resolve("store");
    }

    public Path largest(List<String> endings) throws IOException {
        try (Stream<Path> files = Files.list(store())) {
            return files.filter(file -> endings.stream().anyMatch(file.toString()::endsWith))
                    .max(Comparator.comparingLong(file -> file.toFile().length()))
                    .orElseThrow();
        }
    }

    /** In place, and nothing else is written: the node may have the file open. */
    public static void flipABitInTheMiddle(Path file) throws IOException {
        flipABit(file, Files.size(file) / 2);
    }

    /**
     * Damages the log so that the next start finds it out. Of the log store, that is the oldest segment, without the saved
     * index: a start reads only what that does not have, and takes damage at the very end for a torn write.
     */
    void flipABitInTheLog() throws IOException {
        Path largest = largest(LOG);
        if (largest.toString().endsWith(".log")) {
            flipABitInTheMiddle(largest);
            return;
        }
        Files.deleteIfExists(store().resolve("index"));
        try (Stream<Path> files = Files.list(store())) {
            Path oldest = files.filter(file -> file.toString().endsWith(".seg"))
                    .min(Comparator.naturalOrder())
                    .orElseThrow();
            flipABit(oldest, FIRST_WRITES);
        }
    }

    /** Damages a table of RocksDB. */
    void flipABitInATable() throws IOException {
        flipABitInTheMiddle(largest(TABLE));
    }

    private static void flipABit(Path file, long at) throws IOException {
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
            bytes.seek(at);
            int was = bytes.readUnsignedByte();
            bytes.seek(at);
            bytes.write(was ^ ONE_BIT);
        }
    }

    /** The stores that the node has put aside. */
    public List<Path> quarantined() throws IOException {
        Path quarantine = data.resolve("quarantine");
        if (!Files.exists(quarantine)) {
            return List.of();
        }
        try (Stream<Path> stores = Files.list(quarantine)) {
            return stores.toList();
        }
    }
}
