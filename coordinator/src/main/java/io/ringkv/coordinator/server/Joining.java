package io.ringkv.coordinator.server;

import io.ringkv.coordinator.port.LogMember;
import io.ringkv.model.actor.RepeatedLogFilter;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.codec.ProtocolException;
import io.ringkv.protocol.view.Address;
import io.ringkv.protocol.view.Coordinator;
import io.ringkv.protocol.view.View;
import io.ringkv.protocol.view.ViewCodec;
import io.ringkv.runtime.process.Lookups;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * Finds the log of a coordinator that has peers. A new log is created only when all its members are running. Otherwise
 * a member with a lost disk could take part as if it had never voted or acknowledged anything. If the others already
 * have a log, this coordinator joins it as a new member.
 */
final class Joining {
    private static final Logger LOG = LoggerFactory.getLogger("io.ringkv.coordinator");
    private static final long POLL_NANOS = 200_000_000L;
    private static final long RETRY_NANOS = 500_000_000L;

    private final LogMember self;
    private final List<LogMember> others;
    private final CoordinatorClient.Access access;
    private final RepeatedLogFilter logFilter = new RepeatedLogFilter();
    private volatile boolean waiting;

    /** @param members the configured members, this one included */
    Joining(LogMember self, List<LogMember> members, CoordinatorClient.Access access) {
        this.self = self;
        this.others = members.stream()
                .filter(member -> !member.id().equals(self.id()))
                .toList();
        this.access = access;
    }

    /**
     * The id of the others' log, null if they create a new one with this coordinator; and whether this coordinator is
     * listed as a member.
     */
    record Discovery(@Nullable String log, boolean listed) {
        static final Discovery NEW_LOG = new Discovery(null, true);
    }

    /** Refuses to start if the others serve another cluster than this directory's. */
    void requireSameCluster(String cluster) throws IOException {
        for (LogMember other : others) {
            Reply helloReply;
            try (CoordinatorClient connection = access.connect(other.coordinator(), cluster)) {
                helloReply = connection.helloReply();
            } catch (IOException unreachable) {
                continue;
            }
            if (helloReply.isError(ErrorCode.WRONG_CLUSTER)) {
                throw new IOException("the data directory of " + self.id() + " belongs to cluster "
                        + cluster + ", and " + other.coordinator() + " serves another one: "
                        + helloReply.text() + ". Give it the --peers of its own cluster, or start "
                        + self.id() + " with an empty --data-dir");
            }
            requireAccepted(other, helloReply);
        }
    }

    private void requireAccepted(LogMember other, Reply helloReply) throws IOException {
        if (helloReply.isError()) {
            throw new IOException(
                    other.coordinator() + " refuses " + self.id() + ": " + helloReply.text());
        }
        String id = helloReply.field("id");
        if (id != null && !id.equals(other.id())) {
            throw new IOException("--peers says that " + other.coordinator() + " is "
                    + other.id() + ", but " + id + " answers there"
                    + "; give all coordinators the same --peers, and each its own --id");
        }
    }

