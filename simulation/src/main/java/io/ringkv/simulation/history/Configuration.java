package io.ringkv.simulation.history;

/** A state of the linearizability search, with the unknown-outcome accesses that were used to reach it. */
record Configuration(SearchState state, UnknownUsage usage) {

    int value() {
        return state.value();
    }

    boolean done(int slot) {
        return state.done(slot);
    }

    boolean covered(int slot) {
        return state.covered(slot);
    }

    Configuration withState(SearchState other) {
        return new Configuration(other, usage);
    }

    Configuration without(int slot) {
        return withState(state.without(slot));
    }

    Configuration withUsage(UnknownUsage newUsage) {
        return new Configuration(state, newUsage);
    }
}
