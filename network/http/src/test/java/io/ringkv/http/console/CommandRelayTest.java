package io.ringkv.http.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.access.Catalog;
import io.ringkv.model.actor.Network;
import io.ringkv.model.cluster.ViewReplies;
import io.ringkv.protocol.ErrorClass;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Push;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.actor.Actor;
import io.ringkv.protocol.view.EpochGaps;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.MemberState;
import io.ringkv.protocol.view.View;
import io.ringkv.runtime.MemberClient;
import io.ringkv.runtime.ServerLoop;
import io.ringkv.runtime.TestPorts;
import io.ringkv.runtime.tls.ServerTls;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

/** A coordinator's console passes commands on to nodes, over real sockets. */
@Timeout(60)
class CommandRelayTest {
    private static final String HOST = "127.0.0.1";

    private final List<AutoCloseable> resources = new ArrayList<>();
    private final List<Throwable> failures = new CopyOnWriteArrayList<>();
    private final List<String> written = new CopyOnWriteArrayList<>();
    private Catalog catalog = Catalog.NONE;

    /** Admits any server, and records each PUT. For the key "crash" it closes the server's connection instead of replying. */
    private final class Server implements Actor {
        private final Network network;
        private final View view;
        private long relay;

        Server(Network network, View view) {
            this.network = network;
            this.view = view;
        }

        @Override
        public void start(long now) {
            network.enforceCatalog(catalog);
        }

        @Override
        public void request(long now, long connection, long sequence, Request request) {
            if (request.verb() == Verb.HELLO) {
                relay = connection;
            } else if (request.verb() == Verb.PUT) {
                written.add(request.argument(0));
            }
            if (written.contains("crash")) {
                network.close(relay);
            } else {
                network.sendReply(
                        connection,
                        sequence,
                        request.verb() == Verb.GET_VIEW ? ViewReplies.view(view, -1) : Reply.ok());
            }
        }

        @Override
        public void accepted(long now, long connection) {}

        @Override
        public void connected(long now, long connection) {}

        @Override
        public void reply(long now, long connection, Reply reply) {}

        @Override
        public void push(long now, long connection, Push push) {}

        @Override
        public void disconnected(long now, long connection) {}

        @Override
        public void tick(long now) {}

        @Override
        public void endTurn(long now) {}
    }

    @BeforeEach
    void addUser() throws Exception {
        catalog = catalog.with("alice", List.of("on", "nopass", "~c*", "+set"));
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable resource : resources) {
            resource.close();
        }
        assertThat(failures).isEmpty();
    }

    private ServerLoop server(View view) throws IOException {
        ServerLoop loop = ServerLoop.create("test", Limits.DEFAULT, failures::add);
        resources.add(loop);
        loop.bind(HOST, 0);
        loop.run(new Server(loop.network(), view));
        return loop;
    }

    private int node() throws IOException {
        return server(View.none()).boundPort();
    }

    private Request runAs(String user, String lines) {
        return Request.builder(Verb.RUN_AS)
                .option(Option.POS, catalog.version())
                .argument(user)
                .argument(HOST)
                .value(lines.getBytes(StandardCharsets.UTF_8))
                .build();
    }

    private Reply relay(Request request, int... nodePorts) throws IOException {
        List<Member> nodes = IntStream.range(0, nodePorts.length)
                .mapToObj(i -> new Member(
                        "n" + i, "d" + i, 1, HOST, nodePorts[i], "", 1, MemberState.UP, 0, false))
                .toList();
        View view = new View("k1", "test", 1, 3, 100, nodes, List.of(), EpochGaps.NONE);
        ServerTls tls = ServerTls.open(null, "");
        MemberClient client = new MemberClient("", tls);
        resources.addAll(List.of(client, tls));
        return new CommandRelay(server(view), client).runAs(request).join();
    }

    @Test
    void the_first_reachable_node_runs_the_lines_with_the_permissions_of_the_user()
            throws IOException {
        Reply reply = relay(runAs("alice", "PUT city 1\nPUT other 2"), TestPorts.next(), node());

        assertThat(reply.block())
                .asString(StandardCharsets.UTF_8)
                .startsWith("OK\r\nERR AUTH NOT_AUTHORIZED");
        assertThat(written).containsExactly("city");
    }

    @Test
    void lines_with_an_unknown_outcome_are_not_sent_to_another_node() throws IOException {
        Reply reply = relay(runAs("alice", "PUT crash 1"), node(), node());

        assertThat(reply.errorClass()).isEqualTo(ErrorClass.UNKNOWN);
        assertThat(written).containsExactly("crash");
    }

    @Test
    void without_a_node_the_error_says_that_nothing_was_applied() throws IOException {
        Request put = runAs("alice", "PUT city 1");
        assertThat(List.of(relay(put), relay(put, TestPorts.next())))
                .allMatch(reply -> reply.errorClass() == ErrorClass.RETRY
                        && reply.text().contains("nothing was applied"));
    }

    @Test
    void a_node_refuses_an_unknown_user_and_a_login_against_outdated_users() throws Exception {
        Request outdated = runAs("alice", "PUT city 1");
        catalog = catalog.with("alice", List.of("resetpass"));

        assertThat(List.of(relay(outdated, node()), relay(runAs("bob", "PUT city 1"), node())))
                .allMatch(reply -> reply.isError(ErrorCode.STARTING));
        assertThat(written).isEmpty();
    }
}
