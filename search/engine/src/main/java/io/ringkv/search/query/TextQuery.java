package io.ringkv.search.query;

/** A condition on the words of text fields, which adds to the relevance of a document. */
public interface TextQuery extends Query {
    /** Returns its position in {@link Statistics#matches}. */
    int clause();
}
