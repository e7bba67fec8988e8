package io.ringkv.search.lucene;

import io.ringkv.search.document.Positions;

import org.apache.lucene.analysis.TokenStream;
import org.apache.lucene.analysis.tokenattributes.CharTermAttribute;
import org.apache.lucene.analysis.tokenattributes.PositionIncrementAttribute;
import org.apache.lucene.index.IndexOptions;
import org.apache.lucene.index.IndexableField;
import org.apache.lucene.index.IndexableFieldType;

import java.util.Arrays;
import java.util.Map;

/**
 * Gives Lucene the words of a text in the order of their positions. It reads one field after the
 * other, so one stream serves them all.
 */
final class WordStream extends TokenStream {
    private static final IndexableFieldType TYPE = type();
    private static final String[] NO_WORDS = {};
    private static final long[] NO_OCCURRENCES = {};

    private final CharTermAttribute word = addAttribute(CharTermAttribute.class);
    private final PositionIncrementAttribute increment =
            addAttribute(PositionIncrementAttribute.class);

    private String[] words = NO_WORDS;

    /** Each has a position in its upper half, and the index of a word in the lower. */
    private long[] occurrences = NO_OCCURRENCES;

    private int next;
    private int position;

    private static IndexableFieldType type() {
        var type = new org.apache.lucene.document.FieldType();
        type.setIndexOptions(IndexOptions.DOCS_AND_FREQS_AND_POSITIONS);
        type.setOmitNorms(true);
        type.freeze();
        return type;
    }

    IndexableField asField(String name, Map<String, Positions> terms) {
        return new org.apache.lucene.document.Field(name, this, TYPE) {
            @Override
            public TokenStream tokenStream(
                    org.apache.lucene.analysis.Analyzer unused, TokenStream previous) {
                load(terms);
                return WordStream.this;
            }
        };
    }

    private void load(Map<String, Positions> terms) {
        words = terms.keySet().toArray(NO_WORDS);
        occurrences = new long[terms.values().stream().mapToInt(Positions::size).sum()];
        int count = 0;
        int index = 0;
        for (Positions positions : terms.values()) {
            for (int i = 0; i < positions.size(); i++) {
                occurrences[count++] = (long) positions.get(i) << Integer.SIZE | index;
            }
            index++;
        }
        Arrays.sort(occurrences);
        next = 0;
        position = -1;
    }

    @Override
    public boolean incrementToken() {
        if (next == occurrences.length) {
            return false;
        }
        long occurrence = occurrences[next++];
        int previous = position;
        position = (int) (occurrence >>> Integer.SIZE);
        clearAttributes();
        word.append(words[(int) occurrence]);
        increment.setPositionIncrement(position - previous);
        return true;
    }

    @Override
    public void close() {
        words = NO_WORDS;
        occurrences = NO_OCCURRENCES;
    }
}
