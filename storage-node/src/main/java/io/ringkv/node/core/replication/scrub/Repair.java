package io.ringkv.node.core.replication.scrub;

import io.ringkv.node.core.config.NodePorts;
import io.ringkv.node.core.config.NodeTiming;
import io.ringkv.node.core.config.StatsSource;
import io.ringkv.node.core.replication.primary.CatchUp;
import io.ringkv.node.core.replication.primary.RoleTable;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.core.storage.slot.SlotScan;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;

import java.util.Locale;

/**
 * Compares this primary's slots with their replicas, from the rows on the disks. The scrub and reads at level {@code
 * all} request the checks. This class handles {@code REPAIR} and makes no decisions itself.
 */
public final class Repair implements StatsSource {
    private static final String READ_MATCH = "read-match";
    private static final String READ_REPAIRED = "read-repaired";
    private static final String READ_NOT_COMPARABLE = "read-not-comparable";

    private final MismatchHandler mismatches;
    private final Scrub scrub;
    /**
     * Checks the slots of reads at level {@code all} earlier than the scrub would. The reads do not wait for the check.
     * However many such reads there are, it takes no more steps in a tick than a background scrub.
     */
    private final SlotChecks readRepair;

    /** @param readRepairQueue the slots of reads at level {@code all} */
    public Repair(
            RoleTable roles,
            Rows rows,
            CatchUp catchUp,
            ReadRepairQueue readRepairQueue,
            NodePorts ports,
            NodeTiming timing) {
        this.mismatches = new MismatchHandler(catchUp, ports.disk(), ports.journal());
        this.scrub = new Scrub(roles, rows, mismatches, ports.journal(), timing);
        this.readRepair = new SlotChecks(roles, rows, mismatches, readRepairQueue);
    }

    /** Returns the number of replicas whose rows differed from this node's since the process started. */
    public long mismatchCount() {
        return mismatches.mismatchCount();
    }

    /** Stops this node, whose rows are not those that it has written. */
    public void onLocalMismatch(SlotScan own) {
        mismatches.onLocalMismatch(own);
    }

    /** Call once, at process startup. */
    public void start(long now) {
        scrub.start(now);
    }

    /** Does a few steps, so that clients are not delayed. */
    public void tick(long now) {
        if (!mismatches.localRowsCorrupt()) {
            readRepair.tick(now, SlotChecks.BACKGROUND_STEPS_PER_TICK);
        }
        scrub.tick(now);
    }

    /** Returns the refusal of {@code REPAIR START} while an earlier one runs. */
    public static Reply stillRuns(long scrub) {
        return Reply.error(
                ErrorCode.BAD_ARGUMENT,
                "sweep " + scrub
                        + " of this node was started and still runs; REPAIR STATUS shows its progress");
    }

    /** Handles {@code REPAIR STATUS} and {@code REPAIR START}. */
    public Reply handle(long now, Request request) {
        Reply reply = switch (request.argument(0).toUpperCase(Locale.ROOT)) {
            case "STATUS" -> scrub.status(now);
            case "START" -> scrub.startNow(now);
            default ->
                Reply.error(
                        ErrorCode.BAD_ARGUMENT,
                        "REPAIR takes STATUS or START, not " + request.argument(0));
        };
        CheckTally ofReads = readRepair.tally();
        return reply.isOk()
                ? reply.with(READ_MATCH, ofReads.match)
                        .with(READ_REPAIRED, ofReads.repaired)
                        .with(READ_NOT_COMPARABLE, ofReads.notComparable)
                : reply;
    }

    @Override
    public Reply addStats(Reply stats) {
        CheckTally ofReads = readRepair.tally();
        return stats.withItem(StatsSource.count(READ_MATCH, ofReads.match))
                .withItem(StatsSource.count(READ_REPAIRED, ofReads.repaired))
                .withItem(StatsSource.count(READ_NOT_COMPARABLE, ofReads.notComparable))
                .withItem(StatsSource.count("copies-differing", mismatchCount()));
    }
}
