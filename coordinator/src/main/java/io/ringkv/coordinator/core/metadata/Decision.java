package io.ringkv.coordinator.core.metadata;

import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;

import java.util.List;

/**
 * The decision of a handler: records to append, and the reply once they are committed. A decision itself changes
 * nothing.
 */
public record Decision(List<MetadataRecord> records, Reply reply) {
    public Decision {
        records = List.copyOf(records);
    }

    /** Returns the target after these records. */
    public Target target(Target before) {
        Target target = before;
        for (MetadataRecord record : records) {
            if (record instanceof MetadataRecord.TargetSet set) {
                target = set.target();
            }
        }
        return target;
    }

    public static Decision replyOnly(Reply reply) {
        return new Decision(List.of(), reply);
    }

    /** Refuses an impossible or invalid request. */
    public static Decision refused(String reason) {
        return replyOnly(Reply.error(ErrorCode.BAD_ARGUMENT, reason));
    }
}
