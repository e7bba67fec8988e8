package io.ringkv.node.core.request.forward;

import static io.ringkv.node.core.ScriptedNode.KEY;
import static io.ringkv.node.core.TestViews.view;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ringkv.model.memory.Purpose;
import io.ringkv.node.core.Messages;
import io.ringkv.node.core.ScriptedNode;
import io.ringkv.node.core.ScriptedPrimary;
import io.ringkv.node.core.request.codec.ParsedLines;
import io.ringkv.node.core.request.codec.RequestFrame;
import io.ringkv.node.core.request.model.Forwarded;
import io.ringkv.node.core.request.retry.Attempt;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Status;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.RedisCommands;
import io.ringkv.redis.request.Action;
import io.ringkv.redis.request.CommandAction;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.request.Origin;
import io.ringkv.redis.request.PermissionCache;
import io.ringkv.redis.request.Route;
import io.ringkv.redis.wire.RespException;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import java.util.List;

/** When a primary in epoch 5 replies to a forwarded read without waiting for a confirmation. */
class ForwardedReadTest {
    private static final String OTHER_KEY = "{" + KEY + "}other";

    private final ScriptedPrimary primary = ScriptedPrimary.create();
    private final ScriptedNode node = primary.node;
    private long connection = ScriptedNode.from("n2");
    private boolean confirms = true;
    private long requests;

    /** Returns whether the reply came in the same turn. */
    private boolean forwardGet(long epoch, @Nullable Attempt attempt) {
        return forward(
                ParsedLines.typed(Request.of(Verb.GET, KEY.getBytes(UTF_8), null)), epoch, attempt);
    }

    private boolean forward(DataRequest read, long epoch, @Nullable Attempt attempt) {
        Forwarded header = new Forwarded(epoch, ScriptedNode.SECOND, 0, 0, attempt, confirms);
        Request forward = new RequestFrame(
                        ++requests, List.of(new RequestFrame.Entry(read, header)), 0)
                .toRequest();
        int before = node.network.pushes().size();
        node.turn(() -> node.core.request(node.now(), connection, requests, forward));
        return node.network.pushes().size() > before;
    }

    private Attempt attempt(boolean isPipelined) {
        return new Attempt(1, requests + 1, 1, 5, 0, isPipelined);
    }

    @Test
    void the_frame_of_a_voter_confirms_its_reads() {
        int confirmations = node.sentTo("n2", Verb.CONFIRM).size();

        assertThat(forwardGet(5, attempt(false))).isTrue();
        assertThat(forwardGet(5, attempt(true))).isTrue();
        assertThat(forwardGet(5, null)).isTrue();

        assertThat(node.sentTo("n2", Verb.CONFIRM)).hasSize(confirmations);
    }

    @Test
    void the_keys_of_an_mget_are_confirmed_after_the_read_unless_their_commits_are_compared()
            throws RespException {
        Action mget = new CommandAction(
                RedisCommands.TABLE.parse(List.of(
                        "MGET".getBytes(UTF_8), KEY.getBytes(UTF_8), OTHER_KEY.getBytes(UTF_8))),
                false);
        Route route = Route.DEFAULT.with(Route.Scope.PER_PRIMARY);

        assertThat(forward(new DataRequest(mget, route.withLastCommit(), Origin.DEFAULT), 5, null))
                .isTrue();
        assertThat(forward(new DataRequest(mget, route, Origin.DEFAULT), 5, null))
                .isFalse();
    }

    @Test
    void the_replies_of_one_turn_share_the_memory_budget() {
        node.client(Messages.put("x".repeat(200_000)));
        node.acknowledges("n2", 2);
        node.exhaust(Purpose.REPLIES).release(300_000);
        RequestFrame.Entry get = new RequestFrame.Entry(
                ParsedLines.typed(Messages.get().build()),
                new Forwarded(5, ScriptedNode.SECOND, 0, 0, null, true));
        Request twoGets = new RequestFrame(1, List.of(get, get), 0).toRequest();
        requests = 2;

        node.turn(() -> node.core.request(node.now(), connection, requests, twoGets));
        forwardGet(5, null);

        assertThat(node.repliesForwardedTo("n2"))
                .extracting(Reply::status)
                .containsExactly(Status.VALUE, Status.ERR, Status.VALUE);
    }

    @Test
    void any_shard_of_the_voters_process_confirms() {
        helloFrom("n2@1", 2);
        assertThat(forwardGet(5, attempt(false))).isTrue();

        helloFrom("n2@2", 7);
        assertThat(forwardGet(5, attempt(false))).as("another process").isFalse();

        helloFrom("n4", 2);
        assertThat(forwardGet(5, attempt(false))).as("another node").isFalse();
    }

    private void helloFrom(String shard, long incarnation) {
        connection += 100;
        assertThat(node.handshake(shard, incarnation, connection).isOk()).isTrue();
    }

    @Test
    void a_frame_confirms_only_if_it_says_so() {
        confirms = false;

        assertThat(forwardGet(5, null)).isFalse();
    }

    @Test
    void a_shard_confirms_nothing_once_another_shard_of_its_node_has_a_newer_view() {
        ScriptedNode sender = ScriptedNode.in(view(5, 5, "n2", "n2"));
        assertThat(sender.shared.epoch().get()).isEqualTo(5);
        sender.client(Request.builder(Verb.GET).argument(KEY));
        sender.shared.epoch().raise(6);
        sender.client(Request.builder(Verb.GET).argument(KEY));

        assertThat(sender.sentTo("n2", Verb.FORWARD))
                .extracting(frame -> RequestFrame.of(frame, new PermissionCache())
                        .entries()
                        .get(0)
                        .header()
                        .confirms())
                .containsExactly(true, false);
    }

    @Test
    void a_sender_with_a_newer_view_may_have_promised_a_later_term() {
        assertThat(forwardGet(6, null)).isFalse();
    }

    @Test
    void a_sender_whose_disk_is_unknown_is_no_voter() {
        node.disconnect(node.to("n2"));

        assertThat(forwardGet(5, null)).isFalse();
    }

    @Test
    void a_read_waits_for_the_commit_of_its_row() {
        primary.send("PUT " + KEY + " v");

        assertThat(forwardGet(5, attempt(false))).isFalse();

        primary.acknowledgeAndConfirm();
        assertThat(node.network.pushes()).hasSize(1);
    }

    @Test
    void only_the_first_request_of_a_pipeline_overtakes_a_write_to_another_key() {
        primary.send("PUT " + OTHER_KEY + " v");

        assertThat(forwardGet(5, attempt(false))).isTrue();
        assertThat(forwardGet(5, attempt(true))).isFalse();
        assertThat(forwardGet(5, null)).isFalse();
    }
}
