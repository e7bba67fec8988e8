package io.ringkv.search.document;

import io.ringkv.protocol.record.Version;

/** One state of a key in database 0. */
public record KeyVersion(byte[] key, int slot, Version version) {}
