package io.ringkv.simulation.history;

/**
 * How many of the possible orders a linearizability search tries. An unknown access is an operation whose outcome is
 * unknown.
 */
enum Effort {
    /**
     * Keeps a few configurations after each return, and uses unknown accesses only as a last resort. A remaining
     * configuration proves linearizability.
     */
    BEAM(Counting.EACH, 100, 2_000, 1),
    /** Keeps the few configurations after each return that used the fewest unknown accesses. */
    NARROW_BEAM_BY_UNKNOWNS(Counting.EACH, 8, 20, 1),
    /** Does the same with more configurations. */
    WIDE_BEAM_BY_UNKNOWNS(Counting.EACH, 40, 200, 1),
    /**
     * Keeps all configurations, and lets unknown accesses take effect any number of times. If even this relaxed search
     * fails, the history is not linearizable.
     */
    RELAXED_UNLIMITED(Counting.NONE, Integer.MAX_VALUE, Integer.MAX_VALUE, 1),
    /**
     * Keeps all configurations, and limits unknown accesses by their total weight. If this relaxed search fails, the
     * history is not linearizable. A final configuration that used only accesses that were called proves
     * linearizability.
     */
    RELAXED_BY_WEIGHT(Counting.WEIGHED, Integer.MAX_VALUE, Integer.MAX_VALUE, 1),
    /** Keeps the paths of lowest weight to each state. A remaining configuration proves linearizability. */
    LOWEST_WEIGHT(Counting.EACH, Integer.MAX_VALUE, Integer.MAX_VALUE, 2),
    /** Keeps every path that no other path dominates. */
    EXHAUSTIVE(Counting.EACH, Integer.MAX_VALUE, Integer.MAX_VALUE, Integer.MAX_VALUE);

    final Counting counting;
    final int beamWidth;
    final int stepsMax;
    final int pathsMax;

    /**
     * @param beamWidth the maximum number of configurations that are kept after a return
     * @param stepsMax the maximum number of configurations that are examined for a return, unless that finds none
     * @param pathsMax the maximum number of paths that are kept for one state
     */
    Effort(Counting counting, int beamWidth, int stepsMax, int pathsMax) {
        this.counting = counting;
        this.beamWidth = beamWidth;
        this.stepsMax = stepsMax;
        this.pathsMax = pathsMax;
    }
}
