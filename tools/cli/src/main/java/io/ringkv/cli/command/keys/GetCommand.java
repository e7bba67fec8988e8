package io.ringkv.cli.command.keys;

import io.ringkv.cli.command.output.OutputFormat;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import picocli.CommandLine.Command;

/** {@code kv get}: writes exactly the bytes of the value to stdout. */
@Command(
        name = "get",
        description = "Writes the value of a key to stdout, byte for byte into files and pipes.",
        footer = {"", "Example: kv get user:alice > alice.json"})
public final class GetCommand extends DataCommand {
    @Override
    Request request() {
        return keyOptions().request(Verb.GET).build();
    }

    @Override
    OutputFormat format() {
        return OutputFormat.raw;
    }
}
