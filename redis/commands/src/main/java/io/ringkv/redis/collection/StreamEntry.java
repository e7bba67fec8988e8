package io.ringkv.redis.collection;

import java.util.List;

/** @param fields names and values, alternately */
public record StreamEntry(StreamId id, List<byte[]> fields) {}
