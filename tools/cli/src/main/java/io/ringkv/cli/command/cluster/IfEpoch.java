package io.ringkv.cli.command.cluster;

import io.ringkv.cli.command.invocation.Bounds;
import io.ringkv.protocol.Request;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Option;

/**
 * {@code --if-epoch}, an option of every command with {@code --plan}. The change is applied only if the cluster is
 * still in the plan's epoch.
 */
public final class IfEpoch {
    @Option(
            names = "--if-epoch",
            paramLabel = "EPOCH",
            description = "Make the change only if the cluster is still in this epoch, which a "
                    + "plan named.")
    private @Nullable String epoch;

    public Request.Builder addedTo(Request.Builder change) {
        Bounds.text("--if-epoch", epoch, "[0-9]{1,18}", "the epoch that a plan named, a number");
        return epoch == null ? change : change.option(io.ringkv.protocol.Option.IF_EPOCH, epoch);
    }
}
