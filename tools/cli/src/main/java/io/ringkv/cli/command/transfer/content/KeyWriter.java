package io.ringkv.cli.command.transfer.content;

import io.ringkv.model.keys.CollectionPart;
import io.ringkv.protocol.keys.ListedKey;
import io.ringkv.protocol.record.ValueType;

import java.util.List;

/** The file of an export. */
public interface KeyWriter {
    /** Throws if this format cannot hold a collection. */
    default void requireCollections(byte[] key, ValueType type) {}

    void write(CollectionPart part);

    /** Writes strings. */
    void write(List<ListedKey> page);
}
