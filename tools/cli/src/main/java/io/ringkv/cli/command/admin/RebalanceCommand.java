package io.ringkv.cli.command.admin;

import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.cluster.CoordinatorStatus;
import io.ringkv.cli.command.cluster.IfEpoch;
import io.ringkv.cli.command.cluster.InspectCommand;
import io.ringkv.cli.command.cluster.PendingMoves;
import io.ringkv.cli.command.invocation.Bounds;
import io.ringkv.cli.command.output.Sizes;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.Request;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.util.Locale;

/** {@code kv rebalance}: shows and controls slot moves between nodes. */
@Command(
        name = "rebalance",
        description = {
            "Shows the moves of replicas between nodes; starts, throttles, pauses or cancels them.",
            "Moves start automatically when nodes join or leave, unless a coordinator has --manual-moves."
        },
        footer = {
            "",
            "  plan    shows what start would move; changes nothing",
            "  start   spreads the slots over the current nodes",
            "  pause   stops the moves where they are, until resume",
            "  cancel  aborts the moves; nothing moves until start or resume",
            "  status  shows what is left to move",
            "",
            "Example: kv rebalance start --throttle 50MB/s",
            "Example: kv rebalance plan --node n2 --weight 2"
        })
public final class RebalanceCommand extends InspectCommand {
    /** The actions, named as in the text protocol. */
    private enum Action {
        plan,
        start,
        pause,
        resume,
        cancel,
        status
    }

    /** The modes of colocation, named as in the text protocol. */
    private enum Colocate {
        auto,
        on,
        off
    }

    @Parameters(
            paramLabel = "plan|start|pause|resume|cancel|status",
            description = "What to do, or to show.")
    private Action action = Action.status;

    @Option(
            names = "--throttle",
            paramLabel = "SIZE/s|unlimited",
            description = {
                "Each node's bandwidth limit for moves: 500KB/s, 50MB/s, 1GiB/s.",
                "Start and resume keep the limit; plan estimates the time with it."
            })
    private @Nullable String throttle;

    @Option(
            names = "--primary-region",
            paramLabel = "NAME|none",
            description = "With plan or start: the region whose replicas become the primaries.")
    private @Nullable String primaryRegion;

    @Option(
            names = "--colocate",
            paramLabel = "auto|on|off",
            description =
                    "With plan or start: whether database 0 gets one primary, which speeds up cross-slot transactions. With auto, the load decides.")
    private @Nullable Colocate colocate;

    @Mixin
    private final WhatIfOptions whatIf = new WhatIfOptions();

    @Mixin
    private final IfEpoch ifEpoch = new IfEpoch();

    @Override
    public int inspect(ClusterClient cluster) {
        long throttleRate = throttle();
        Request.Builder request =
                ifEpoch.addedTo(PendingMoves.request(action.name().toUpperCase(Locale.ROOT)));
        addWhatIf(request);
        addPrimaryRegion(request);
        if (colocate != null) {
            addPlacement(request, io.ringkv.protocol.Option.COLOCATE, colocate.name());
        }
        CoordinatorStatus coordinator = CoordinatorStatus.fetch(cluster).requireCoordinator();
        if (throttleRate >= 0) {
            request.option(io.ringkv.protocol.Option.THROTTLE, Long.toString(throttleRate));
        }
        PendingMoves moves = new PendingMoves(coordinator.sendChecked(request.build()));
        boolean readOnly = action == Action.plan || action == Action.status;
        write(MovesReport.of(readOnly ? moves : PendingMoves.fetch(coordinator), throttleRate));
        return ExitCode.OK;
    }

    private void addPrimaryRegion(Request.Builder request) {
        if (primaryRegion == null) {
            return;
        }
        Bounds.text(
                "--primary-region",
                primaryRegion,
                "[A-Za-z0-9._-]{1,64}",
                "a name of letters, digits and . _ -");
        addPlacement(request, io.ringkv.protocol.Option.PRIMARY_REGION, primaryRegion);
    }

    private void addPlacement(
            Request.Builder request, io.ringkv.protocol.Option option, String value) {
        if (action != Action.plan && action != Action.start) {
            throw CommandException.usage(
                    option + " goes with plan and start; write kv rebalance start " + option + "="
                            + value);
        }
        request.option(option, value);
    }

    private void addWhatIf(Request.Builder request) {
        if (whatIf.isGiven() && action != Action.plan) {
            throw CommandException.usage(
                    "--node, --weight and --zone go with plan; to change them, start the node with"
                            + " new values: kv node --weight, kv node --zone");
        }
        if (whatIf.isGiven()) {
            whatIf.addTo(request);
        }
    }

    /** Returns the limit in bytes per second: 0 for no limit, -1 without the option. */
    private long throttle() {
        if (throttle == null) {
            return -1;
        }
        long rate = throttle.equals("unlimited") ? 0 : Sizes.bytes(throttle.replaceAll("/s$", ""));
        if (rate < 0) {
            throw CommandException.usage("--throttle=" + throttle
                    + " is not a size with its unit: up to nine digits and "
                    + "B, KB, MB, GB, KiB, MiB or GiB; write --throttle=50MB/s, or "
                    + "unlimited");
        }
        if (action == Action.pause || action == Action.cancel || action == Action.status) {
            throw CommandException.usage(
                    "--throttle goes with plan, start and resume, and does nothing for " + action
                            + "; leave one of the two out");
        }
        return rate;
    }
}
