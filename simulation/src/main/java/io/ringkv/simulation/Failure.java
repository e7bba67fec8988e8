package io.ringkv.simulation;

import io.ringkv.node.core.config.Rule;
import io.ringkv.simulation.settings.Fault;
import io.ringkv.simulation.settings.SimSettings;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The report of a failed run: its settings, the minimal settings that also fail, the last events, the problems, and the
 * command that replays it.
 *
 * @param minimal the run with minimal settings; the failed run itself if shrinking was skipped
 */
public record Failure(Simulation.Outcome run, Simulation.Outcome minimal) {
    private static final int EVENTS_MAX = 40;

    /** @param skipShrinking whether to keep the settings; otherwise a few dozen runs search for minimal settings that fail */
    static Failure of(Simulation.Outcome failed, boolean skipShrinking) {
        if (skipShrinking) {
            return new Failure(failed, failed);
        }
        SimSettings minimal = new Shrinker(
                        settings -> failsLike(failed, new Simulation(settings).run()))
                .shrink(failed.settings());
        return new Failure(failed, new Simulation(minimal).run());
    }

    /** Whether two runs fail in the same way. A run that only timed out says nothing about a lost write. */
    static boolean failsLike(Simulation.Outcome failed, Simulation.Outcome other) {
        return !other.passed() && other.safetyViolated() == failed.safetyViolated();
    }

    void print(PrintStream out) {
        out.println(run.settings());
        if (!minimal.settings().equals(run.settings())) {
            out.println("  minimal settings that reproduce the failure:");
            out.println(minimal.settings());
        }
        List<String> trace = minimal.trace();
        out.println("  last events:");
        trace.subList(Math.max(0, trace.size() - EVENTS_MAX), trace.size())
                .forEach(event -> out.println("    " + event));
        minimal.problems().forEach(problem -> out.println("  " + problem));
        if (!run.problems().equals(minimal.problems())) {
            out.println("  the seed itself failed with:");
            run.problems().forEach(problem -> out.println("  " + problem));
        }
        out.println("  replay: " + String.join(" ", replay(minimal.settings())));
    }

    /** Returns the output of {@link #print} for a failed run, with the minimal settings that reproduce the failure. */
    public static String report(Simulation.Outcome failed) {
        ByteArrayOutputStream report = new ByteArrayOutputStream();
        of(failed, false).print(new PrintStream(report, true, StandardCharsets.UTF_8));
        return report.toString(StandardCharsets.UTF_8);
    }

    /** Returns the command that runs these settings again. */
    static List<String> replay(SimSettings settings) {
        SimSettings drawn = SimSettings.draw(settings.seed(), settings.seconds(), settings.rules());
        List<String> words =
                new ArrayList<>(List.of("bin/kv", "sim", "--seed", "" + settings.seed()));
        words.addAll(List.of("--seconds", "" + settings.seconds()));
        int coordinators = settings.cluster().coordinators();
        if (coordinators != drawn.cluster().coordinators()) {
            words.addAll(List.of("--coordinators", "" + coordinators));
            drawn = drawn.coordinators(coordinators);
        }
        int slots = settings.cluster().slots();
        if (slots != drawn.cluster().slots()) {
            words.addAll(List.of("--slots", "" + slots));
            drawn = drawn.cluster(drawn.cluster().withSlots(slots));
        }
        if (!settings.cluster().equals(drawn.cluster())) {
            words.addAll(List.of("--nodes", "" + settings.cluster().nodes()));
            words.addAll(List.of("--replicas", "" + settings.cluster().replicas()));
        }
        if (settings.workload().clients() != drawn.workload().clients()) {
            words.addAll(List.of("--clients", "" + settings.workload().clients()));
        }
        if (!settings.faults().equals(drawn.faults())) {
            words.add("--faults");
            words.add(
                    settings.faults().meanNanos().isEmpty()
                            ? "none"
                            : settings.faults().meanNanos().keySet().stream()
                                    .map(Fault::toString)
                                    .collect(Collectors.joining(",")));
        }
        Rule disabledRule = settings.rules().disabled();
        if (disabledRule != null) {
            words.addAll(List.of("--hunt", disabledRule.name()));
        }
        return words;
    }
}
