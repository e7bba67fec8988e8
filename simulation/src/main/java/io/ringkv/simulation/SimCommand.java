package io.ringkv.simulation;

import io.ringkv.hashing.Slots;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.config.Rules;
import io.ringkv.simulation.history.HistoryFile;
import io.ringkv.simulation.history.UsageLine;
import io.ringkv.simulation.settings.ClusterSettings;
import io.ringkv.simulation.settings.Fault;
import io.ringkv.simulation.settings.SimSettings;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.Callable;

/**
 * {@code kv sim}: replays one seed, runs a range of seeds, or runs a hunt: a mutation test that disables one safety
 * rule and searches for a seed that then violates an invariant.
 */
@Command(
        name = "kv sim",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description =
                "Runs whole clusters on a virtual clock, network and disk, injects faults, and checks the replies. The seed determines all settings of a run; options "
                        + "override single settings.",
        exitCodeListHeading = "Exit codes:%n",
        exitCodeList = {"0:every seed passed", "2:usage", "9:a seed failed, or a hunt found nothing"
        })
public final class SimCommand implements Callable<Integer> {
    private static final int FOUND_PROBLEMS = 9;
    private static final int NODES_MAX = 50;
    private static final int COORDINATORS_MAX = 7;

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "Run this one seed, and print its settings.")
    private @Nullable String seed;

    @Option(names = "--seeds", paramLabel = "A..B", description = "Run these seeds, both included.")
    private @Nullable String seeds;

    @Option(
            names = "--hunt",
            paramLabel = "RULE",
            description =
                    "Disable a safety rule, and run seeds until one violates an invariant (default: seeds "
                            + "1 to 500): ${COMPLETION-CANDIDATES}.",
            completionCandidates = RuleNames.class)
    private @Nullable String hunt;

    @Option(names = "--nodes", paramLabel = "N", description = "Number of storage nodes.")
    private @Nullable String nodes;

    @Option(names = "--replicas", paramLabel = "N", description = "Number of replicas of each key.")
    private @Nullable String replicas;

    @Option(
            names = "--coordinators",
            paramLabel = "N",
            description = "Number of coordinators, 1 to 7; an even number is no safer than one "
                    + "less.")
    private @Nullable String coordinators;

    @Option(
            names = "--slots",
            paramLabel = "N",
            description = "Number of slots, a power of two from 64 to 16384; fewer slots run "
                    + "faster.")
    private @Nullable String slots;

    @Option(names = "--clients", paramLabel = "N", description = "Number of clients.")
    private @Nullable String clients;

    @Option(
            names = "--faults",
            paramLabel = "LIST",
            description =
                    "Keep only these of the seed's faults, or none: ${COMPLETION-CANDIDATES}.",
            completionCandidates = FaultNames.class)
    private @Nullable String faults;

    @Option(
            names = "--seconds",
            paramLabel = "N",
            description = "Simulated seconds of faults for each seed (default: 60).")
    private @Nullable String seconds;

    @Option(names = "--minutes", paramLabel = "N", description = "The same in minutes.")
    private @Nullable String minutes;

    @Option(names = "--trace", description = "Print the trace even if the seed passes.")
    private boolean trace;

    @Option(
            names = "--no-shrink",
            description = "Do not search for minimal settings that reproduce a failure.")
    private boolean noShrink;

    @Option(
            names = "--history",
            paramLabel = "FILE",
            description = "With --seed: write the clients' requests and replies to a file for "
                    + "kv check-history.")
    private @Nullable String history;

    @Mixin
    private ScaleOptions scale = new ScaleOptions();

    private final PrintStream out = System.out;

    /** The names of the rules, for help and completion. */
    static final class RuleNames implements Iterable<String> {
        @Override
        public java.util.Iterator<String> iterator() {
            return Arrays.stream(Rule.values()).map(Rule::name).iterator();
        }
    }

    /** The names of the faults, for help and completion. */
    static final class FaultNames implements Iterable<String> {
        @Override
        public java.util.Iterator<String> iterator() {
            return Arrays.stream(Fault.values()).map(Fault::toString).iterator();
        }
    }

    public static void main(String[] args) {
        System.exit(commandLine().execute(args));
    }

    /** Returns the command line of {@code kv sim}. */
    public static CommandLine commandLine() {
        return UsageLine.of(new SimCommand());
    }

    /** The seeds to run, and the rules. */
    private record Plan(long from, long to, Rules rules) {}

    @Override
    public Integer call() {
        Plan plan;
        SimSettings first;
        try {
            if (scale.isRequested()) {
                scale.run(seed, nodes, duration(), out);
                return 0;
            }
            plan = plan();
            first = settingsFor(plan.from, plan.rules);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(new CommandLine(this), String.valueOf(e.getMessage()), e);
        }
        if (plan.from == plan.to) {
            out.println(first);
        }
        return run(plan);
    }

    private Plan plan() {
        if (seed != null && seeds != null) {
            throw new IllegalArgumentException(
                    "--seed and --seeds exclude each other; give one of them");
        }
        if (seconds != null && minutes != null) {
            throw new IllegalArgumentException(
                    "--seconds and --minutes exclude each other; give one of them");
        }
        if (history != null && history.isEmpty()) {
            throw new IllegalArgumentException(
                    "--history= names no file; write --history=run.jsonl");
        }
        if (history != null && seed == null) {
            throw new IllegalArgumentException(
                    "--history needs a single run; name its seed with --seed");
        }
        Rules rules = hunt == null ? Rules.ALL : Rules.without(rule(hunt));
        if (seed != null) {
            long singleSeed = OptionNumber.parse("--seed", seed, 0, Long.MAX_VALUE);
            return new Plan(singleSeed, singleSeed, rules);
        }
        String range = seeds == null ? "1..500" : seeds;
        int dots = range.indexOf("..");
        if (dots < 0) {
            throw new IllegalArgumentException("--seeds=" + range
                    + " is not a range from a first to a last seed; write --seeds=1..100");
        }
        long from = OptionNumber.parse("--seeds", range.substring(0, dots), 0, Long.MAX_VALUE);
        long to = OptionNumber.parse("--seeds", range.substring(dots + 2), 0, Long.MAX_VALUE);
        if (to < from) {
            throw new IllegalArgumentException("--seeds=" + range
                    + " is a descending range; write --seeds=" + to + ".." + from);
        }
        return new Plan(from, to, rules);
    }

    private static Rule rule(String name) {
        return Arrays.stream(Rule.values())
                .filter(rule -> rule.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("--hunt=" + name
                        + " is not a rule that can be disabled; choose one of "
                        + Arrays.toString(Rule.values())));
    }

    /** Returns the settings derived from the seed, with the options applied. */
    private SimSettings settingsFor(long number, Rules rules) {
        SimSettings settings = SimSettings.draw(number, duration(), rules);
        if (nodes != null || replicas != null) {
            int newNodes = nodes == null
                    ? settings.cluster().nodes()
                    : (int) OptionNumber.parse("--nodes", nodes, 1, NODES_MAX);
            int newReplicas = replicas == null
                    ? settings.cluster().replicas()
                    : (int) OptionNumber.parse("--replicas", replicas, 1, NODES_MAX);
            if (replicas != null && newReplicas > newNodes) {
                throw new IllegalArgumentException("--replicas=" + replicas + " is not valid: seed "
                        + number + " has " + newNodes + " nodes; give --nodes as well");
            }
            settings = settings.sized(newNodes, Math.min(newNodes, newReplicas));
        }
        if (coordinators != null) {
            settings = settings.coordinators(
                    (int) OptionNumber.parse("--coordinators", coordinators, 1, COORDINATORS_MAX));
        }
        if (slots != null) {
            settings = settings.cluster(settings.cluster().withSlots(powerOfTwo("--slots", slots)));
        }
        if (clients != null) {
            settings = settings.clients((int) OptionNumber.parse("--clients", clients, 1, 100));
        }
        if (faults != null) {
            settings = settings.faults(faultsNamed(faults));
        }
        return settings;
    }

    private static int powerOfTwo(String option, String text) {
        long number = OptionNumber.parse(option, text, ClusterSettings.SLOTS_MIN, Slots.COUNT);
        if (Long.bitCount(number) != 1) {
            throw new IllegalArgumentException(option + "=" + text
                    + " is not valid: it needs a power of two, such as "
                    + Long.highestOneBit(number));
        }
        return (int) number;
    }

    private long duration() {
        if (minutes != null) {
            return 60 * OptionNumber.parse("--minutes", minutes, 1, 10_000);
        }
        return seconds == null ? 60 : OptionNumber.parse("--seconds", seconds, 1, 600_000);
    }

    private static Set<Fault> faultsNamed(String list) {
        Set<Fault> faultsNamed = EnumSet.noneOf(Fault.class);
        if (!list.equals("none")) {
            for (String word : list.split(",", -1)) {
                faultsNamed.add(Fault.named(word));
            }
        }
        return faultsNamed;
    }

    private int run(Plan plan) {
        int failed = 0;
        // The last seed may be Long.MAX_VALUE, so the loop compares offsets from the first seed.
        for (long number = plan.from; number - plan.from <= plan.to - plan.from; number++) {
            long startedAt = System.nanoTime();
            Simulation.Outcome outcome = new Simulation(settingsFor(number, plan.rules)).run();
            print(outcome, System.nanoTime() - startedAt);
            write(outcome);
            failed += outcome.passed() ? 0 : 1;
            if (hunt != null && outcome.safetyViolated()) {
                out.println("rule " + hunt + " disabled: violation found by seed " + number);
                return 0;
            }
        }
        if (hunt != null) {
            out.println("rule " + hunt + " disabled: no violation in seeds " + plan.from + " to "
                    + plan.to);
            return FOUND_PROBLEMS;
        }
        out.println((plan.to - plan.from + 1) + " seeds, " + failed + " failed");
        return failed == 0 ? 0 : FOUND_PROBLEMS;
    }

    private void write(Simulation.Outcome outcome) {
        if (history != null) {
            try {
                HistoryFile.write(outcome.history(), Path.of(history));
            } catch (IOException e) {
                throw new ParameterException(
                        new CommandLine(this),
                        "--history=" + history + " cannot be written: " + e.getMessage()
                                + "; name a file in a writable directory",
                        e);
            }
        }
    }

    private void print(Simulation.Outcome outcome, long nanos) {
        if (trace) {
            outcome.trace().forEach(out::println);
        }
        out.printf(
                Locale.ROOT,
                "seed %d: %s, %d operations, %d%% overlapping, %d unknown, %d ms, fingerprint %016x%n",
                outcome.settings().seed(),
                outcome.passed() ? "passed" : "FAILED",
                outcome.operations(),
                outcome.overlapPercent(),
                outcome.unknown(),
                nanos / 1_000_000,
                outcome.fingerprint());
        if (!outcome.passed()) {
            Failure.of(outcome, noShrink || hunt != null).print(out);
        }
    }
}
