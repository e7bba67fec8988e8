package io.ringkv.search.query;

import io.ringkv.search.document.Positions;
import io.ringkv.search.index.Cursor;

import java.util.function.IntPredicate;

/**
 * The documents of a segment that match a query. They can be iterated over, or tested one by one, which is cheaper if
 * another condition is more selective. Either way, documents are visited in ascending order.
 */
public abstract class Matches implements Cursor {
    /** No document between the last target and this one matches. */
    private int known = -1;

    private boolean isKnownMatch;

    /** Like {@link #advance}, for a target above all earlier ones. */
    abstract int find(int target);

    boolean test(int document) {
        return find(document) == document;
    }

    /** Returns the relevance of the current document. */
    public double score(int document) {
        return 0;
    }

    /** Adds the positions of the words by which the current document matches. */
    void addPositionsTo(int document, Positions positions) {}

    @Override
    public final int advance(int target) {
        if (target > known || !isKnownMatch) {
            known = find(Math.max(target, known + 1));
            isKnownMatch = true;
        }
        return known;
    }

    final boolean contains(int document) {
        if (document > known) {
            known = document;
            isKnownMatch = test(document);
        }
        return document == known && isKnownMatch;
    }

    static Matches of(Cursor cursor) {
        return new Matches() {
            @Override
            int find(int target) {
                return cursor.advance(target);
            }

            @Override
            public long cost() {
                return cursor.cost();
            }
        };
    }

    /** For a condition that no index narrows down. */
    static Matches where(Evaluation evaluation, IntPredicate condition) {
        int size = evaluation.segment().size();
        Cursor all = new Cursor() {
            @Override
            public int advance(int target) {
                return target < size ? target : END;
            }

            @Override
            public long cost() {
                return size;
            }
        };
        return where(evaluation, all, condition);
    }

    /** @param candidates includes all documents for which the condition holds */
    static Matches where(Evaluation evaluation, Cursor candidates, IntPredicate condition) {
        return new Matches() {
            @Override
            int find(int target) {
                int document = candidates.advance(target);
                while (document != END && !condition.test(document)) {
                    evaluation.budget().spend(1);
                    document = candidates.advance(document + 1);
                }
                return document;
            }

            @Override
            boolean test(int document) {
                return condition.test(document);
            }

            @Override
            public long cost() {
                return candidates.cost();
            }
        };
    }
}
