package io.ringkv.coordinator.core.liveness;

import io.ringkv.protocol.view.SlotSet;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;

/**
 * The slots that a primary hands off, by their next primary.
 *
 * @param slotsBySuccessor node id to slots
 */
public record HandoffRequest(Map<String, SlotSet> slotsBySuccessor) {

    /**
     * Parses the text form: a line for each next primary, with its id, a space and its slots.
     *
     * @throws IllegalArgumentException for other text
     */
    public static HandoffRequest parse(byte[] block) {
        Map<String, SlotSet> bySuccessor = new TreeMap<>();
        for (String line : new String(block, StandardCharsets.UTF_8).split("\n", -1)) {
            int space = line.indexOf(' ');
            if (space <= 0) {
                throw new IllegalArgumentException("not a node and its slots: " + line);
            }
            bySuccessor.put(line.substring(0, space), SlotSet.parse(line.substring(space + 1)));
        }
        return new HandoffRequest(bySuccessor);
    }
}
