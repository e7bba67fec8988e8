package io.ringkv.client;

import io.ringkv.protocol.record.Version;

/**
 * The result of a write.
 *
 * @param version the version of the written value; {@link Version#NONE} if there was nothing to write
 * @param acks how many of the replicas have acknowledged the write, such as {@code 2/3}; empty for a retried write
 */
public record Written(Version version, String acks) {}
