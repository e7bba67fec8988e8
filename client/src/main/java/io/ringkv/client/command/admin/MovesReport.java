package io.ringkv.client.command.admin;

import io.ringkv.client.command.cluster.Cluster;
import io.ringkv.client.command.cluster.CoordinatorStatus;
import io.ringkv.client.command.cluster.MovesLeft;
import io.ringkv.client.command.output.Report;
import io.ringkv.client.command.output.Sizes;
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
    static Report planned(Cluster cluster, Request.Builder change) {
        Request plan = change.option(io.ringkv.protocol.Option.PLAN).build();
        return ofPlan(
                new MovesLeft(CoordinatorStatus.ask(cluster).ofCoordinator().demand(cluster, plan)),
                -1);
    }

    /** Like {@link #of}, plus a hint on how to apply the planned change. */
    static Report ofPlan(MovesLeft left, long throttle) {
        return of(left, throttle)
                .draw("--if-epoch=" + left.reply().longField(EPOCH, 0)
                        + " instead of --plan makes this change, unless the cluster has "
                        + "changed by then");
    }

    /** @param throttle bytes per second; 0 for no limit, -1 for the limit in the reply */
    static Report of(MovesLeft left, long throttle) {
        long rate = throttle >= 0 ? throttle : left.reply().longField("throttle", 0);
        long seconds = rate > 0 ? left.bytes() / rate : left.reply().longField("seconds", -1);
        Report report = new Report(
                "nodes", List.of("node", "now", "coming", "going", "then", "primaries-then"));
        report.fact("slots", left.reply().longField("slots", 0))
                .fact("copies", left.copies())
                .fact("bytes", left.bytes());
        if (seconds >= 0) {
            report.fact("seconds", seconds);
        }
        String mode = left.mode();
        if (mode != null) {
            report.fact("moves", mode).fact("throttle", rate);
        }
        for (Item item : left.reply().items()) {
            Object[] cells = new Object[1 + FIELDS.size()];
            cells[0] = item.word(1);
            for (int i = 0; i < FIELDS.size(); i++) {
                cells[1 + i] = item.longField(FIELDS.get(i), 0);
            }
            report.row(cells);
        }
        report.draw(sum(left, rate, seconds));
        outlook(left, report);
        return report;
    }

    private static String sum(MovesLeft left, long rate, long seconds) {
        if (left.nothing()) {
            return "nothing is left to move" + left.still();
        }
        return left.text()
                + (rate > 0 && left.still().isEmpty()
                        ? "; at most " + seconds + " s at " + Sizes.text(rate) + " a second"
                        : "");
    }

    /** Adds the balance and fault tolerance that a plan predicts. Other replies have neither. */
    private static void outlook(MovesLeft left, Report report) {
        String balance = left.reply().field("balance");
        if (balance == null) {
            return;
        }
        long survives = left.reply().longField("survives", 0);
        long sameZone = left.reply().longField("same-zone", 0);
        report.fact(EPOCH, left.reply().longField(EPOCH, 0))
                .fact("balance", Double.valueOf(balance))
                .fact("same-zone", sameZone)
                .fact("survives", survives);
        report.draw("then the busiest primary has " + balance + " times its share"
                + (sameZone == 0 ? "" : ", " + sameZone + " slots have replicas that share a zone")
                + (survives == 0
                        ? ", and one more node that fails takes its slots out of service"
                        : ", and " + survives + (survives == 1 ? " more node" : " more nodes")
                                + " may fail before a slot goes out of service"));
    }
}
