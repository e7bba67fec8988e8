package io.ringkv.integration.harness;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The files in one node's data directory, and ways to corrupt them. */
public final class StoreFiles {
    /** The suffixes of the files with the most recent writes, for each kind of store. */
    public static final List<String> LOG = List.of(".log", ".seg");

    /** The suffixes of the files with older writes. */
    public static final List<String> TABLE = List.of(".sst", ".seg");

    private static final int ONE_BIT = 0x10;
    private static final int EARLY_WRITE_OFFSET = 1_000;

    private final Path data;

    public StoreFiles(RealCluster cluster, RealServer node) {
        data = cluster.dir().resolve(node.name());
    }

    /** Returns the node's data directory. */
    public Path data() {
        return data;
    }

    /** Returns the directory's entries. The directory itself may be a mount point. */
    public List<Path> content() throws IOException {
        try (Stream<Path> files = Files.list(data)) {
            return files.toList();
        }
    }

    /** Returns the data id in the node's identity file. */
    public String dataId() throws IOException {
        return Files.readAllLines(data.resolve("identity.properties")).stream()
                .filter(line -> line.startsWith("data-id="))
                .map(line -> line.substring("data-id=".length()))
                .findFirst()
                .orElseThrow();
    }

    public Path store() {
        return data.resolve("store");
    }

    public Path largest(List<String> suffixes) throws IOException {
        try (Stream<Path> files = Files.list(store())) {
            return files.filter(file -> suffixes.stream().anyMatch(file.toString()::endsWith))
                    .max(Comparator.comparingLong(file -> file.toFile().length()))
                    .orElseThrow();
        }
    }

    /** Flips the bit in place and writes nothing else, because the node may have the file open. */
    public static void flipABitInTheMiddle(Path file) throws IOException {
        flipABit(file, Files.size(file) / 2);
    }

    /**
     * Corrupts the log so that the next start detects it. For the log store, this corrupts the oldest segment and
     * deletes the saved index: a start reads only what the index does not cover, and treats damage at the very end as a
     * torn write.
     */
    public void flipABitInTheLog() throws IOException {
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
            flipABit(oldest, EARLY_WRITE_OFFSET);
        }
    }

    /** Damages a value with this text, near the middle of the file. Other bytes may be padding or outdated, and never read. */
    public static void flipABitInAValue(Path file, String text) throws IOException {
        String content = Files.readString(file, StandardCharsets.ISO_8859_1);
        flipABit(file, content.lastIndexOf(text, content.length() / 2));
    }

    /** Damages a table of RocksDB. */
    public void flipABitInATable() throws IOException {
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

    /** Returns the stores that the node has quarantined. */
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
