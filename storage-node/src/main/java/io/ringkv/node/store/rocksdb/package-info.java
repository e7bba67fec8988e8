/** The RocksDB store: its settings, and the check of its write-ahead log before it opens. */
@NullMarked
package io.ringkv.node.store.rocksdb;

import org.jspecify.annotations.NullMarked;
