package io.ringkv.cli.command.keys;

import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code kv append}: appends to a value, and prints the result with the new length. */
@Command(
        name = "append",
        description = "Appends text to a value; bytes= in the result is its new length.",
        footer = {"", "Example: kv append log 'one more line'"})
public final class AppendCommand extends DataCommand {
    @Mixin
    private WriteFlags flags = new WriteFlags();

    @Parameters(
            index = "1",
            paramLabel = "TEXT|-|@FILE",
            description = "The text; - reads it from stdin, @FILE from a file.")
    private String source = "";

    @Mixin
    private ValueOptions text = new ValueOptions();

    @Override
    Request request() {
        Request.Builder request = flags.apply(keyOptions().request(Verb.APPEND));
        return request.value(text.bytes(source, options().streams().in())).build();
    }
}
