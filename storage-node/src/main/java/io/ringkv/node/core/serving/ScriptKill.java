package io.ringkv.node.core.serving;

import io.ringkv.node.core.cluster.Peer;
import io.ringkv.node.core.cluster.Peers;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.actor.Network;

import java.util.List;

/** SCRIPT KILL: kills the scripts that run in the background, on all nodes. */
public final class ScriptKill {
    private static final String KILL = "KILL";
    /** The argument that limits the command to the scripts of the receiving node. */
    private static final String HERE = "HERE";

    /** The reply field with the number of scripts that were killed. */
    private static final String ENDED = "ended";

    private static final Request TO_NODE =
            Request.builder(Verb.SCRIPT).argument(KILL).argument(HERE).build();

    private final Network network;
    private final Peers peers;
    private final LongOperations longOnes;

    ScriptKill(Network network, Peers peers, LongOperations longOnes) {
        this.network = network;
        this.peers = peers;
        this.longOnes = longOnes;
    }

    public static boolean isMeant(Request request) {
        int count = request.arguments().size();
        return count > 0
                && request.argument(0).equalsIgnoreCase(KILL)
                && (count == 1 || count == 2 && request.argument(1).equals(HERE));
    }

    public void request(long now, long connection, long sequence, Request request) {
        List<Peer> others = request.arguments().size() > 1
                ? List.of()
                : peers.all().stream().filter(Peer::ready).toList();
        Asked asked = new Asked(connection, sequence, others.size());
        asked.add(0, longOnes.kill(now));
        others.forEach(peer -> peer.sendRequest(TO_NODE, asked));
    }

    /** One client request and the nodes that it waits for. It completes as soon as one node has killed a script. */
    private final class Asked implements Peer.ReplyHandler {
        private final long connection;
        private final long sequence;
        private int left;
        private boolean answered;

        Asked(long connection, long sequence, int left) {
            this.connection = connection;
            this.sequence = sequence;
            this.left = left;
        }

        void add(int heard, long ended) {
            left -= heard;
            if (!answered && (ended > 0 || left == 0)) {
                answered = true;
                network.sendReply(connection, sequence, Reply.ok().with(ENDED, ended));
            }
        }

        @Override
        public void reply(Reply reply) {
            add(1, reply.longField(ENDED, 0));
        }

        @Override
        public void lost() {
            add(1, 0);
        }
    }
}
