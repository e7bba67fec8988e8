package io.ringkv.integration.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;

import io.grpc.CallOptions;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import io.ringkv.grpc.GrpcCommand;
import io.ringkv.grpc.v1.GetRequest;
import io.ringkv.grpc.v1.GetResponse;
import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.Http;
import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.RespWire;
import io.ringkv.integration.harness.Tool;
import io.ringkv.integration.harness.Wire;
import io.ringkv.runtime.process.ServerCommand;
import io.ringkv.runtime.process.ServerMain;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.util.List;
import java.util.Map;

/** Each kind of ACL rule, through RESP, the text protocol, HTTP and gRPC. Clients are the user {@code default}. */
@Tag("process")
class RuleEnforcementTest {
    private static final String FCALL = "*3\r\n$7\r\nfcall f\r\n$0\r\n\r\n$1\r\n0\r\n";

    private static RealCluster cluster;
    private static RealServer node;

    @BeforeAll
    static void start() throws IOException {
        cluster = RealCluster.embedded(1);
        node = cluster.nodes().get(0);
        Await.until(
                "the last database is served",
                Tool.TIMEOUT,
                () -> text("GET --db=15 k").startsWith("NOT_FOUND"));
        assertThat(text("SET_USER admin on nopass ~* &* +@all")).startsWith("OK");
    }

    @AfterAll
    static void stop() throws IOException {
        cluster.close();
    }

    private static void restrict(String rules) throws IOException {
        assertThat(text("AUTH admin x\nSET_USER default reset on nopass ~* &* +@all " + rules))
                .doesNotContain("ERR");
    }

    private static String text(String lines) throws IOException {
        try (Wire wire = node.wire()) {
            return wire.send(lines + "\n").finishSending().readToEnd();
        }
    }

