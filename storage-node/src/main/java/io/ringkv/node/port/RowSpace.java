package io.ringkv.node.port;

/** The kinds of rows in a slot. A scan returns rows of one kind. */
public enum RowSpace {
    /** key -> the record: version, flags, expiry, value. */
    DATA,
    /** request id -> result, after the record with the id was overwritten. */
    REQUEST,
    /** a slot's metadata: synced term, position, and the watermarks for request ids and tombstones. */
    SLOT,
    /** the tombstones by version, so that the oldest ones are found without reading the slot. */
    TOMBSTONE,
    /** a sequence number -> a staged chunk of a slot transfer, which is applied once all chunks are here. */
    COPY,
    /** a sequence number -> the deltas of pages or of slot states in one batch. Such a row does not belong to the slot that stores it. */
    DELTA
}
