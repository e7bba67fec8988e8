package io.ringkv.cli.command.keys;

import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code kv expire}: sets a key's TTL. */
@Command(
        name = "expire",
        description = "Sets the TTL of a key; exit code 1 if it is absent.",
        footer = {"", "Example: kv expire session:7 30m"})
public final class ExpireCommand extends DataCommand {
    @Mixin
    private WriteFlags flags = new WriteFlags();

    @Parameters(
            index = "1",
            paramLabel = "TIME",
            description = "The key expires after this time: 500ms, 30s, 5m, 2h.")
    private String time = "";

    @Override
    Request request() {
        Request.Builder request = flags.apply(keyOptions().request(Verb.EXPIRE));
        TimeToLive.set(request, time, "'" + time + "'", "write: kv expire KEY 30s");
        return request.build();
    }
}
