package io.ringkv.cli.command.backup;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;

import io.ringkv.cli.command.output.Json;
import io.ringkv.hashing.Digests;
import io.ringkv.model.settings.CrossSlot;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A backup's {@code manifest.json}, which is written last. Its last member is the checksum of the preceding text.
 *
 * @param version the version of the program that took the backup
 * @param atMs the snapshot time, in Unix milliseconds
 * @param heldMicros how long writes were paused
 * @param crossSlot the setting of the cluster
 * @param isScheduled whether a server has made it, so that {@link Retention} may delete it
 * @param parent the backup that an incremental one adds to; null for a full backup
 * @param databases all keys at the snapshot, also those that earlier backups of the chain store
 */
record Manifest(
        String version,
        String cluster,
        long epoch,
        long atMs,
        long heldMicros,
        CrossSlot crossSlot,
        boolean isScheduled,
        @Nullable Parent parent,
        List<Database> databases,
        List<DataFile> files) {
    static final String NAME = "manifest.json";
    /** Each earlier format is a subset of this one. */
    private static final long FORMAT = 4;

    private static final String CHECKSUM = ",\"sha256\":\"";

    /** The key count and content digest of one database. */
    record Database(int number, long keys, String digest) {}

    /** @param sha256 that of its manifest */
    record Parent(String folder, String sha256) {}

    /** @param database {@link #USERS} or {@link #INDEX} for those files */
    record DataFile(String name, int database, long keys, long bytes, String sha256) {
        static final int USERS = -1;
        static final int INDEX = -2;
    }

    List<DataFile> filesOf(int database) {
        return files.stream().filter(file -> file.database == database).toList();
    }

    List<DataFile> dataFiles() {
        return files.stream().filter(file -> file.database >= 0).toList();
    }

    long indexEntries() {
        return filesOf(DataFile.INDEX).stream().mapToLong(DataFile::keys).sum();
    }

    long keys() {
        return databases.stream().mapToLong(Database::keys).sum();
    }

    long bytes() {
        return files.stream().mapToLong(DataFile::bytes).sum();
    }

    byte[] encode() {
        Map<String, Object> document = new LinkedHashMap<>();
        document.put("format", FORMAT);
        document.put("version", version);
        document.put("cluster", cluster);
        document.put("epoch", epoch);
        document.put("at", Instant.ofEpochMilli(atMs));
        document.put("at-ms", atMs);
        document.put("held-us", heldMicros);
        document.put("cross-slot", crossSlot.toString());
        document.put("scheduled", isScheduled);
        if (parent != null) {
            document.put("parent", parent.folder);
            document.put("parent-sha256", parent.sha256);
        }
        List<Object> databaseEntries = new ArrayList<>();
        for (Database item : databases) {
            Map<String, Object> entry = new LinkedHashMap<>();
            entry.put("database", item.number);
            entry.put("keys", item.keys);
            entry.put("digest", item.digest);
            databaseEntries.add(entry);
        }
        document.put("databases", databaseEntries);
        List<Object> fileEntries = new ArrayList<>();
        // Released versions would take an index among the files for data.
        List<Object> indexEntries = new ArrayList<>();
        for (DataFile item : files) {
            Map<String, Object> entry = new LinkedHashMap<>();
            entry.put("name", item.name);
            entry.put("database", item.database);
            entry.put("keys", item.keys);
            entry.put("bytes", item.bytes);
            entry.put("sha256", item.sha256);
            (item.database == DataFile.INDEX ? indexEntries : fileEntries).add(entry);
        }
        document.put("files", fileEntries);
        document.put("indexes", indexEntries);
        String text = Json.write(document);
        String unclosedJson = text.substring(0, text.length() - 1);
        return (unclosedJson + CHECKSUM
                        + Digests.sha256Hex(unclosedJson.getBytes(StandardCharsets.UTF_8))
                        + "\"}\n")
                .getBytes(StandardCharsets.UTF_8);
    }

    /** Throws an IOException that says what is wrong with the text. */
    static Manifest decode(String text) throws IOException {
        int end = text.lastIndexOf(CHECKSUM);
        String unclosedJson = text.substring(0, Math.max(0, end));
        String sum = Digests.sha256Hex(unclosedJson.getBytes(StandardCharsets.UTF_8));
        if (end < 0 || !text.substring(end).equals(CHECKSUM + sum + "\"}\n")) {
            throw new IOException("it is damaged");
        }
        Map<String, Object> document;
        try (JsonParser in = new JsonFactory().createParser(text)) {
            in.nextToken();
            document = map(in);
        }
        if (number(document, "format") > FORMAT) {
            throw new IOException("it was written by version " + document.get("version")
                    + " of kv, and this one cannot read it; use that version, or a later one");
        }
        List<Database> databases = new ArrayList<>();
        for (Map<String, Object> item : list(document, "databases")) {
            databases.add(new Database(
                    (int) number(item, "database"), number(item, "keys"), text(item, "digest")));
        }
        List<DataFile> files = new ArrayList<>();
        List<Map<String, Object>> listed = new ArrayList<>(list(document, "files"));
        listed.addAll(document.containsKey("indexes") ? list(document, "indexes") : List.of());
        for (Map<String, Object> item : listed) {
            files.add(new DataFile(
                    text(item, "name"),
                    (int) number(item, "database"),
                    number(item, "keys"),
                    number(item, "bytes"),
                    text(item, "sha256")));
        }
        files.sort(Comparator.comparing(file -> file.database == DataFile.INDEX));
        return new Manifest(
                text(document, "version"),
                text(document, "cluster"),
                number(document, "epoch"),
                number(document, "at-ms"),
                number(document, "held-us"),
                CrossSlot.reportedAs(text(document, "cross-slot")),
                text(document, "scheduled").equals("true"),
                document.containsKey("parent")
                        ? new Parent(text(document, "parent"), text(document, "parent-sha256"))
                        : null,
                databases,
                files);
    }

    private static String text(Map<String, Object> document, String name) {
        return String.valueOf(document.get(name));
    }

    private static long number(Map<String, Object> document, String name) throws IOException {
        if (document.get(name) instanceof Long number) {
            return number;
        }
        throw new IOException("it has no number \"" + name + "\"");
    }

    @SuppressWarnings("unchecked")
    private static List<Map<String, Object>> list(Map<String, Object> document, String name)
            throws IOException {
        if (document.get(name) instanceof List<?> list) {
            return (List<Map<String, Object>>) list;
        }
        throw new IOException("it has no list \"" + name + "\"");
    }

    private static Map<String, Object> map(JsonParser in) throws IOException {
        Map<String, Object> document = new LinkedHashMap<>();
        while (in.nextToken() != JsonToken.END_OBJECT) {
            String name = in.currentName();
            JsonToken value = in.nextToken();
            if (value == JsonToken.START_ARRAY) {
                List<Map<String, Object>> list = new ArrayList<>();
                while (in.nextToken() == JsonToken.START_OBJECT) {
                    list.add(map(in));
                }
                document.put(name, list);
            } else {
                document.put(
                        name,
                        value == JsonToken.VALUE_NUMBER_INT ? in.getLongValue() : in.getText());
            }
        }
        return document;
    }
}
