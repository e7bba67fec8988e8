package io.ringkv.node.core.cluster.coordinator;

import io.ringkv.model.cluster.SlotTerms;
import io.ringkv.protocol.Reply;

import org.jspecify.annotations.Nullable;

/**
 * The terms that became active and that no coordinator has acknowledged yet. Only one report is in flight at a time
 * (rule T3).
 */
final class ActiveReport {
    private @Nullable SlotTerms unreported;
    private byte @Nullable [] encodedReport;
    private boolean sent;

    void add(int slot, long term) {
        if (unreported == null) {
            unreported = new SlotTerms();
        }
        unreported.add(slot, term);
    }

    /** Returns the report to send now. Returns null if there is none, or while a report is in flight. */
    byte @Nullable [] takeDue() {
        if (encodedReport == null && unreported != null) {
            encodedReport = unreported.encode();
            unreported = null;
        }
        if (encodedReport == null || sent) {
            return null;
        }
        sent = true;
        return encodedReport;
    }

    /** Completes the report, or schedules a retry if the coordinator did not accept it. */
    void onReply(Reply reply) {
        sent = false;
        encodedReport = reply.isOk() ? null : encodedReport;
    }

    void disconnected() {
        sent = false;
    }
}
