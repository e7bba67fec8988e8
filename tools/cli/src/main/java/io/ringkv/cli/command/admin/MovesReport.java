package io.ringkv.cli.command.admin;

import io.ringkv.cli.command.cluster.CoordinatorStatus;
import io.ringkv.cli.command.cluster.PendingMoves;
import io.ringkv.cli.command.output.Report;
import io.ringkv.cli.command.output.Sizes;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Request;

import java.util.List;

/** Builds the report of running or planned moves, with a row per node and a summary. */
final class MovesReport {
    private static final String EPOCH = "epoch";
    private static final List<String> FIELDS =
            List.of("slots", "comes", "goes", "then", "primaries-then");

    private MovesReport() {}

    /** Returns the moves that a change would cause. Nothing is changed. */
    static Report planned(CoordinatorStatus coordinator, Request.Builder change) {
        Request plan = change.option(io.ringkv.protocol.Option.PLAN).build();
        return ofPlan(new PendingMoves(coordinator.sendChecked(plan)), -1);
    }

    /** Like {@link #of}, plus a hint on how to apply the planned change. */
    static Report ofPlan(PendingMoves moves, long throttle) {
        return of(moves, throttle)
                .footer("--if-epoch=" + moves.reply().longField(EPOCH, 0)
                        + " instead of --plan makes this change, unless the cluster has "
                        + "changed by then");
    }

    /** @param throttle bytes per second; 0 for no limit, -1 for the limit in the reply */
    static Report of(PendingMoves moves, long throttle) {
        long rate = throttle >= 0 ? throttle : moves.reply().longField("throttle", 0);
        long seconds = rate > 0 ? moves.bytes() / rate : moves.reply().longField("seconds", -1);
        Report report = new Report(
                "nodes", List.of("node", "now", "coming", "going", "then", "primaries-then"));
        report.field("slots", moves.reply().longField("slots", 0))
                .field("copies", moves.transfers())
                .field("bytes", moves.bytes());
        if (seconds >= 0) {
            report.field("seconds", seconds);
        }
        String mode = moves.mode();
        if (mode != null) {
            report.field("moves", mode).field("throttle", rate);
        }
        for (String name : List.of("primary-region", "colocate", "colocated")) {
            String value = moves.reply().field(name);
            if (value != null) {
                report.field(name, value);
            }
        }
        for (Item item : moves.reply().items()) {
            Object[] cells = new Object[1 + FIELDS.size()];
            cells[0] = item.word(1);
            for (int i = 0; i < FIELDS.size(); i++) {
                cells[1 + i] = item.longField(FIELDS.get(i), 0);
            }
            report.row(cells);
        }
        report.footer(summary(moves, rate, seconds));
        String colocation = moves.reply().field("colocation");
        if (colocation != null) {
            report.footer(colocation);
        }
        addPrediction(moves, report);
        return report;
    }

    private static String summary(PendingMoves moves, long rate, long seconds) {
        if (moves.isEmpty()) {
            return "nothing is left to move" + moves.pausedNote();
        }
        return moves.text()
                + (rate > 0 && moves.pausedNote().isEmpty()
                        ? "; at most " + seconds + " s at " + Sizes.text(rate) + " a second"
                        : "");
    }

    /** Adds the balance and fault tolerance that a plan predicts. Other replies have neither. */
    private static void addPrediction(PendingMoves moves, Report report) {
        String balance = moves.reply().field("balance");
        if (balance == null) {
            return;
        }
        long survives = moves.reply().longField("survives", 0);
        long sameZone = moves.reply().longField("same-zone", 0);
        report.field(EPOCH, moves.reply().longField(EPOCH, 0))
                .field("balance", Double.valueOf(balance))
                .field("same-zone", sameZone)
                .field("survives", survives);
        report.footer("afterwards the busiest primary has " + balance + " times its share"
                + (sameZone == 0 ? "" : ", " + sameZone + " slots have replicas that share a zone")
                + (survives == 0
                        ? ", and one more node that fails takes its slots out of service"
                        : ", and " + survives + (survives == 1 ? " more node" : " more nodes")
                                + " may fail before a slot goes out of service"));
    }
}
