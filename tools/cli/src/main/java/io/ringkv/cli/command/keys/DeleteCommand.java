package io.ringkv.cli.command.keys;

import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code kv delete}: removes a key. An absent key is not an error, and causes no write. */
@Command(
        name = "delete",
        description = "Removes a key; existed=0 says that it was absent.",
        footer = {"", "Example: kv delete --if=17.812 user:alice"})
public final class DeleteCommand extends DataCommand {
    @Mixin
    private WriteFlags flags = new WriteFlags();

    @Override
    Request request() {
        return flags.apply(keyOptions().request(Verb.DELETE)).build();
    }
}
