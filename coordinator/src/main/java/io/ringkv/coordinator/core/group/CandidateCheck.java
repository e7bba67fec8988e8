package io.ringkv.coordinator.core.group;

import io.ringkv.coordinator.core.connection.Inquirer;
import io.ringkv.coordinator.port.LogMember;
import io.ringkv.coordinator.port.MetadataLog;
import io.ringkv.model.actor.Network;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import java.util.List;
import java.util.function.Consumer;

/**
 * Checks a coordinator before it is added: whether it responds at its address, has the expected id, and waits for this
 * log. The log itself would retry for a long time and could not name the problem.
 */
public final class CandidateCheck extends Inquirer {
    private static final long TIMEOUT_NANOS = 2_000_000_000L;

    /** The log id reported by a coordinator that has not found its log yet. */
    private static final String NO_LOG = "-";

    private final MetadataLog log;

    public CandidateCheck(Network network, MetadataLog log) {
        super(network);
        this.log = log;
    }

    /** @param onResult receives the candidate's {@code INFO} reply, or an error */
    void start(long now, LogMember candidate, Consumer<Reply> onResult) {
        // Any client may name a candidate, so the candidate gets no secret. Its reply proves
        // nothing; the log itself admits only members with the secret.
        inquire(
                network.connect(
                        candidate.coordinator().host(), candidate.coordinator().port()),
                now + TIMEOUT_NANOS,
                List.of(Request.of(Verb.INFO)),
                info -> onResult.accept(
                        info == null ? unavailable(candidate) : validate(candidate, info)));
    }

    private Reply validate(LogMember candidate, Reply info) {
        String where = candidate.coordinator().address();
        String id = candidate.id();
        if (info.isError()) {
            return invalid(
                    "the process at " + where + " does not belong to this cluster: " + info.text());
        }
        if (!"coordinator".equals(info.field("role"))) {
            return invalid(
                    "a node answers at " + where + ", not a coordinator; nothing was changed."
                            + " Give the address that " + id + " was started with");
        }
        if (!id.equals(info.field("id"))) {
            return invalid("at " + where + " answers coordinator " + info.field("id") + ", not "
                    + id + "; nothing was changed. Check the id and the address");
        }
        String candidateLog = info.field("log");
        if (candidateLog == null || candidateLog.equals(NO_LOG)) {
            return unavailable("coordinator " + id + " at " + where + " is still looking for its"
                    + " cluster; nothing was changed. Try again soon; its --peers must name the"
                    + " current coordinators");
        }
        return candidateLog.equals(log.id())
                ? info
                : invalid("coordinator " + id + " at " + where
                        + " belongs to another log; nothing was"
                        + " changed. Start it with an empty --data-dir, and --peers that name"
                        + " the current coordinators");
    }

    private static Reply unavailable(LogMember candidate) {
        return unavailable(
                "no coordinator answers at " + candidate.coordinator().address()
                        + "; nothing was changed. Start " + candidate.id()
                        + " there first, with an empty --data-dir and --peers that name all of them");
    }

    private static Reply unavailable(String message) {
        return Reply.error(ErrorCode.UNAVAILABLE, message);
    }

    private static Reply invalid(String message) {
        return Reply.error(ErrorCode.BAD_ARGUMENT, message);
    }
}
