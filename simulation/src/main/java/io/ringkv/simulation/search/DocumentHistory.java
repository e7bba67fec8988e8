package io.ringkv.simulation.search;

import io.ringkv.simulation.check.SafetyViolation;

import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * The states of one indexed key, which are numbered and written one at a time. The number decides whether the key exists, and
 * its color.
 */
final class DocumentHistory {
    private final String key;

    /** No later read may see an earlier state. State 0 is the absent key. */
    private int floor;

    private int newest;

    DocumentHistory(String key) {
        this.key = key;
    }

    static boolean exists(int state) {
        return state % 5 != 0;
    }

    static String color(int state) {
        return state % 4 < 2 ? "red" : "blue";
    }

    /** Moves the key up and down in a sorted result. */
    static int rank(int state) {
        return state * 7 % 11;
    }

    String key() {
        return key;
    }

    int floor() {
        return floor;
    }

    int beginWrite() {
        return ++newest;
    }

    void acknowledged() {
        floor = newest;
    }

    void refused() {
        if (floor == newest) {
            throw new SafetyViolation("a search has seen a write of " + key + " that was refused");
        }
        newest--;
    }

    /**
     * Records what a search has shown of the key.
     *
     * @param from the floor when the search began
     */
    void seen(int from, IntPredicate isPossible, String what) {
        int state = IntStream.rangeClosed(from, newest)
                .filter(isPossible)
                .findFirst()
                .orElseThrow(() -> new SafetyViolation("a search " + what + ", although " + key
                        + " had only the states " + from + " to " + newest));
        floor = Math.max(floor, state);
    }
}