    /** Waits until all others are running, or one of them has a log. */
    Discovery discoverLog() throws IOException {
        while (true) {
            int running = 0;
            for (LogMember other : others) {
                Discovery discovery = discover(other);
                if (discovery != null && discovery.log != null) {
                    return discovery;
                }
                running += discovery == null ? 0 : 1;
            }
            if (running == others.size()) {
                return Discovery.NEW_LOG;
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    /** Returns null if the other coordinator does not respond. */
    private @Nullable Discovery discover(LogMember other) throws IOException {
        Reply helloReply;
        View view = View.none();
        try (CoordinatorClient connection = access.connect(other.coordinator(), "")) {
            helloReply = connection.helloReply();
            if (hasCluster(helloReply)) {
                byte[] block = connection.call(Request.of(Verb.GET_VIEW)).block();
                view = block == null ? view : ViewCodec.decode(block);
            }
        } catch (IOException unreachable) {
            if (unreachable.getCause() instanceof ProtocolException) {
                throw unreachable;
            }
            // Its host name may also be unknown until it starts.
            logOnce("waits for " + other.coordinator() + ", which does not respond yet: a new group"
                    + " forms once all --peers are running");
            return null;
        }
        requireAccepted(other, helloReply);
        if (!hasCluster(helloReply)) {
            return Discovery.NEW_LOG;
        }
        if (view.coordinators().isEmpty()) {
            // The first leader of a log records the members at once.
            logOnce("waits for " + other.coordinator() + ", which has a log and no leader yet;"
                    + " start the other coordinators");
            return null;
        }
        return new Discovery(helloReply.field("log"), isListed(view));
    }

    private static boolean hasCluster(Reply helloReply) {
        String cluster = helloReply.field("cluster");
        return cluster != null && !cluster.isEmpty();
    }

    /**
     * Whether the view lists this coordinator. One with the same id at another address is another process, which may be
     * running.
     */
    private boolean isListed(View view) throws IOException {
        for (Coordinator member : view.coordinators()) {
            if (member.id().equals(self.id())) {
                requireSameAddress(member);
                return true;
            }
        }
        return false;
    }

    private void requireSameAddress(Coordinator listed) throws IOException {
        Address own = Address.parse(self.coordinator().address());
        if (!Lookups.isSame(Address.parse(listed.address()), own)) {
            throw new IOException("the others know coordinator " + listed.id() + " at "
                    + listed.address() + ", but it is configured at " + own
                    + ". Give each coordinator its own --id. To move one, "
                    + Coordinator.RELOCATION_ADVICE);
        }
    }

    /**
     * Removes this coordinator's earlier membership, so that the group no longer relies on the votes and entries of its
     * lost disk.
     */
    void removeOldMembership() throws IOException {
        logOnce("the others know " + self.id()
                + " already, but this directory is empty: it joins them"
                + " again as a new member");
        sendUntilDone(
                Request.builder(Verb.REMOVE_COORDINATOR).argument(self.id()).build());
    }

    void addSelf() throws IOException {
        Coordinator own = self.coordinator();
        sendUntilDone(Request.builder(Verb.ADD_COORDINATOR)
                .argument(own.id())
                .argument(own.host())
                .argument(Integer.toString(own.port()))
                .argument(Integer.toString(self.logPort()))
                .build());
    }

    /** Records that the log is running and an operator can add this coordinator. */
    void markWaiting() {
        waiting = true;
        LOG.info(
                "waits to be added to the coordinators: kv coordinators add {}", self.asArgument());
    }

    /** Reports to the others that this coordinator waits to be added, so that the status shows it. */
    void reportIfWaiting() {
        if (!waiting) {
            return;
        }
        for (LogMember other : others) {
            try {
                access.reportWaiting(other.coordinator(), self);
            } catch (IOException unreachable) {
                LOG.debug("cannot report to {}: {}", other.coordinator(), unreachable.getMessage());
            }
        }
    }

    private void sendUntilDone(Request request) throws IOException {
        for (int tries = 0; ; tries++) {
            LogMember other = others.get(tries % others.size());
            Reply reply = trySend(other, request);
            if (reply != null && reply.isError(ErrorCode.BAD_ARGUMENT)) {
                throw new IOException(reply.text());
            }
            // An earlier attempt may have removed it already.
            if (reply != null && (reply.isOk() || reply.isError(ErrorCode.NOT_FOUND_NODE))) {
                return;
            }
            logOnce(
                    reply == null
                            ? other.coordinator() + " does not answer"
                            : other.coordinator() + " says: " + reply.text());
            LockSupport.parkNanos(RETRY_NANOS);
        }
    }

    private @Nullable Reply trySend(LogMember other, Request request) {
        try (CoordinatorClient connection = access.connect(other.coordinator(), "")) {
            return connection.call(request);
        } catch (IOException unreachable) {
            return null;
        }
    }

    private void logOnce(String message) {
        if (logFilter.shouldLog(System.nanoTime(), message)) {
            LOG.info(message);
        }
    }
}
