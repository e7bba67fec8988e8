package io.ringkv.simulation.world;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The network partitions, as directed links that are cut, and the messages that wait for them to heal. No message is
 * lost; it only arrives late.
 */
public final class Partitions {
    private record Held(String link, Runnable action) {}

    private final Consumer<Runnable> scheduler;
    private final Set<String> cut = new LinkedHashSet<>();
    private final List<Held> held = new ArrayList<>();

    /** @param scheduler schedules a held action shortly after its link was healed */
    Partitions(Consumer<Runnable> scheduler) {
        this.scheduler = scheduler;
    }

    private static String link(SimHost from, SimHost to) {
        return from.machine() + ">" + to.machine();
    }

    /** Holds back everything from one host to the other. */
    public void cut(SimHost from, SimHost to) {
        cut.add(link(from, to));
    }

    /** Cuts both directions between two hosts. */
    public void cutBothWays(SimHost one, SimHost other) {
        cut(one, other);
        cut(other, one);
    }

    public boolean isCut(SimHost from, SimHost to) {
        return cut.contains(link(from, to));
    }

    public boolean any() {
        return !cut.isEmpty();
    }

    /** Holds the action back until this link is healed. */
    void hold(SimHost from, SimHost to, Runnable action) {
        held.add(new Held(link(from, to), action));
    }

    public void healAll() {
        cut.clear();
        release(waiting -> true);
    }

    /** Heals both directions between two hosts. Other cuts stay. */
    public void heal(SimHost one, SimHost other) {
        List<String> both = List.of(link(one, other), link(other, one));
        both.forEach(cut::remove);
        release(waiting -> both.contains(waiting.link));
    }

    private void release(Predicate<Held> which) {
        List<Held> free = held.stream().filter(which).toList();
        held.removeIf(which);
        free.forEach(waiting -> scheduler.accept(waiting.action));
    }
}
