package io.ringkv.node.store.log.segment;

/**
 * A position between two batches of the log.
 *
 * @param segment the number of its segment
 * @param offset where the next batch would start
 * @param batch the number of the batch before it
 */
public record LogPosition(int segment, long offset, long batch) {}
