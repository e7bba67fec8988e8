package io.ringkv.coordinator.core.loss;

import io.ringkv.coordinator.core.metadata.Decision;
import io.ringkv.coordinator.core.metadata.Metadata;
import io.ringkv.coordinator.core.metadata.MetadataRecord;
import io.ringkv.coordinator.core.metadata.PossibleLoss;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;

import java.util.List;

/** The report of a possible loss, which is part of {@code STATUS} until {@code ACKNOWLEDGE_LOSS} names it. */
public final class LossReport {
    private static final String TEXT = "these slots had no majority of intact stores after a power"
            + " cut or the loss of disks: the last writes before it may be lost. Check the data written at that time, and clear"
            + " this report with: kv acknowledge-loss";

    private final Metadata metadata;

    public LossReport(Metadata metadata) {
        this.metadata = metadata;
    }

    public Reply addedTo(Reply status) {
        PossibleLoss loss = metadata.loss();
        return loss.isNone()
                ? status
                : status.withItem(Item.of("NOTE")
                        .with("slots", loss.slots().size())
                        .with("epoch", loss.epoch())
                        .withText(TEXT));
    }

    /** Acknowledges the loss that the operator has read. A later loss is reported again. */
    public Decision acknowledge(Request request) {
        PossibleLoss loss = metadata.loss();
        if (loss.isNone()) {
            return Decision.refused("no loss is reported; there is nothing to acknowledge");
        }
        return request.argument(0).equals(Long.toString(loss.epoch()))
                ? new Decision(
                        List.of(new MetadataRecord.LossAcknowledged(loss.epoch())), Reply.ok())
                : Decision.refused("the loss that is reported is of epoch " + loss.epoch()
                        + "; read it with STATUS, then acknowledge that one");
    }
}
