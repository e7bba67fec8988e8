package io.ringkv.cli.command.admin;

import io.ringkv.cli.command.cluster.IfEpoch;
import io.ringkv.options.CommandException;
import io.ringkv.protocol.Request;

import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options shared by commands that move data: {@code --plan}, {@code --no-wait} and {@code --if-epoch}. */
final class PlannedChange {
    @Option(names = "--no-wait", description = "Does not wait; the data moves in the background.")
    private boolean noWait;

    @Option(names = "--plan", description = "Shows what would move, and changes nothing.")
    private boolean plan;

    @Mixin
    private final IfEpoch ifEpoch = new IfEpoch();

    /** Rejects --no-wait with --plan, which has nothing to wait for. */
    void validate() {
        if (plan && noWait) {
            throw CommandException.usage(
                    "--no-wait does nothing with --plan, which does not wait; leave one of the two"
                            + " out");
        }
    }

    boolean isPlan() {
        return plan;
    }

    boolean waits() {
        return !noWait;
    }

    Request.Builder addedTo(Request.Builder change) {
        return ifEpoch.addedTo(change);
    }
}
