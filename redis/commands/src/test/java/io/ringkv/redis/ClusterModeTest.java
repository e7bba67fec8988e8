package io.ringkv.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.ringkv.model.access.Login;
import io.ringkv.model.cluster.ViewReplies;
import io.ringkv.protocol.AnyRequest;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Inbound;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Refusal;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.EpochGaps;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.MemberState;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.session.ClientState;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Tests a node's port for Redis Cluster clients, which route by slot themselves. */
class ClusterModeTest {
    private static final String N1 = "40b3eab63f3f1d4fa48e09559401c5ed4efceaa6";
    private static final String N2 = "40243476fcaaf8dca4d9eda7fde4232c5c18f75d";

    private final RespCodec codec = new RespCodec(
            new ClientState(7, "127.0.0.1:5", true),
            Login.ofServer(),
            Limits.DEFAULT,
            size -> true,
            () -> 0);
    private final ByteBuf in = Unpooled.buffer();
    private final ByteBuf out = Unpooled.buffer();
    private final List<AnyRequest> requests = new ArrayList<>();

    /** Sends inline commands, and returns the bytes of the replies. */
    private String replies(Function<Request, Reply> node, String... lines) {
        return replies(codec, node, lines);
    }

    private String replies(RespCodec target, Function<Request, Reply> node, String... lines) {
        for (String line : lines) {
            in.writeCharSequence(line + "\r\n", StandardCharsets.ISO_8859_1);
        }
        for (Inbound next = target.next(in); next != null; next = target.next(in)) {
            if (next instanceof AnyRequest any) {
                Request request = any.toText();
                requests.add(any);
                target.write(node.apply(request), out);
            } else if (next instanceof Refusal refusal && refusal.reply() != null) {
                target.write(refusal.reply(), out);
            }
        }
        return out.readCharSequence(out.readableBytes(), StandardCharsets.ISO_8859_1)
                .toString();
    }

    private static View.AssignedSlots assigned(String primary, String slots) {
        List<Disk> voters = List.of(new Disk("n1", "d"), new Disk("n2", "d"), new Disk("n3", "d"));
        return new View.AssignedSlots(
                new Assignment(3, primary, 1, voters, List.of(), false, List.of()),
                SlotSet.parse(slots));
    }

    private static Member member(String id, int port, MemberState state) {
        return new Member(id, "d", 1, "127.0.0.1", port, "", 1, state, 0, false);
    }

    /** Returns a view of three nodes, of which n3 runs a version without a cluster port. */
    private static View view(MemberState n2State) {
        return new View(
                "c",
                "",
                9,
                3,
                100,
                List.of(
                        member("n1", 5001, MemberState.UP).withClusterPort(15001),
                        member("n2", 5002, n2State).withClusterPort(15002),
                        member("n3", 5003, MemberState.UP)),
                List.of(
                        assigned("n1", "0-5,7"),
                        assigned("n2", "6,100-16383"),
                        assigned("n3", "8-99")),
                EpochGaps.NONE);
    }

    private static Reply n1(View view, Request request) {
        return ViewReplies.view(view, request.longOption(Option.IF_NEWER, -1))
                .with("node", "n1")
                .with("cluster-port", 15001);
    }

    private static Reply n1(Request request) {
        return n1(view(MemberState.UP), request);
    }

    private static String nodeEntry(int port, String id, String emptyMetadata) {
        return "*4\r\n$9\r\n127.0.0.1\r\n:" + port + "\r\n$40\r\n" + id + "\r\n" + emptyMetadata
                + "\r\n";
    }

    private static String slots(String emptyMetadata) {
        return "*4\r\n"
                + ("*3\r\n:0\r\n:5\r\n" + nodeEntry(15001, N1, emptyMetadata))
                + ("*3\r\n:6\r\n:6\r\n" + nodeEntry(15002, N2, emptyMetadata))
                + ("*3\r\n:7\r\n:99\r\n" + nodeEntry(15001, N1, emptyMetadata))
                + ("*3\r\n:100\r\n:16383\r\n" + nodeEntry(15002, N2, emptyMetadata));
    }

    @Test
    void everySlotIsNamedOnceWithItsPrimary() {
        assertThat(replies(ClusterModeTest::n1, "CLUSTER SLOTS")).isEqualTo(slots("*0"));
        replies(ClusterModeTest::n1, "HELLO 3");
        assertThat(replies(ClusterModeTest::n1, "cluster slots")).isEqualTo(slots("%0"));
    }

