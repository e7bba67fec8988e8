package io.ringkv.coordinator.core.group;

import io.ringkv.coordinator.core.connection.ConnectionOwner;
import io.ringkv.coordinator.port.LogMember;
import io.ringkv.coordinator.port.MetadataLog;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.actor.Network;

import org.jspecify.annotations.Nullable;

import java.util.function.Consumer;

/**
 * Checks a coordinator before it is added: whether it responds at its address, has the expected id, and waits for this
 * log. The log itself would retry for a long time and could not name the problem. One check runs at a time.
 */
public final class Introduction implements ConnectionOwner {
    private static final long TIMEOUT_NANOS = 2_000_000_000L;

    /** The log id reported by a coordinator that has not found its log yet. */
    private static final String NO_LOG = "-";

    private record Question(LogMember candidate, Consumer<Reply> answer, long deadline) {}

    private final Network network;
    private final MetadataLog log;
    private @Nullable Question open;
    private long link = -1;

    public Introduction(Network network, MetadataLog log) {
        this.network = network;
        this.log = log;
    }

    /** @param answer receives the candidate's {@code INFO} reply, or an error */
    void ask(long now, LogMember candidate, Consumer<Reply> answer) {
        open = new Question(candidate, answer, now + TIMEOUT_NANOS);
        link = network.connect(
                candidate.coordinator().host(), candidate.coordinator().port());
    }

    @Override
    public boolean owns(long connection) {
        return open != null && connection == link;
    }

    @Override
    public void connected(long connection) {
        // Any client may name a candidate, so the candidate gets no secret. Its reply proves
        // nothing; the log itself admits only members with the secret.
        network.request(connection, Request.of(Verb.INFO));
    }

    @Override
    public void reply(long connection, Reply reply) {
        Question question = open;
        if (question != null) {
            network.close(connection);
            end(question, judged(question.candidate, reply));
        }
    }

    @Override
    public void disconnected(long connection) {
        Question question = open;
        if (question != null) {
            end(question, absent(question.candidate));
        }
    }

    @Override
    public void tick(long now) {
        Question question = open;
        if (question != null && question.deadline <= now) {
            network.close(link);
            end(question, absent(question.candidate));
        }
    }

    private void end(Question question, Reply reply) {
        open = null;
        link = -1;
        question.answer.accept(reply);
    }

    private Reply judged(LogMember candidate, Reply greeting) {
        String where = candidate.coordinator().address();
        String id = candidate.id();
        if (greeting.isError()) {
            return wrong("the process at " + where + " does not belong to this cluster: "
                    + greeting.text());
        }
        if (!"coordinator".equals(greeting.field("role"))) {
            return wrong("a node answers at " + where + ", not a coordinator; nothing was changed."
                    + " Give the address that " + id + " was started with");
        }
        if (!id.equals(greeting.field("id"))) {
            return wrong("at " + where + " answers coordinator " + greeting.field("id") + ", not "
                    + id + "; nothing was changed. Give its own id, or its own address");
        }
        String theirs = greeting.field("log");
        if (theirs == null || theirs.equals(NO_LOG)) {
            return absent("coordinator " + id + " at " + where + " is still looking for its"
                    + " cluster; nothing was changed. Try again soon; its --peers must name the"
                    + " present coordinators");
        }
        return theirs.equals(log.id())
                ? greeting
                : wrong("coordinator " + id + " at " + where + " keeps another log; nothing was"
                        + " changed. Start it with an empty --data-dir, and --peers that name"
                        + " the present coordinators");
    }

    private static Reply absent(LogMember candidate) {
        return absent("no coordinator answers at " + candidate.coordinator().address()
                + "; nothing was changed. Start " + candidate.id()
                + " there first, with an empty --data-dir and --peers that name all of them");
    }

    private static Reply absent(String what) {
        return Reply.error(ErrorCode.UNAVAILABLE, what);
    }

    private static Reply wrong(String what) {
        return Reply.error(ErrorCode.BAD_ARGUMENT, what);
    }
}