    /** Returns the last reply. */
    private static String resp(String commands) throws IOException {
        try (RespWire wire = new RespWire(node.port())) {
            String reply = "";
            for (String command : commands.split(", ", -1)) {
                reply = wire.call(command.split(" ", -1));
            }
            return reply;
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
            -ping; ECHO a; PING
            -ping +@connection -time; PING; TIME
            -@all -@connection -@slow; CLIENT SETNAME a; GET k
            -@all -client|setname; CLIENT ID; CLIENT SETNAME a
            -@dangerous +info -cluster; INFO server; CLUSTER COUNTKEYSINSLOT 1
            -@dangerous; PING; INFO server
            -@all +@read; SELECT 0, GET k; SELECT 1
            resetkeys ~a*; CONFIG SET timeout 0; CONFIG SET backup-retention 604800
            -hello -info; HELLO 2; INFO
            -select; GET k; SELECT 0
            -select +select|1; SELECT 1; SELECT 10
            -@all +select|1; SELECT 1; SELECT 2
            db=1,2; SELECT 2, SET k v; SET k v
            db=1; PUBLISH c m; SELECT 0
            db=1; SELECT 1, FLUSHDB; SELECT 1, FLUSHALL
            db=1; SELECT 1, KEYS *; KEYS *
            db=1; FUNCTION FLUSH; CLUSTER GETKEYSINSLOT 1 1
            db=0,1; MOVE k 1; MOVE k 2
            db=0,1; COPY k c DB 1; COPY k c DB 1 DB 2
            db=0,1; EVAL redis.call('move','k',1) 0; EVAL redis.call('move','k',2) 0
            resetdbs; PING; DBSIZE
            resetkeys %R~a* %W~a* %R~b* %W~bb*; INCR a; INCR bb
            """)
    void aRuleAllowsOneCommandAndDeniesAnother(String rules, String allowed, String denied)
            throws IOException {
        restrict(rules);

        assertThat(resp(allowed)).doesNotStartWith("-");
        assertThat(resp(denied)).containsPattern("^-NOPERM|user executing the script");
        assertThat(text("CALL " + denied.replace(", ", "\nCALL ")))
                .containsPattern("NOT_AUTHORIZED|user executing the script");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            -ping; INFO; INFO, PING
            -info; PING; INFO process
            -info; LIST_NODES; STATS
            -function|load; LIBRARIES DUMP; LIBRARIES --length=1 load REPLACE, x
            -function|flush; LIBRARIES DUMP; LIBRARIES --length=1 LOAD FLUSH, x
            -script|flush; SCRIPT EXISTS a; SCRIPT flush
            -script|kill; SCRIPT FLUSH; SCRIPT KILL
            -setrange; APPEND k v; APPEND --at=0 k v
            -@transaction; GET k; BATCH --count=1, GET k
            -@all +get; BATCH --count=1, GET k; BATCH --count=1, PUT k v
            -flushdb; DELETE_ALL k; DELETE_ALL
            -select; GET --db=0 k; GET --db=1 k
            -select; TTL k; TTL --db=1 k
            -select +select|1; CALL --resp=2 --db=1 TTL k; CALL --resp=2 --db=2 TTL k
            db=1; SELECT 1, PUT k v; SELECT 1, PUT --db=0 k v
            db=1; BATCH --db=1 --count=1, CALL TTL k; BATCH --count=1, CALL TTL k
            db=0; SCAN; SCAN --db=1
            db=0; COUNT; FOLLOW --db=1
            db=0; COUNT; FOLLOW --forwarded --epoch=1 NEXT x
            -incrbyfloat; INCR --by=2 n; INCR --by=1.5 n
            db=0; DELETE_ALL; BACKUP BEGIN
            """)
    void aRuleAllowsOneVerbAndDeniesAnother(String rules, String allowed, String denied)
            throws IOException {
        restrict(rules);

        assertThat(text(allowed.replace(", ", "\n"))).doesNotContain("ERR ");
        assertThat(text(denied.replace(", ", "\n"))).contains("NOT_AUTHORIZED");
    }

    @Test
    void theVerbEvalNeedsFcallForAFunctionAndEvalForALibraryOfItsOwn() throws IOException {
        restrict("-fcall");
        assertThat(eval(FCALL)).contains("lacks the permission +fcall");
        restrict("-eval");
        assertThat(eval(FCALL)).contains("Function not found");
        assertThat(eval(FCALL.replace("$0\r\n", "$1\r\nx"))).contains("lacks the permission +eval");
    }

    private static String eval(String block) throws IOException {
        return text("EVAL --length=" + block.length() + " k\n" + block);
    }

    @Test
    void aTransactionIsDiscardedIfItsSelectIsNoLongerAllowed() throws IOException {
        restrict("db=0,2");
        text("PUT kept v");
        try (Wire wire = node.wire()) {
            for (String line : List.of("MULTI", "SELECT 2", "DEL kept")) {
                assertThat(wire.call(line).isOk()).as(line).isTrue();
            }
            restrict("db=0");
            assertThat(wire.send("EXEC\n").finishSending().readToEnd())
                    .contains("EXECABORT", "database 2");
        }
        assertThat(text("GET kept")).doesNotContain("NOT_FOUND");
    }

    @Test
    void theListOfIndexesAndADryRunAgreeWithTheSearch() throws IOException {
        restrict("");
        assertThat(resp("FT.CREATE own PREFIX 1 app: SCHEMA t TAG")).startsWith("+OK");
        assertThat(resp("FT.CREATE foreign PREFIX 1 other: SCHEMA t TAG")).startsWith("+OK");
        restrict("resetkeys %R~app:*");

        assertThat(resp("FT._LIST")).contains("own").doesNotContain("foreign");
        assertThat(resp("ACL DRYRUN default FT.SEARCH own *")).startsWith("+OK");
        for (String refused : List.of(
                "FT.SEARCH foreign *",
                "FT.CURSOR READ foreign 1",
                "FT.ALIASUPDATE foreign own",
                "FT.DROPINDEX own DD",
                "FT.CREATE all SCHEMA t TAG")) {
            assertThat(resp(refused)).startsWith("-NOPERM");
            assertThat(resp("ACL DRYRUN default " + refused)).contains("no permissions");
        }
    }

    @Test
    void theMembersReportTheirProcessesOnlyWithThePermissionForInfo() throws IOException {
        restrict("+info");
        assertThat(Http.send(node, "GET", "/v1/members", "").body())
                .contains("\"process\"", "\"history\"");

        restrict("-info");
        assertThat(Http.send(node, "GET", "/v1/members", "").body())
                .contains(node.address())
                .doesNotContain("\"process\"", "\"history\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"db=0,1 -ping -info", "-select +select|1"})
    void httpAndGrpcReachOnlyTheAllowedDatabases(String rules) throws IOException {
        restrict(rules);

        assertThat(Http.send(node, "PUT", "/v1/keys/k?database=1", "v").statusCode())
                .isEqualTo(204);
        for (String route : List.of("keys/k", "keys", "follow")) {
            assertThat(Http.send(node, "GET", "/v1/" + route + "?database=2", "")
                            .statusCode())
                    .as(route)
                    .isEqualTo(403);
        }

        int port = Tool.freePort();
        GrpcCommand gateway = new GrpcCommand();
        assertThat(ServerMain.problems(
                        gateway, Map.of(), "--port=" + port, "--server=" + node.address()))
                .isEmpty();
        ServerCommand.Running running = gateway.start(failure -> {});
        ManagedChannel channel = Grpc.newChannelBuilderForAddress(
                        "127.0.0.1", port, InsecureChannelCredentials.create())
                .build();
        try {
            assertThat(get(channel, 1)).contains("\"v\"");
            assertThatThrownBy(() -> get(channel, 2)).hasMessageContaining("PERMISSION_DENIED");
        } finally {
            channel.shutdownNow();
            running.stop();
        }
    }

    static String get(ManagedChannel channel, int database) {
        MethodDescriptor<GetRequest, GetResponse> get = MethodDescriptor.newBuilder(
                        ProtoUtils.marshaller(GetRequest.getDefaultInstance()),
                        ProtoUtils.marshaller(GetResponse.getDefaultInstance()))
                .setType(MethodDescriptor.MethodType.UNARY)
                .setFullMethodName("ringkv.v1.KeyValue/Get")
                .build();
        return ClientCalls.blockingUnaryCall(
                        channel,
                        get,
                        CallOptions.DEFAULT,
                        GetRequest.newBuilder()
                                .setKey(ByteString.copyFromUtf8("k"))
                                .setDatabase(database)
                                .build())
                .toString();
    }

    @Test
    void rulesForDatabasesAreListedAndValidated() throws IOException {
        restrict("db=5 db=2,0");

        assertThat(resp("ACL LIST"))
                .contains(
                        "user default on nopass ~* &* db=0,2 +@all\r\n",
                        "user admin on nopass ~* &* +@all\r\n");
        assertThat(resp("ACL GETUSER default")).contains("databases\r\n$6\r\ndb=0,2");
        assertThat(resp("ACL DRYRUN default SELECT 1")).contains("access database 1");
        assertThat(text("GET --db=1 k")).contains("SET_USER default db=0,1,2");
        for (String rule : List.of("db=", "db=1,", "db=16", "db=-1", "+select|x", "-select|1")) {
            assertThat(resp("ACL SETUSER default " + rule))
                    .as(rule)
                    .startsWith("-ERR Error in ACL SETUSER");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "db=0, SELECT 1",
        "-select, SELECT 1",
        "-flushdb, FLUSHDB",
        "db=0, FLUSHALL",
        "-info, INFO",
        "-pubsub, PUBSUB NUMPAT"
    })
    void scriptsAndTransactionsNeedPermissionForCommandsWithoutKeys(String rules, String command)
            throws IOException {
        String script = "EVAL return(redis.call(unpack(ARGV))) 0 " + command;
        restrict("");
        assertThat(resp(script)).doesNotStartWith("-");
        resp("SET kept 1");
        restrict(rules);

        assertThat(resp(script)).startsWith("-ERR The user executing the script can't");
        assertThat(resp("MULTI, DEL kept, " + command + ", EXEC")).startsWith("-EXECABORT");
        assertThat(resp("EXISTS kept")).isEqualTo(":1\r\n");
    }
}
