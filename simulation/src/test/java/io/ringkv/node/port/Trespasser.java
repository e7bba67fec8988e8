package io.ringkv.node.port;

/** A fixture that depends on a higher layer, to prove that the architecture test detects it. */
public interface Trespasser {

    void sees(io.ringkv.node.server.NodeProcess later);
}
