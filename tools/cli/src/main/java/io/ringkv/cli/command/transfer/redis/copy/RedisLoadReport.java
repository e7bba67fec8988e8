package io.ringkv.cli.command.transfer.redis.copy;

import io.ringkv.cli.command.invocation.CommonOptions;
import io.ringkv.cli.command.output.OutputFormat;
import io.ringkv.cli.command.output.Report;
import io.ringkv.cli.command.output.ReportWriter;
import io.ringkv.options.ExitCode;

import java.util.List;

/** Reports what a load has done, and whether Redis and RingKV are equal. */
public final class RedisLoadReport {
    private final CommonOptions options;
    private final int database;
    private final int passes;
    private final long written;
    private final long otherOmissions;
    private final boolean isPartial;

    /**
     * @param otherOmissions the number of things besides whole keys that are left out
     * @param isPartial whether the user has accepted omissions
     */
    public RedisLoadReport(
            CommonOptions options,
            int database,
            int passes,
            CopiedKeys copied,
            long otherOmissions,
            boolean isPartial) {
        this.otherOmissions = otherOmissions;
        this.isPartial = isPartial;
        this.database = database;
        this.options = options;
        this.passes = passes;
        this.written = copied.added();
    }

    /** Reports passes that ran while Redis was still written to, so equality is unknown. */
    public int copied(CopyPass pass) {
        write(report("copied", pass.keys(), pass));
        return exitCode(pass, ExitCode.OK);
    }

    private boolean isIncomplete(CopyPass pass) {
        return !isPartial && pass.skipped() + otherOmissions > 0;
    }

    private int exitCode(CopyPass pass, int ifComplete) {
        if (!isIncomplete(pass)) {
            return ifComplete;
        }
        options.printMessage(
                "what is named above is left out, and all the rest is copied; add --partial to accept that");
        return ExitCode.REJECTED;
    }

    /**
     * Reports the final comparison.
     *
     * @param amongOthers whether RingKV may have keys that Redis does not
     */
    public int compared(long keys, CopyPass pass, ExtraKeys extraKeys, boolean amongOthers) {
        boolean hasUnexpectedKeys = extraKeys.onlyInRingKvCount() > 0 && !amongOthers;
        boolean equal = pass.written() == 0 && !hasUnexpectedKeys;
        Report report = report(equal ? "equal" : "different", keys, pass)
                .field("deleted", extraKeys.deleted())
                .field("changing", pass.written())
                .field("only-in-ringkv", extraKeys.onlyInRingKvCount());
        add(report, pass.differences());
        if (hasUnexpectedKeys) {
            add(report, extraKeys.others());
        }
        write(report);
        if (pass.onlyTimesToLiveDiffered()) {
            options.printMessage(
                    "only times to live differ, by more than a second: a program renews them,"
                            + " or replies take that long on a busy machine; repeat the command");
        } else if (pass.written() > 0) {
            options.printMessage(
                    "keys change while they are compared; stop every program that writes to"
                            + " Redis, and repeat the command");
        }
        if (hasUnexpectedKeys) {
            options.printMessage(
                    "keys that only RingKV has are not known to come from this load, and stay; if they"
                            + " belong there, add --among-others");
        }
        return exitCode(pass, equal ? ExitCode.OK : ExitCode.FOUND_PROBLEMS);
    }

    private Report report(String result, long keys, CopyPass pass) {
        return new Report("differences", List.of("key", "difference"))
                .field("result", isIncomplete(pass) ? "incomplete" : result)
                .field("passes", passes)
                .field("keys", keys)
                .field("left-out", pass.skipped() + otherOmissions)
                .field("written", written)
                .field("database", database);
    }

    private static void add(Report report, List<Difference> differences) {
        differences.forEach(difference -> report.row(difference.key(), difference.what()));
    }

    private void write(Report report) {
        new ReportWriter(options.streams().out()).write(report, options.output(OutputFormat.table));
    }
}
