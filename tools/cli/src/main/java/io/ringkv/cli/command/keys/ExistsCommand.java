package io.ringkv.cli.command.keys;

import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import picocli.CommandLine.Command;

/** {@code kv exists}: exits with 0 if the key has a value, and with 1 if not. */
@Command(
        name = "exists",
        description = "Says whether a key has a value: exit code 0 or 1.",
        footer = {"", "Example: kv exists user:alice && echo yes"})
public final class ExistsCommand extends DataCommand {
    @Override
    Request request() {
        return keyOptions().request(Verb.EXISTS).build();
    }
}
