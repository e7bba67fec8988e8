package io.ringkv.cli;

/** A fixture with dependencies that its module must not have, to prove that the architecture test detects them. */
public interface Trespasser {
    void sees(io.ringkv.node.core.Trespasser node);
}
