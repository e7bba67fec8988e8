package io.ringkv.search.schema;

/** A fixture with dependencies that its package must not have, to prove that the architecture test detects them. */
public interface Trespasser {

    void sees(io.ringkv.search.query.Query later);

    void uses(io.ringkv.transport.Trespasser transport);
}
