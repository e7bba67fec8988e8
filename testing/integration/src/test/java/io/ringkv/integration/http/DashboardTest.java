package io.ringkv.integration.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.Http;
import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.Tool;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Tests the console in a real browser. Screenshots go to {@code target}. The last tests change the cluster. */
@Tag("process")
@Tag("machine")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("full")
class DashboardTest {
    private static final String MARKUP = "<img/src=x/onerror=document.title=1>";
    private static final String TYPE = "application/x-ringkv";

    private static RealCluster cluster;
    private static RealServer node;

    @BeforeAll
    static void start() throws IOException {
        cluster = RealCluster.embedded(
                3, new RealCluster.Options(Map.of("KV_SLOW_AFTER", "0"), List.of(), List.of()));
        node = cluster.nodes().get(0);
        assertThat(commands("""
                        CALL SET session:1 text EX 3600
                        HSET user:1 name Ada
                        RPUSH jobs first %s
                        SADD tags red
                        ZADD scores 2.5 bob
                        XADD log 1-1 level info
                        JSON.SET order $ [9007199254740993,[true]]
                        CALL SET %s v
                        SETRANGE big 500000 %s
                        SETRANGE big 65535 €
                        """.formatted(MARKUP, MARKUP, "x".repeat(20_000))))
                .doesNotContain("ERR");
    }

    @AfterAll
    static void stop() throws IOException {
        cluster.close();
    }

    private static String commands(String lines) {
        return commands(node, lines);
    }

    private static String commands(RealServer server, String lines) {
        return Http.send(server, "POST", "/v1/commands", lines, "Content-Type", TYPE)
                .body();
    }

    private static void browse(RealServer server, String steps) throws IOException {
        Tool.Result result = Tool.run(
                cluster.dir(),
                steps.replace("URL", "http://127.0.0.1:" + server.httpPort())
                        .replace(
                                "TARGET",
                                Tool.ROOT.resolve("testing/integration/target").toString()),
                Duration.ofMinutes(5),
                List.of(
                        "node",
                        Tool.ROOT
                                .resolve("testing/integration/src/test/resources/browser.mjs")
                                .toString(),
                        Files.createTempDirectory(cluster.dir(), "browser").toString()));
        assertThat(result.exitCode()).as(result.err()).isZero();
    }

    @Test
    @Order(1)
    void the_keys_page_shows_every_type_as_text_and_the_prompt_runs_commands() throws IOException {
        browse(node, """
                size 1280 700
                open URL/#keys
                until /string\\ssession:1\\s\\d+ min/.test(text('keys')) && text('keys').includes('<img/src=x')
                run click('user:1')
                until /name\\sAda/.test(text('elements'))
                run click('tags')
                until text('elements').includes('red')
                run click('scores')
                until /bob\\s2.5/.test(text('elements'))
                run click('log')
                until /1-1\\slevel: info/.test(text('elements'))
                run click('order')
                until text('elements').includes('  9007199254740993,')
                run click('jobs')
                until text('elements').includes('<img/src=x') && document.images.length === 0
                screenshot TARGET/console-keys.png
                run $('ttl').value = 7200; click('Set TTL')
                until text('value-status').includes('expires in 2.0 h')
                run click('Delete')
                until text('keys').includes('tags') && !text('keys').includes('jobs')
                run click('Find big keys')
                until /string\\sbig/.test($('keys').tBodies[0].rows[0].innerText) && /^The biggest of 8 keys$/.test(text('search-status'))
                run click('big')
                until !$('more-elements').hidden
                run $('more-elements').click()
                until $('elements').textContent.includes('€')
                open URL/#commands
                run $('lines').value = 'SELECT 2'; click('Run')
                until $('prompt-database').value === '2'
                run for (const line of ['MULTI', 'INCRBY n 41', 'INCR n', 'EXEC']) { $('lines').value += line; click('Run') }
                until text('replies').includes('* 2 42')
                run $('lines').value = 'SCAN 0'; click('Run')
                until text('replies').includes('* 2.1 n')
                """);
        assertThat(commands("GET --db=2 n")).contains("42");
    }

    @Test
    @Order(1)
    void the_console_lists_the_search_indexes_and_runs_a_query() throws IOException {
        assertThat(commands("FT.CREATE people PREFIX 1 user: SCHEMA name TEXT"))
                .doesNotContain("ERR");
        browse(node, """
                size 1280 600
                open URL/#indexes
                until /people\\sHASH user:\\*\\sname TEXT\\s1\\s.*ready/.test(text('indexes'))
                run click('people')
                until text('query-status') === 'Matching keys: 1' && /user:1[^]*name Ada/.test(text('hits'))
                screenshot TARGET/console-indexes.png
                run $('query').value = '@age:[1 2]'; click('Run query')
                until text('query-status').includes('Unknown field')
                """);
    }

