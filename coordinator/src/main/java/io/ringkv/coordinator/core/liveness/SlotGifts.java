package io.ringkv.coordinator.core.liveness;

import io.ringkv.protocol.view.SlotSet;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;

/**
 * The slots that a primary hands off, by their next primary.
 *
 * @param slotsByHeir node id to slots
 */
public record SlotGifts(Map<String, SlotSet> slotsByHeir) {

    /**
     * Parses the text form: a line for each next primary, with its id, a space and its slots.
     *
     * @throws IllegalArgumentException for other text
     */
    public static SlotGifts parse(byte[] block) {
        Map<String, SlotSet> gifts = new TreeMap<>();
        for (String line : new String(block, StandardCharsets.UTF_8).split("\n", -1)) {
            int blank = line.indexOf(' ');
            if (blank <= 0) {
                throw new IllegalArgumentException("not a node and its slots: " + line);
            }
            gifts.put(line.substring(0, blank), SlotSet.parse(line.substring(blank + 1)));
        }
        return new SlotGifts(gifts);
    }
}
