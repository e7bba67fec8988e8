package io.ringkv.simulation;

import io.ringkv.simulation.settings.Fault;
import io.ringkv.simulation.settings.SimSettings;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Searches for minimal settings that still fail: fewer kinds of faults, less time, fewer clients. */
final class Shrinker {
    private final Predicate<SimSettings> fails;

    /** @param fails runs the settings, and returns whether the run fails */
    Shrinker(Predicate<SimSettings> fails) {
        this.fails = fails;
    }

    /** Makes a few dozen runs, each of which drops one setting that the failure may not need. */
    SimSettings shrink(SimSettings failing) {
        SimSettings minimal = withoutUnneededFaults(failing);
        for (long seconds = minimal.seconds() / 2; seconds >= 5; seconds /= 2) {
            SimSettings shorter = minimal.seconds(seconds);
            if (!fails.test(shorter)) {
                break;
            }
            minimal = shorter;
        }
        for (int clients = minimal.workload().clients() - 1; clients >= 1; clients--) {
            SimSettings fewer = minimal.clients(clients);
            if (!fails.test(fewer)) {
                break;
            }
            minimal = fewer;
        }
        return withoutUnneededFaults(minimal);
    }

    private SimSettings withoutUnneededFaults(SimSettings failing) {
        Set<Fault> needed = EnumSet.noneOf(Fault.class);
        needed.addAll(failing.faults().meanNanos().keySet());
        for (Fault fault : List.copyOf(new ArrayList<>(needed))) {
            needed.remove(fault);
            if (!fails.test(failing.faults(needed))) {
                needed.add(fault);
            }
        }
        return failing.faults(needed);
    }
}
