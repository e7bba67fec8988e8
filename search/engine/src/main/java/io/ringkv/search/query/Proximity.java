package io.ringkv.search.query;

import io.ringkv.search.document.Positions;

/**
 * How close together the words of an intersection must be.
 *
 * @param slop how many other words may stand between them in total
 */
public record Proximity(int slop, boolean isInOrder) {
    public static final Proximity ANY = new Proximity(Integer.MAX_VALUE, false);
    static final Proximity PHRASE = new Proximity(0, true);

    /** @param lists the ascending positions of each word */
    boolean holdsFor(Positions[] lists) {
        int[] next = new int[lists.length];
        while (true) {
            int lowest = 0;
            int high = -1;
            for (int i = 0; i < lists.length; i++) {
                while (isInOrder && next[i] < lists[i].size() && lists[i].get(next[i]) <= high) {
                    next[i]++;
                }
                if (next[i] == lists[i].size()) {
                    return false;
                }
                high = Math.max(high, lists[i].get(next[i]));
                lowest = lists[i].get(next[i]) < lists[lowest].get(next[lowest]) ? i : lowest;
            }
            if (high - lists[lowest].get(next[lowest]) + 1 - lists.length <= slop) {
                return true;
            }
            next[lowest]++;
        }
    }
}
