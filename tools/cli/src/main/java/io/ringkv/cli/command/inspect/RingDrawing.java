package io.ringkv.cli.command.inspect;

import io.ringkv.hashing.Slots;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.View;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Draws the slots of database 0 as a line of letters. Each letter stands for a range of slots, and names the node that
 * is primary of most of them.
 */
final class RingDrawing {
    private static final int CELLS = 64;
    private static final int BAR_CELLS = 40;
    private static final int SLOTS_PER_CELL = Slots.COUNT / CELLS;
    private static final String LETTERS = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";
    private static final char NONE = '.';

    private RingDrawing() {}

    static List<String> of(View view) {
        List<String> lines = new ArrayList<>();
        if (view.members().isEmpty()) {
            return lines;
        }
        int[] primaries = new int[view.members().size()];
        StringBuilder line = new StringBuilder("ring  ");
        for (int cell = 0; cell < CELLS; cell++) {
            line.append(letter(count(view, cell, primaries)));
        }
        lines.add("");
        lines.add(line.toString());
        lines.add("      0" + " ".repeat(CELLS - 6) + (Slots.COUNT - 1));
        for (int i = 0; i < primaries.length; i++) {
            int cells = Math.round((float) BAR_CELLS * primaries[i] / Slots.COUNT);
            String bar = "#".repeat(cells) + " ".repeat(BAR_CELLS - cells);
            lines.add("   " + letter(i) + "  [" + bar + "] "
                    + view.members().get(i).id());
        }
        return lines;
    }

    /**
     * Returns the index of the member that is primary of the most slots in a cell, or -1. Also adds the cell's slots to
     * the counts of their primaries.
     */
    private static int count(View view, int cell, int[] primaries) {
        int[] inCell = new int[primaries.length];
        for (int slot = cell * SLOTS_PER_CELL; slot < (cell + 1) * SLOTS_PER_CELL; slot++) {
            Member primary = view.primaryOf(slot);
            if (primary != null) {
                int index = view.members().indexOf(primary);
                inCell[index]++;
                primaries[index]++;
            }
        }
        int most = Arrays.stream(inCell).max().orElse(0);
        for (int i = 0; i < inCell.length; i++) {
            if (most > 0 && inCell[i] == most) {
                return i;
            }
        }
        return -1;
    }

    private static char letter(int index) {
        return index < 0 ? NONE : LETTERS.charAt(index % LETTERS.length());
    }
}
