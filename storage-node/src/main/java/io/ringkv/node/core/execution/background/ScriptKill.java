package io.ringkv.node.core.execution.background;

import io.ringkv.model.actor.Network;
import io.ringkv.node.core.cluster.peer.Peer;
import io.ringkv.node.core.cluster.peer.Peers;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.command.ScriptCall;
import io.ringkv.redis.request.Action;
import io.ringkv.redis.request.ScriptAction;

import java.util.List;

/** SCRIPT KILL: kills the scripts that run in the background, on all nodes. */
public final class ScriptKill {
    private static final String KILL = "KILL";
    /** The argument that limits the command to the scripts of the receiving node. */
    private static final String LOCAL_ONLY = "HERE";

    /** The reply field with the number of scripts that were killed. */
    private static final String KILLED_FIELD = "ended";

    private static final Request LOCAL_KILL_REQUEST =
            Request.builder(Verb.SCRIPT).argument(KILL).argument(LOCAL_ONLY).build();

    private final Network network;
    private final Peers peers;
    private final BackgroundRunner background;

    public ScriptKill(Network network, Peers peers, BackgroundRunner background) {
        this.network = network;
        this.peers = peers;
        this.background = background;
    }

    /** Returns the error for a request whose script was killed. */
    public static Reply replyTo(Action killed) {
        boolean isFunction = killed.hasScript() && firstScript(killed).function() != null;
        return Reply.error(
                ErrorCode.TOO_LARGE,
                "Script killed by user with " + (isFunction ? "FUNCTION" : "SCRIPT")
                        + " KILL; nothing was written");
    }

    /** Returns the script of a request that has one. The first one stands for all of a batch. */
    public static ScriptCall firstScript(Action action) {
        return action.parts().stream()
                .filter(ScriptAction.class::isInstance)
                .map(part -> ((ScriptAction) part).call())
                .findFirst()
                .orElseThrow();
    }

    public static boolean isKillRequest(Request request) {
        int count = request.arguments().size();
        return count > 0
                && request.argument(0).equalsIgnoreCase(KILL)
                && (count == 1 || count == 2 && request.argument(1).equals(LOCAL_ONLY));
    }

    public void request(long now, long connection, long sequence, Request request) {
        List<Peer> others = request.arguments().size() > 1
                ? List.of()
                : peers.all().stream().filter(Peer::ready).toList();
        PendingKill pending = new PendingKill(connection, sequence, others.size());
        pending.add(0, background.killScripts(now));
        others.forEach(peer -> peer.sendRequest(LOCAL_KILL_REQUEST, pending));
    }

    /** One client request and the nodes that it waits for. It completes as soon as one node has killed a script. */
    private final class PendingKill implements Peer.ReplyHandler {
        private final long connection;
        private final long sequence;
        private int repliesLeft;
        private boolean replied;

        PendingKill(long connection, long sequence, int repliesLeft) {
            this.connection = connection;
            this.sequence = sequence;
            this.repliesLeft = repliesLeft;
        }

        void add(int replies, long killed) {
            repliesLeft -= replies;
            if (!replied && (killed > 0 || repliesLeft == 0)) {
                replied = true;
                network.sendReply(connection, sequence, Reply.ok().with(KILLED_FIELD, killed));
            }
        }

        @Override
        public void reply(Reply reply) {
            add(1, reply.longField(KILLED_FIELD, 0));
        }

        @Override
        public void lost() {
            add(1, 0);
        }
    }
}
