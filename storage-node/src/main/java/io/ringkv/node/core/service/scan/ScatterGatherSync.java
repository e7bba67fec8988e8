package io.ringkv.node.core.service.scan;

import io.ringkv.model.request.ScanRequest;
import io.ringkv.node.core.service.rounds.Primaries;
import io.ringkv.protocol.Reply;

import java.util.List;

/** {@code WAIT_SYNC}. A client's writes may be in any slot, so the result is the lowest that any primary reports. */
final class ScatterGatherSync extends ScatterGatherRequest {
    private final String countedField;

    /** @param countedField the field of each part that counts the replicas */
    ScatterGatherSync(
            Primaries primaries, ScanRequest request, long deadline, String countedField) {
        super(primaries, request, deadline);
        this.countedField = countedField;
    }

    @Override
    Reply merge(List<Reply> parts) {
        return SyncWaits.reply(lowest(parts, SyncWaits.LOCAL_FIELD), lowest(parts, countedField));
    }

    static long lowest(List<Reply> parts, String field) {
        return parts.stream().mapToLong(part -> part.longField(field, 0)).min().orElseThrow();
    }

    @Override
    Reply resultOnTimeout() {
        return SyncWaits.reply(0, 0);
    }
}
