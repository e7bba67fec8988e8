package io.ringkv.grpc;

/** A fixture with dependencies that its module must not have, to prove that the architecture test detects them. */
public interface Trespasser {

    void sees(io.ringkv.node.core.Trespasser node);

    void sees(io.ringkv.cli.command.Kv commandLine);
}
