package io.ringkv.cli.command.keys;

import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kv put}: stores a value from the command line, stdin or a file, and prints the result. */
@Command(
        name = "put",
        description = "Stores a value and prints its version and the number of acknowledgements.",
        footer = {
            "",
            "Examples:",
            "  kv put user:alice '{\"age\": 30}'",
            "  kv put --if=absent --ttl=30s lock:7 me",
            "  kv put photo:1 @photo.jpg",
            "  kv put flag --hex 00ff",
            "  tar c docs | kv put backup -"
        })
public final class PutCommand extends DataCommand {
    @Mixin
    private WriteFlags flags = new WriteFlags();

    @Parameters(
            index = "1",
            paramLabel = "VALUE|-|@FILE",
            description = "The value; - reads it from stdin, @FILE from a file.")
    private String source = "";

    @Mixin
    private ValueOptions value = new ValueOptions();

    @Option(
            names = "--ttl",
            paramLabel = "TIME",
            description = "The key expires after this time: 500ms, 30s, 5m, 2h.")
    private @Nullable String timeToLive;

    @Override
    Request request() {
        Request.Builder request = flags.apply(keyOptions().request(Verb.PUT));
        if (timeToLive != null) {
            TimeToLive.set(request, timeToLive, "--ttl=" + timeToLive, "write --ttl=30s");
        }
        return request.value(value.bytes(source, options().streams().in())).build();
    }
}