    @Test
    @Order(1)
    void another_site_cannot_run_commands() throws IOException {
        browse(node, """
                open URL/livez
                run window.target = 'URL/v1/commands'.replace('127.0.0.1', 'localhost')
                until fetch(target, { method: 'POST', body: 'PUT forged 1', mode: 'no-cors', headers: { 'Content-Type': 'application/x-ringkv' } }).then(() => false, () => true)
                until fetch(target, { method: 'POST', body: 'PUT forged 2', headers: { 'Content-Type': 'application/x-ringkv' } }).then(() => false, () => true)
                """);
        assertThat(commands("GET forged")).startsWith("NOT_FOUND");
        assertThat(Http.send(node, "POST", "/v1/commands", "PING", "Content-Type", "text/plain")
                        .statusCode())
                .isEqualTo(415);
    }

    @Test
    @Order(1)
    void commands_over_http_are_bounded_and_cannot_act_as_a_server() {
        for (String line : List.of(
                "HELLO --role=node 1", "SUBSCRIBE news", "MONITOR", "FOLLOW", "BLPOP none 0")) {
            assertThat(commands(line)).as(line).contains("needs a connection that stays open");
        }
        assertThat(commands(
                        "LOG_LEVEL debug\nCLIENTS\nRUN_AS --pos=99 --length=4 default here\nPING"))
                .matches("(?s)(ERR AUTH NOT_AUTHORIZED[^\n]*\n){3}");
        assertThat(commands("GET big\n".repeat(5) + "PUT later 1"))
                .endsWith("no later one was executed\r\n");
        assertThat(commands("GET later")).startsWith("NOT_FOUND");
    }

    @Test
    @Order(2)
    void a_coordinator_shows_the_totals_servers_hot_keys_and_moves_of_the_cluster()
            throws IOException {
        assertThat(commands(cluster.coordinator(), "rebalance pause")).startsWith("OK");
        RealServer added = cluster.join();
        ScheduledExecutorService load = Executors.newSingleThreadScheduledExecutor();
        try {
            var unused = load.scheduleWithFixedDelay(
                    () -> commands(("GET " + MARKUP + "\n").repeat(50)),
                    0,
                    200,
                    TimeUnit.MILLISECONDS);
            browse(cluster.coordinator(), """
                    size 1280 1200
                    open URL/
                    until /keys\\s9\\s/.test(text('totals')) && /requests.s\\s[1-9]/.test(text('totals'))
                    until /n1\\s● up.*B of .*B of /.test(text('servers')) && /c1 coordinator\\s● leader.*MiB of/.test(text('servers'))
                    until /4 of 4 nodes up\\s0 under-replicated/.test(text('summary'))
                    until text('events').includes('%s is UP') && text('moves').includes('moves are paused')
                    until text('hot').includes('<img/src=x') && text('slow').includes('GET') && document.images.length === 0
                    run $('dies-n1').click()
                    until text('ring-hint').includes('If n1 dies, the other nodes take over')
                    screenshot TARGET/console-wide.png
                    size 400 2400
                    screenshot TARGET/console-phone.png
                    open URL/#keys
                    until text('keys').includes('user:1')
                    """.formatted(added.name()));
        } finally {
            load.shutdown();
        }
    }

    @Test
    @Order(3)
    void the_console_has_only_the_permissions_of_its_user() throws IOException {
        assertThat(commands("""
                        ACL SETUSER reader on >a-long-password ~user:* +@read +info
                        ACL SETUSER admin on >another-password ~* &* +@all
                        ACL SETUSER default off
                        """)).doesNotContain("ERR");
        Await.until(
                "a login is needed",
                Tool.TIMEOUT,
                () -> commands("GET user:1").contains("NOT_LOGGED_IN"));
        assertThat(Http.send(node, "GET", "/v1/members", "").statusCode()).isEqualTo(401);
        Await.until(
                "the coordinator runs commands only after a login",
                Tool.TIMEOUT,
                () -> commands(cluster.coordinator(), "GET user:1").contains("NOT_LOGGED_IN"));
        browse(cluster.coordinator(), """
                login reader a-long-password
                open URL/
                until text('servers').includes('MiB of') && text('hot').includes('needs the permission') && !text('events').includes('UP')
                open URL/#keys
                until text('keys').includes('session:1')
                run click('session:1')
                until /permission|pattern/i.test(text('value-status'))
                run click('user:1')
                until text('elements').includes('Ada')
                run click('Delete')
                until /permission/.test(text('value-status'))
                open URL/#commands
                run $('lines').value = 'FLUSHALL\\nHGET user:1 name'; click('Run')
                until /permission[^]*Ada/.test(text('replies'))
                run $('lines').value = 'DRAIN n1'; click('Run')
                until text('replies').includes('lacks the permission +drain')
                """);
    }
}
