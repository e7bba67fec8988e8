package io.ringkv.search.query;

import io.ringkv.search.index.Cursor;
import io.ringkv.search.index.Postings;
import io.ringkv.search.schema.Field;

import java.util.BitSet;
import java.util.List;

/** Any of some tags. */
record TagQuery(Field field, List<String> tags, List<TermPattern> patterns) implements Query {
    @Override
    public Matches open(Evaluation evaluation) {
        if (tags.size() == 1 && patterns.isEmpty()) {
            Postings postings = evaluation.segment().postings(field, tags.get(0), false);
            return postings == null ? NOTHING.open(evaluation) : Matches.of(postings);
        }
        BitSet documents = evaluation.newDocumentSet();
        for (String tag : tags) {
            Postings postings = evaluation.segment().postings(field, tag, false);
            evaluation.budget().spend(10L + (postings == null ? 0 : postings.addTo(documents)));
        }
        patterns.forEach(pattern -> pattern.addMatches(evaluation, field, documents));
        return Matches.where(evaluation, Cursor.of(documents), documents::get);
    }
}
