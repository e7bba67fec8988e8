package io.ringkv.coordinator.server;

import io.ringkv.coordinator.port.LogMember;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.actor.RepeatedLogFilter;
import io.ringkv.protocol.codec.ProtocolException;
import io.ringkv.protocol.view.Coordinator;
import io.ringkv.protocol.view.View;
import io.ringkv.protocol.view.ViewCodec;
import io.ringkv.transport.process.Address;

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
    private static final long LOOK_AGAIN_NANOS = 200_000_000L;
    private static final long TRY_AGAIN_NANOS = 500_000_000L;

    private final LogMember self;
    private final List<LogMember> others;
    private final OtherCoordinator.Access access;
    private final RepeatedLogFilter said = new RepeatedLogFilter();
    private volatile boolean waiting;

    /** @param members the configured members, this one included */
    Joining(LogMember self, List<LogMember> members, OtherCoordinator.Access access) {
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
    record Found(@Nullable String log, boolean listed) {
        static final Found NOTHING = new Found(null, true);
    }

    /** Refuses to start if the others serve another cluster than this directory's. */
    void refuseForeign(String cluster) throws IOException {
        for (LogMember other : others) {
            Reply greeting;
            try (OtherCoordinator asked = access.connect(other.coordinator(), cluster)) {
                greeting = asked.greeting();
            } catch (IOException away) {
                continue;
            }
            if (greeting.isError(ErrorCode.WRONG_CLUSTER)) {
                throw new IOException("the data directory of " + self.id() + " belongs to cluster "
                        + cluster + ", and " + other.coordinator() + " serves another one: "
                        + greeting.text() + ". Give --peers of its own cluster, or start "
                        + self.id() + " with an empty --data-dir");
            }
            requireWelcome(other, greeting);
        }
    }

    private void requireWelcome(LogMember other, Reply greeting) throws IOException {
        if (greeting.isError()) {
            throw new IOException(
                    other.coordinator() + " refuses " + self.id() + ": " + greeting.text());
        }
        String id = greeting.field("id");
        if (id != null && !id.equals(other.id())) {
            throw new IOException("--peers says that " + other.coordinator() + " is "
                    + other.id() + ", but " + id + " answers there"
                    + "; give all coordinators the same --peers, and each its own --id");
        }
    }

    /** Waits until all others are running, or one of them has a log. */
    Found find() throws IOException {
        while (true) {
            int running = 0;
            for (LogMember other : others) {
                Found found = look(other);
                if (found != null && found.log != null) {
                    return found;
                }
                running += found == null ? 0 : 1;
            }
            if (running == others.size()) {
                return Found.NOTHING;
            }
            LockSupport.parkNanos(LOOK_AGAIN_NANOS);
        }
    }

    /** Returns null if the other coordinator does not respond. */
    private @Nullable Found look(LogMember other) throws IOException {
        Reply greeting;
        View view = View.none();
        try (OtherCoordinator asked = access.connect(other.coordinator(), "")) {
            greeting = asked.greeting();
            if (hasCluster(greeting)) {
                byte[] block = asked.ask(Request.of(Verb.GET_VIEW)).block();
                view = block == null ? view : ViewCodec.decode(block);
            }
        } catch (IOException away) {
            if (away.getCause() instanceof ProtocolException) {
                throw away;
            }
            // Its host name may also be unknown until it starts.
            say("waits for " + other.coordinator() + ", which does not answer yet: a new group"
                    + " begins once all of --peers are there");
            return null;
        }
        requireWelcome(other, greeting);
        if (!hasCluster(greeting)) {
            return Found.NOTHING;
        }
        if (view.coordinators().isEmpty()) {
            // The first leader of a log records the members at once.
            say("waits for " + other.coordinator() + ", which has a log and no leader yet;"
                    + " start the other coordinators");
            return null;
        }
        return new Found(greeting.field("log"), isListed(view));
    }

    private static boolean hasCluster(Reply greeting) {
        String cluster = greeting.field("cluster");
        return cluster != null && !cluster.isEmpty();
    }

    /**
     * Whether the view lists this coordinator. One with the same id at another address is another process, which may be
     * running.
     */
    private boolean isListed(View view) throws IOException {
        for (Coordinator one : view.coordinators()) {
            if (one.id().equals(self.id())) {
                requireHere(one);
                return true;
            }
        }
        return false;
    }

    private void requireHere(Coordinator listed) throws IOException {
        Address here = Address.parse(self.coordinator().address());
        if (!Address.parse(listed.address()).isSameAs(here)) {
            throw new IOException("the others know coordinator " + listed.id() + " at "
                    + listed.address() + ", but it is configured at " + here
                    + ". Give each coordinator its own --id. To move one, " + Coordinator.MOVING);
        }
    }

    /**
     * Removes this coordinator's earlier membership, so that the group no longer relies on the votes and entries of its
     * lost disk.
     */
    void leaveFirst() throws IOException {
        say("the others know " + self.id() + " already, but this directory is empty: it joins them"
                + " again as a new member");
        askUntilDone(
                Request.builder(Verb.REMOVE_COORDINATOR).argument(self.id()).build());
    }

    void enter() throws IOException {
        Coordinator here = self.coordinator();
        askUntilDone(Request.builder(Verb.ADD_COORDINATOR)
                .argument(here.id())
                .argument(here.host())
                .argument(Integer.toString(here.port()))
                .argument(Integer.toString(self.logPort()))
                .build());
    }

    /** Records that the log is running and an operator can add this coordinator. */
    void waitsToBeAdded() {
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
            } catch (IOException away) {
                LOG.debug("cannot report to {}: {}", other.coordinator(), away.getMessage());
            }
        }
    }

    private void askUntilDone(Request request) throws IOException {
        for (int tries = 0; ; tries++) {
            LogMember other = others.get(tries % others.size());
            Reply reply = tryAsk(other, request);
            if (reply != null && reply.isError(ErrorCode.BAD_ARGUMENT)) {
                throw new IOException(reply.text());
            }
            // An earlier attempt may have removed it already.
            if (reply != null && (reply.isOk() || reply.isError(ErrorCode.NOT_FOUND_NODE))) {
                return;
            }
            say(
                    reply == null
                            ? other.coordinator() + " does not answer"
                            : other.coordinator() + " says: " + reply.text());
            LockSupport.parkNanos(TRY_AGAIN_NANOS);
        }
    }

    private @Nullable Reply tryAsk(LogMember other, Request request) {
        try (OtherCoordinator asked = access.connect(other.coordinator(), "")) {
            return asked.ask(request);
        } catch (IOException away) {
            return null;
        }
    }

    private void say(String what) {
        if (said.noteIfNew(System.nanoTime(), what)) {
            LOG.info(what);
        }
    }
}
