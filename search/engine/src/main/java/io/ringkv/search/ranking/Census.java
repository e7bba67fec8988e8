package io.ringkv.search.ranking;

import io.ringkv.search.document.Budget;
import io.ringkv.search.index.Segment;
import io.ringkv.search.index.Snapshot;

/**
 * The number of documents in the scope of an index.
 *
 * @param failures the keys that cannot be indexed
 * @param lastError the reason for one of them; empty if there is none
 */
public record Census(long documents, long failures, String lastError, byte[] lastErrorKey) {
    public static final Census EMPTY = new Census(0, 0, "", new byte[0]);

    public static Census of(Snapshot snapshot, Scope scope, Budget budget) {
        long documents = 0;
        long failures = 0;
        Census failure = EMPTY;
        for (Segment segment : snapshot.segments()) {
            for (int document = 0; document < segment.size(); document++) {
                budget.spend(1);
                if (scope.includes(segment, document)) {
                    documents++;
                    continue;
                }
                String error = scope.stores(segment, document) ? segment.error(document) : null;
                if (error != null && failures++ == 0) {
                    failure = new Census(0, 0, error, segment.id(document).key());
                }
            }
        }
        return new Census(documents, failures, failure.lastError, failure.lastErrorKey);
    }

    public Census plus(Census other) {
        Census failure = failures > 0 ? this : other;
        return new Census(
                documents + other.documents,
                failures + other.failures,
                failure.lastError,
                failure.lastErrorKey);
    }
}
