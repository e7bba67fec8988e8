package io.ringkv.cli.command;

import io.ringkv.client.ScriptedServer;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** Base class for tests of {@code kv} against a coordinator with scripted replies. Its only node is n1. */
abstract class RebalanceTestBase extends InProcessKv {
    /** The epoch in the reply to a change; newer than the scripted server's view. */
    static final long NEWER_EPOCH = 4;

    final Deque<Reply> progress = new ArrayDeque<>();
    List<Request> received = List.of();
    int replicas = 3;

    /** Returns a REBALANCE reply with the slots that n1 holds and the replicas that remain to be moved. */
    static Reply progress(long slots, long copies, String mode) {
        return Reply.ok()
                .withItem(Item.of("NODE", "n1")
                        .with("slots", slots)
                        .with("comes", 0)
                        .with("goes", slots)
                        .with("needed", slots)
                        .with("then", 0)
                        .with("primaries-then", 0))
                .with("slots", Long.toString(copies))
                .with("copies", Long.toString(copies))
                .with("bytes", Long.toString(copies * 1_000))
                .with("moves", mode)
                .with("throttle", "0")
                .with("epoch", "3");
    }

    Reply coordinators = Reply.ok()
            .withItem(Item.of("COORDINATOR", "c1", "127.0.0.1:5000"))
            .with("leader", "c1");

    /** Returns the next REBALANCE reply; the last one is repeated. */
    Reply nextProgress() {
        Reply last = progress.getFirst();
        return progress.size() > 1 ? progress.removeFirst() : last;
    }

    @Nullable
    Reply reply(Request request, Reply changeReply) {
        return switch (request.verb()) {
            case STATUS ->
                Reply.ok()
                        .with("health", "HEALTHY")
                        .with("epoch", "3")
                        .with("nodes", "3")
                        .with("replicas", Integer.toString(replicas));
            case REBALANCE -> nextProgress();
            case LIST_COORDINATORS -> coordinators;
            default -> changeReply;
        };
    }

    int kvWithReply(Reply changeReply, String... args) throws IOException {
        out.reset();
        err.reset();
        try (ScriptedServer coordinator =
                ScriptedServer.coordinator(request -> reply(request, changeReply))) {
            server = coordinator.address().toString();
            int exitCode = kv(args);
            received = coordinator.requests();
            return exitCode;
        }
    }

    int kvWithSuccess(String... args) throws IOException {
        return kvWithReply(Reply.ok().with("epoch", NEWER_EPOCH), args);
    }

    Request received(Verb verb) {
        return received.stream().filter(r -> r.verb() == verb).findFirst().orElseThrow();
    }
}
