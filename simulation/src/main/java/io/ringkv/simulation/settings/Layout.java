package io.ringkv.simulation.settings;

import io.ringkv.coordinator.core.metadata.Colocation;
import io.ringkv.model.settings.CrossSlot;

/** How database 0 is placed and ordered at the start of a run. */
public enum Layout {
    /** A consistency group, as {@code kv server} starts. */
    COLOCATED(Colocation.ON, CrossSlot.STRICT),
    /** Spread over the ring, as a cluster of {@code kv coordinator} starts. */
    SPREAD(Colocation.OFF, CrossSlot.STRICT),
    RELAXED(Colocation.OFF, CrossSlot.RELAXED);

    private final Colocation colocation;
    private final CrossSlot crossSlot;

    Layout(Colocation colocation, CrossSlot crossSlot) {
        this.colocation = colocation;
        this.crossSlot = crossSlot;
    }

    public Colocation colocation() {
        return colocation;
    }

    public CrossSlot crossSlot() {
        return crossSlot;
    }
}
