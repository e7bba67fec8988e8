package io.ringkv.search.index;

import io.ringkv.search.document.Document;
import io.ringkv.search.document.KeyVersion;

import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The documents of an index at one moment. Each key is live in at most one segment. */
public record Snapshot(List<Segment> segments, Runnable release) implements AutoCloseable {
    public static Snapshot of(Collection<Document> documents) {
        return new Snapshot(List.of(new ScanSegment(documents)), () -> {});
    }

    @Override
    public void close() {
        release.run();
    }

    /** Lists the keys from this one on in ascending order, until the visitor returns false. Invalid documents are included. */
    public void forEachKey(byte[] from, Predicate<KeyVersion> visitor) {
        record Next(KeyVersion id, Iterator<KeyVersion> rest) {}
        Queue<Next> heads =
                new PriorityQueue<>((a, b) -> Arrays.compareUnsigned(a.id.key(), b.id.key()));
        Consumer<Iterator<KeyVersion>> advance = keys -> {
            if (keys.hasNext()) {
                heads.add(new Next(keys.next(), keys));
            }
        };
        segments.forEach(segment -> advance.accept(segment.keysFrom(from)));
        for (Next next = heads.poll(); next != null && visitor.test(next.id); next = heads.poll()) {
            advance.accept(next.rest);
        }
    }
}
