package io.ringkv.search.ranking;

import io.ringkv.search.document.Budget;
import io.ringkv.search.document.KeyVersion;
import io.ringkv.search.document.NamedValue;
import io.ringkv.search.index.Cursor;
import io.ringkv.search.index.Segment;
import io.ringkv.search.index.Snapshot;
import io.ringkv.search.schema.Field;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Lists what a snapshot has in a scope, without a query. */
public final class Listings {
    private Listings() {}

    /** Returns up to this many documents of which an indexed value has expired. */
    public static List<KeyVersion> outdated(Snapshot snapshot, Scope scope, int limit) {
        List<KeyVersion> outdated = new ArrayList<>(0);
        for (Segment segment : snapshot.segments()) {
            Cursor due = segment.outdatedAt(scope.nowMs());
            for (int document = due.advance(0);
                    document != Cursor.END && outdated.size() < limit;
                    document = due.advance(document + 1)) {
                if (scope.includes(segment, document)) {
                    outdated.add(segment.id(document));
                }
            }
        }
        return outdated;
    }

    public static Set<String> tags(Snapshot snapshot, Scope scope, Field field, Budget budget) {
        Set<String> tags = new TreeSet<>();
        for (Segment segment : snapshot.segments()) {
            segment.forEachTerm(field, "", (tag, postings) -> {
                budget.spend(10);
                Cursor documents = postings.get();
                int document = documents.advance(0);
                while (document != Cursor.END && !scope.includes(segment, document)) {
                    budget.spend(1);
                    document = documents.advance(document + 1);
                }
                if (document != Cursor.END && tags.add(tag)) {
                    budget.reserve(NamedValue.BYTES + 2L * tag.length());
                }
            });
        }
        return tags;
    }
}
