package io.ringkv.coordinator.core.metadata;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * One entry of the metadata log: records that are applied atomically.
 *
 * @param basedOn the version of the state on which they were decided; on any other state the entry is skipped
 */
public record LogEntry(long basedOn, List<MetadataRecord> records) {
    public LogEntry {
        records = List.copyOf(records);
    }

    /**
     * Whether the entry changes the view. Active terms, the first write, users and acknowledged losses are not part of
     * it.
     */
    boolean changesView() {
        for (MetadataRecord record : records) {
            if (!(record instanceof MetadataRecord.TermsActive)
                    && !(record instanceof MetadataRecord.WritesSeen)
                    && !(record instanceof MetadataRecord.CatalogChanged)
                    && !(record instanceof MetadataRecord.LossAcknowledged)) {
                return true;
            }
        }
        return false;
    }

    public byte[] encode() {
        StringBuilder text = new StringBuilder("entry ").append(basedOn).append('\n');
        for (MetadataRecord record : records) {
            text.append(RecordCodec.encode(record)).append('\n');
        }
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Decodes an entry.
     *
     * @throws IllegalArgumentException if the bytes are not an entry
     */
    public static LogEntry decode(byte[] bytes) {
        String[] lines = new String(bytes, StandardCharsets.UTF_8).split("\n", -1);
        if (!lines[0].startsWith("entry ")) {
            throw new IllegalArgumentException("not an entry of the metadata log: " + lines[0]);
        }
        List<MetadataRecord> records = new ArrayList<>();
        for (int i = 1; i < lines.length; i++) {
            if (!lines[i].isEmpty()) {
                records.add(RecordCodec.decode(lines[i]));
            }
        }
        return new LogEntry(Long.parseLong(lines[0].substring(6)), records);
    }
}
