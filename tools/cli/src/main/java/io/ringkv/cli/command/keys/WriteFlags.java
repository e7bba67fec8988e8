package io.ringkv.cli.command.keys;

import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine;

/** The options of commands that write. */
final class WriteFlags {
    @CommandLine.Option(
            names = "--if",
            paramLabel = "VERSION|absent|present",
            description = "Write only if the key is in this state; else exit with 1.")
    private @Nullable String condition;

    @CommandLine.Option(
            names = "--request-id",
            paramLabel = "ID",
            description = "Retry an earlier write with an unknown outcome, without applying it "
                    + "twice.")
    private @Nullable String requestId;

    Request.Builder apply(Request.Builder request) {
        KeyOptions.set(request, Option.IF, condition);
        KeyOptions.set(request, Option.REQUEST_ID, requestId);
        return request;
    }
}
