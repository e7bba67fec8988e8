package io.ringkv.cli.command.check;

import java.io.PrintStream;
import java.util.List;

/** Prints the findings of {@code kv doctor} as text: one line each, with the fix below. */
final class FindingsPrinter {
    private final PrintStream out;

    FindingsPrinter(PrintStream out) {
        this.out = out;
    }

    void write(DoctorChecks checks) {
        List<Finding> findings = checks.findings();
        for (int i = 0; i < findings.size(); i++) {
            Finding finding = findings.get(i);
            // Consecutive findings may share a fix, which is printed after the last of them.
            boolean sameFixFollows =
                    i + 1 < findings.size() && findings.get(i + 1).fix().equals(finding.fix());
            boolean wrong = finding.level() == Finding.Level.WRONG;
            boolean note = finding.level() == Finding.Level.NOTE;
            out.print((wrong ? "WRONG  " : note ? "NOTE   " : "fine   ") + finding.subject() + ": "
                    + finding.text());
            out.print("\n"
                    + (!finding.fix().isEmpty() && !sameFixFollows
                            ? "       fix: " + finding.fix() + "\n"
                            : ""));
        }
        int wrong = checks.problemCount();
        out.print(wrong == 0 ? "nothing is wrong\n" : wrong + " wrong\n");
        out.flush();
    }
}
