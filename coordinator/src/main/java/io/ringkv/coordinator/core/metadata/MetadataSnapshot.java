package io.ringkv.coordinator.core.metadata;

import io.ringkv.model.access.Catalog;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.TermReplicaSet;
import io.ringkv.protocol.view.View;
import io.ringkv.protocol.view.ViewCodec;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The text form of the whole metadata: a header, the histories, and the view in the form that nodes get. */
record MetadataSnapshot(
        long version,
        boolean writesSeen,
        PossibleLoss loss,
        Target target,
        Catalog catalog,
        View view,
        Map<SlotHistory, SlotSet> histories) {
    private static final String USERS = "users ";

    byte[] encode() {
        StringBuilder text = new StringBuilder("snapshot ")
                .append(version)
                .append(' ')
                .append(writesSeen)
                .append(' ')
                .append(loss.epoch())
                .append(' ')
                .append(loss.slots())
                .append('\n');
        text.append("target ").append(target.encode()).append('\n');
        if (catalog.version() > 0) {
            text.append(USERS).append(RecordCodec.toBase64(catalog)).append('\n');
        }
        histories.forEach((history, slots) -> {
            text.append("history ").append(slots).append(' ').append(history.active());
            history.replicaSets().forEach(replicaSet -> text.append(' ').append(replicaSet));
            text.append('\n');
        });
        return (text + new String(ViewCodec.encode(view), StandardCharsets.UTF_8))
                .getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Decodes a snapshot.
     *
     * @throws IllegalArgumentException with the invalid line, if the bytes are not a snapshot
     */
    static MetadataSnapshot decode(byte[] bytes) {
        Map<SlotHistory, SlotSet> histories = new LinkedHashMap<>();
        StringBuilder view = new StringBuilder();
        String[] lines = new String(bytes, StandardCharsets.UTF_8).split("\n", -1);
        Target target = Target.NONE;
        Catalog catalog = Catalog.NONE;
        for (int i = 1; i < lines.length; i++) {
            if (lines[i].startsWith("history")) {
                addHistory(new RecordLine(lines[i]), histories);
            } else if (lines[i].startsWith("target ")) {
                target = target(new RecordLine(lines[i]));
            } else if (lines[i].startsWith(USERS)) {
                catalog = RecordCodec.catalog(lines[i].substring(USERS.length()));
            } else {
                view.append(lines[i]).append('\n');
            }
        }
        RecordLine header = new RecordLine(lines[0]);
        if (!header.word().equals("snapshot")) {
            throw header.malformed();
        }
        long version = header.longNumber();
        boolean writesSeen = header.flag();
        PossibleLoss loss = new PossibleLoss(header.longNumber(), SlotSet.parse(header.word()));
        header.end();
        View decoded = ViewCodec.decode(view.toString().getBytes(StandardCharsets.UTF_8));
        return new MetadataSnapshot(version, writesSeen, loss, target, catalog, decoded, histories);
    }

    private static Target target(RecordLine line) {
        line.word();
        return Target.decode(line);
    }

    private static void addHistory(RecordLine line, Map<SlotHistory, SlotSet> histories) {
        if (!line.word().equals("history")) {
            throw line.malformed();
        }
        SlotSet slots = SlotSet.parse(line.word());
        long active = line.longNumber();
        List<TermReplicaSet> replicaSets = line.rest(() -> TermReplicaSet.parse(line.word()));
        SlotHistory history = new SlotHistory(active, replicaSets);
        histories.merge(history, slots, SlotSet::union);
    }
}