    private static String shard(String map2, String map7, String ranges, int port, String id) {
        return map2 + "\r\n$5\r\nslots\r\n" + ranges + "$5\r\nnodes\r\n*1\r\n" + map7
                + "\r\n$2\r\nid\r\n$40\r\n" + id + "\r\n$4\r\nport\r\n:" + port
                + "\r\n$2\r\nip\r\n$9\r\n127.0.0.1\r\n$8\r\nendpoint\r\n$9\r\n127.0.0.1\r\n"
                + "$4\r\nrole\r\n$6\r\nmaster\r\n$18\r\nreplication-offset\r\n:0\r\n"
                + "$6\r\nhealth\r\n$6\r\nonline\r\n";
    }

    private static String shards(String map2, String map7) {
        return "*2\r\n"
                + shard(map2, map7, "*4\r\n:0\r\n:5\r\n:7\r\n:99\r\n", 15001, N1)
                + shard(map2, map7, "*4\r\n:6\r\n:6\r\n:100\r\n:16383\r\n", 15002, N2);
    }

    @Test
    void shardsAreTheNodesWithTheirSlots() {
        assertThat(replies(ClusterModeTest::n1, "CLUSTER SHARDS")).isEqualTo(shards("*4", "*14"));
        replies(ClusterModeTest::n1, "HELLO 3");
        assertThat(replies(ClusterModeTest::n1, "CLUSTER SHARDS")).isEqualTo(shards("%2", "%7"));
    }

    @Test
    void nodesAreLinesOfText() {
        String text = N1 + " 127.0.0.1:15001@5001 myself,master - 0 0 9 connected 0-5 7-99\n" + N2
                + " 127.0.0.1:15002@5002 master - 0 0 9 connected 6 100-16383\n";
        assertThat(replies(ClusterModeTest::n1, "CLUSTER NODES"))
                .isEqualTo("$" + text.length() + "\r\n" + text + "\r\n");
        replies(ClusterModeTest::n1, "HELLO 3");
        assertThat(replies(ClusterModeTest::n1, "CLUSTER NODES"))
                .isEqualTo("=" + (text.length() + 4) + "\r\ntxt:" + text + "\r\n");
    }

    @Test
    void theStateIsOkWhileEverySlotHasAPrimaryThatIsUp() {
        assertThat(replies(ClusterModeTest::n1, "CLUSTER INFO"))
                .contains(
                        "cluster_state:ok\r\ncluster_slots_assigned:16384\r\ncluster_slots_ok:16384\r\n")
                .contains("cluster_slots_fail:0\r\ncluster_known_nodes:2\r\ncluster_size:2\r\n");
        Function<Request, Reply> n2Down = request -> n1(view(MemberState.DOWN), request);
        assertThat(replies(n2Down, "CLUSTER INFO"))
                .contains("cluster_state:fail\r\n", "cluster_slots_ok:99\r\n");
        assertThat(replies(n2Down, "CLUSTER NODES")).contains(" master,fail - 0 0 9 disconnected");
    }

    private static Function<Request, Reply> withAllSlotsOnN1(MemberState state) {
        View view = new View(
                "c",
                "",
                9,
                3,
                100,
                view(state).members(),
                List.of(assigned("n1", "0-16383")),
                EpochGaps.NONE);
        return request -> n1(view, request);
    }

    @Test
    void theOnlyPrimaryIsShownWithItsReplicas() {
        Function<Request, Reply> node = withAllSlotsOnN1(MemberState.UP);
        assertThat(replies(node, "CLUSTER NODES"))
                .contains(N2 + " 127.0.0.1:15002@5002 slave " + N1 + " 0 0 9 connected\n");
        assertThat(replies(node, "CLUSTER SLOTS"))
                .startsWith("*1\r\n*4\r\n")
                .containsSubsequence(N1, N2);
        assertThat(replies(node, "CLUSTER SHARDS"))
                .startsWith("*1\r\n")
                .containsSubsequence(N1, "master", N2, "replica");
    }

    @Test
    void aReplicaThatIsDownIsNotShown() {
        Function<Request, Reply> node = withAllSlotsOnN1(MemberState.DOWN);
        assertThat(replies(node, "CLUSTER NODES")).doesNotContain(N2);
        assertThat(replies(node, "CLUSTER INFO"))
                .contains("cluster_state:ok\r\n", "cluster_known_nodes:1\r\n");
    }

