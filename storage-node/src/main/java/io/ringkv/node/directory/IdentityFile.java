package io.ringkv.node.directory;

import io.ringkv.node.port.StoreException;
import io.ringkv.node.port.StoreException.Kind;
import io.ringkv.node.store.Checksums;
import io.ringkv.node.store.StoreErrors;
import io.ringkv.node.store.StoreKind;
import io.ringkv.protocol.Formats;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The file identity.properties: human-readable "name=value" lines. The last line is a checksum of the lines before it.
 * This is the first file in a new data directory.
 */
final class IdentityFile {

    private static final int FORMAT = 1;

    /** Versions that know only the first format would mistake a log store for a damaged store. */
    private static final int FORMAT_OF_LOG_STORES = 2;

    private static final String CHECKSUM = "checksum";

    private final Path file;

    /** Makes earlier releases refuse the directory, whose rows or users they would misread. */
    private int clusterFormat;

    IdentityFile(Path file) {
        this.file = file;
    }

    /**
     * Saves the identity. The file is synced when the call returns.
     *
     * @param store the storage engine
     */
    void save(Identity identity, StoreKind store) {
        int formatOfStore = store == StoreKind.LOG ? FORMAT_OF_LOG_STORES : FORMAT;
        int format = Math.max(clusterFormat, formatOfStore);
        SmallFile.write(file, encode(identity, format).getBytes(StandardCharsets.UTF_8));
    }

    int clusterFormat() {
        return clusterFormat;
    }

    /** Raises the format permanently, from the next save on. Returns whether it was lower. */
    boolean raiseFormat(int format) {
        boolean isRaised = format > clusterFormat;
        clusterFormat = isRaised ? format : clusterFormat;
        return isRaised;
    }

    /** Returns null if there is no file. */
    @Nullable
    Identity load() {
        try {
            return decode(Files.readString(file));
        } catch (NoSuchFileException e) {
            return null;
        } catch (IOException e) {
            throw StoreErrors.of("read the identity", file, e);
        }
    }

    private static String encode(Identity identity, int format) {
        StringBuilder lines = new StringBuilder();
        line(lines, "format", format);
        line(lines, "cluster-id", identity.clusterId() == null ? "" : identity.clusterId());
        line(lines, "node-id", identity.nodeId());
        line(lines, "data-id", identity.generation().dataId());
        line(lines, "doubtful", identity.generation().suspect());
        line(lines, "last-registered", identity.generation().lastRegistered());
        line(
                lines,
                "started-since",
                identity.generation().startedSince().stream()
                        .map(String::valueOf)
                        .collect(Collectors.joining(" ")));
        line(lines, "boot-id", identity.lastUse().uptime().bootId());
        line(lines, "mounting", identity.lastUse().uptime().mountId());
        line(lines, "clean-stop", identity.lastUse().cleanStop());
        line(lines, "every-write-synced", identity.lastUse().everyWriteSynced());
        line(lines, CHECKSUM, checksum(lines.toString()));
        return lines.toString();
    }

    private Identity decode(String text) {
        Map<String, String> values = parse(text);
        // Check the format first, because a newer format may keep its checksum elsewhere.
        refuseNewerFormat(value(values, "format"));
        int checksumOffset = text.lastIndexOf(CHECKSUM + "=");
        if (checksumOffset < 0
                || !checksum(text.substring(0, checksumOffset)).equals(values.get(CHECKSUM))) {
            throw new StoreException(
                    Kind.CORRUPT,
                    file
                            + " is damaged or was edited, so the owner of the data is unknown; put"
                            + " the file back as it was, or move the whole directory aside and let the"
                            + " node join as a new one");
        }
        raiseFormat(Integer.parseInt(value(values, "format")));
        String cluster = value(values, "cluster-id");
        return new Identity(
                cluster.isEmpty() ? null : cluster,
                value(values, "node-id"),
                new Identity.Generation(
                        value(values, "data-id"),
                        flag(values, "doubtful"),
                        Long.parseLong(values.getOrDefault("last-registered", "0")),
                        Stream.of(value(values, "started-since").split(" ", -1))
                                .filter(word -> !word.isEmpty())
                                .map(Long::valueOf)
                                .toList()),
                new Identity.LastUse(
                        new Uptime(value(values, "boot-id"), value(values, "mounting")),
                        flag(values, "clean-stop"),
                        flag(values, "every-write-synced")));
    }

    private void refuseNewerFormat(String found) {
        if (found.matches("[1-9][0-9]{0,8}") && Integer.parseInt(found) > Formats.CURRENT) {
            throw new StoreException(
                    Kind.IO,
                    "the data directory " + file.getParent() + " has format " + found
                            + ", and this program knows formats up to " + Formats.CURRENT
                            + ": start the version that wrote it, or a later one");
        }
    }

    private static Map<String, String> parse(String text) {
        Map<String, String> values = new TreeMap<>();
        text.lines().forEach(line -> {
            int equals = line.indexOf('=');
            if (equals > 0) {
                values.put(line.substring(0, equals), line.substring(equals + 1));
            }
        });
        return values;
    }

    private static boolean flag(Map<String, String> values, String name) {
        return Boolean.parseBoolean(value(values, name));
    }

    private static String value(Map<String, String> values, String name) {
        return values.getOrDefault(name, "");
    }

    private static void line(StringBuilder lines, String name, Object value) {
        lines.append(name).append('=').append(value).append('\n');
    }

    private static String checksum(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return String.format(Locale.ROOT, "%08x", Checksums.of(bytes, bytes.length));
    }
}
