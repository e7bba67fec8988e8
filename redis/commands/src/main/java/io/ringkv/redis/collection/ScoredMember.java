package io.ringkv.redis.collection;

/** An element of a sorted set. */
public record ScoredMember(byte[] member, double score) {}