    @Test
    void aCoordinatorAndANodeThatHasNotJoinedReplyWithErrors() {
        Function<Request, Reply> alone = request -> n1(View.none(), request);
        assertThat(replies(alone, "CLUSTER SLOTS", "CLUSTER MYID"))
                .isEqualTo("-CLUSTERDOWN this node has not joined its cluster yet\r\n$40\r\n" + N1
                        + "\r\n");
        assertThat(replies(
                        request -> ViewReplies.view(view(MemberState.UP), -1),
                        "CLUSTER SLOTS",
                        "CLUSTER MYID"))
                .isEqualTo("-ERR This instance has cluster support disabled\r\n".repeat(2));
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", textBlock = """
                    CLUSTER KEYSLOT foo            => :12182
                    CLUSTER KEYSLOT foo{bar}       => :5061
                    CLUSTER KEYSLOT foo{}{bar}     => :8363
                    CLUSTER KEYSLOT                => -ERR wrong number of arguments for 'cluster|keyslot' command
                    CLUSTER SLOTS x                => -ERR wrong number of arguments for 'cluster|slots' command
                    CLUSTER                        => -ERR wrong number of arguments for 'cluster' command
                    CLUSTER FORGET                 => -ERR unknown subcommand 'FORGET'. Try CLUSTER HELP.
                    SELECT 0                       => +OK
                    SELECT 1                       => -ERR SELECT is not allowed in cluster mode
                    MGET a b                       => -CROSSSLOT Keys in request don't hash to the same slot
                    MSET {a}1 x b y                => -CROSSSLOT Keys in request don't hash to the same slot
                    DEL a b                        => -CROSSSLOT Keys in request don't hash to the same slot
                    READONLY                       => +OK
                    READWRITE                      => +OK
                    ASKING                         => +OK
                    """)
    void itRepliesLikeARedisClusterNode(String command, String expected) {
        assertThat(replies(ClusterModeTest::n1, command)).isEqualTo(expected + "\r\n");
        assertThat(requests).isEmpty();
    }

    @Test
    void itSaysThatItIsInClusterMode() {
        assertThat(replies(ClusterModeTest::n1, "HELLO"))
                .contains("$4\r\nmode\r\n$7\r\ncluster\r\n");
        assertThat(replies(request -> Reply.ok(), "INFO"))
                .contains("redis_mode:cluster\r\n", "cluster_enabled:1\r\n");
    }

    @Test
    void aClientIsRedirectedToThePrimaryOrToldToRetry() {
        Reply elsewhere = Reply.error(ErrorCode.NOT_PRIMARY, "another node serves this key; ask it")
                .with("node", "n2")
                .with("slot", 15495);
        assertThat(replies(request -> elsewhere.with("cluster-addr", "127.0.0.1:15002"), "GET a"))
                .isEqualTo("-MOVED 15495 127.0.0.1:15002\r\n");
        assertThat(replies(request -> elsewhere, "GET a"))
                .isEqualTo("-TRYAGAIN another node serves this key; ask it\r\n");
    }

    @Test
    void requestsAreMarkedAsRedirectableAndReadonlyReadsFromReplicas() {
        replies(request -> Reply.notFound(), "GET a", "READONLY", "GET b", "SET c 1", "READWRITE");
        replies(request -> Reply.notFound(), "GET d", "READONLY", "RESET", "GET e");
        assertThat(requests)
                .map(DataRequest.class::cast)
                .allMatch(request -> request.route().followsRedirects())
                .extracting(request -> request.toText().toString())
                .containsExactly(
                        "CALL GET a",
                        "CALL --level=one GET b",
                        "CALL SET c",
                        "CALL GET d",
                        "CALL GET e");
    }

    @Test
    void theMainPortAllowsCrossSlotKeysAndReportsTheClusterPorts() {
        RespCodec mainPortCodec = new RespCodec(
                new ClientState(8, "127.0.0.1:6", false),
                Login.ofServer(),
                Limits.DEFAULT,
                size -> true,
                () -> 0);
        assertThat(replies(
                        mainPortCodec, ClusterModeTest::n1, "*2\r\n$7\r\nCLUSTER\r\n$5\r\nSLOTS"))
                .isEqualTo(slots("*0"));
        requests.clear();
        replies(mainPortCodec, request -> Reply.ok(), "MGET a b");
        assertThat(requests).extracting(request -> request.toText().keyCount()).containsExactly(2);
    }
}
