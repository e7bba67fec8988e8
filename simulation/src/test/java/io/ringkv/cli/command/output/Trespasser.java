package io.ringkv.cli.command.output;

/** A fixture that depends on a higher layer, to prove that the architecture test detects it. */
public interface Trespasser {

    void sees(io.ringkv.cli.command.Kv later);
}
