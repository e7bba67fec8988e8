package io.ringkv.cli.command.keys;

import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code kv persist}: removes the expiry of a key. */
@Command(
        name = "persist",
        description = "Removes the expiry of a key; changed=0 says that it had none.",
        footer = {"", "Example: kv persist session:7"})
public final class PersistCommand extends DataCommand {
    @Mixin
    private WriteFlags flags = new WriteFlags();

    @Override
    Request request() {
        return flags.apply(keyOptions().request(Verb.PERSIST)).build();
    }
}
