package io.ringkv.client;

import io.ringkv.protocol.keys.ListedKey;

import java.util.List;
import java.util.Optional;

/**
 * One page of a scan, in key order. A page may be empty even though more pages follow.
 *
 * @param next the options that request the next page; empty after the last page
 */
public record KeyPage(List<ListedKey> keys, Optional<ScanOptions> next) {}
