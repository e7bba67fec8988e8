package io.ringkv.cli.command.transfer.bulk;

import io.ringkv.model.keys.CollectionPart;
import io.ringkv.protocol.Request;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;

/** Reads a file of keys and values as requests: a PUT for a string, and a batch for a part of a collection. */
public interface EntryReader {
    /**
     * Returns the next request; null after the last one.
     *
     * @throws IOException if the entry is malformed; the message names the line and the cause
     */
    @Nullable
    Request next() throws IOException;

    /** Returns the part of a collection that the last request writes; null if it writes a string. */
    default @Nullable CollectionPart part() {
        return null;
    }

    /** Reads a data file of a backup, which has no unknown fields. */
    static EntryReader ofBackup(InputStream in) throws IOException {
        return new JsonEntries(in, new EntryFields(0, List.of(), warning -> {}));
    }
}
