package io.ringkv.simulation.history;

import java.util.Arrays;
import java.util.List;

/**
 * Prunes writes with an unknown outcome that no linearization needs: every linearization with such a write is also
 * valid without it. Such a write can matter in two ways. A later access may observe its value. Or a compare-and-set may
 * fail because the write replaced the expected value. If neither can follow, the write is removed. The search would
 * find the same result, at a higher cost.
 */
final class Unneeded {
    private final List<Act> acts;
    private final long[] lastWanted;
    private final long[] lastRefused;
    private long lastRefusal = Long.MIN_VALUE;

    Unneeded(List<Act> acts, int values) {
        this.acts = acts;
        lastWanted = new long[values];
        lastRefused = new long[values];
        Arrays.fill(lastWanted, Long.MIN_VALUE);
        Arrays.fill(lastRefused, Long.MIN_VALUE);
    }

    void remove() {
        for (Act act : acts) {
            long until = act.known() ? act.operation().returned() : Long.MAX_VALUE;
            if (act.wants() && act.observes() < lastWanted.length) {
                lastWanted[act.observes()] = Math.max(lastWanted[act.observes()], until);
            } else if (act.kind() == Act.Kind.DIFFERS) {
                lastRefused[act.observes()] = Math.max(lastRefused[act.observes()], until);
                lastRefusal = Math.max(lastRefusal, until);
            }
        }
        acts.removeIf(act -> !act.known() && !needed(act));
    }

    private boolean needed(Act act) {
        long refused = act.kind() == Act.Kind.SWAP ? lastRefused[act.observes()] : lastRefusal;
        return Math.max(refused, lastWanted[act.writes()]) >= act.operation().called();
    }
}
