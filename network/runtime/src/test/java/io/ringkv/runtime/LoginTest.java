package io.ringkv.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.access.Catalog;
import io.ringkv.model.access.PasswordRule;
import io.ringkv.protocol.Limits;
import io.ringkv.runtime.auth.PasswordHash;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Users log in on real connections, while the requests after the login wait. */
class LoginTest {
    private static final int TIMEOUT_MILLIS = 30_000;

    private final ServerLoop loop = ServerLoop.create("test", Limits.DEFAULT, failure -> {});
    private Catalog catalog = Catalog.NONE;

    @BeforeEach
    void start() throws Exception {
        PasswordRule rule = PasswordRule.of(">pw");
        catalog = Catalog.NONE
                .with(
                        "alice",
                        List.of(
                                "on",
                                rule.with(PasswordHash.of(rule.digest(), PasswordHash.newSalt())),
                                "~a*",
                                "+get"))
                .with("default", List.of("off"));
        loop.bind("127.0.0.1", 0);
        loop.run(new TestActor(loop.network(), 0));
        enforceCatalog(catalog);
    }

    @AfterEach
    void stop() {
        loop.close();
    }

    private void enforceCatalog(Catalog changed) {
        loop.execute(actor -> loop.network().enforceCatalog(changed));
    }

    private Socket send(String text) throws IOException {
        Socket socket = new Socket("127.0.0.1", loop.boundPort());
        socket.setSoTimeout(TIMEOUT_MILLIS);
        socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
        return socket;
    }

    private List<String> replies(String text) throws IOException {
        try (Socket socket = send(text)) {
            socket.shutdownOutput();
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .map(line -> line.replaceFirst(" : .*", ""))
                    .toList();
        }
    }

    @Test
    void requests_wait_for_the_login_before_them() throws IOException {
        String denied = "ERR AUTH NOT_AUTHORIZED";
        String notLoggedIn = "ERR AUTH NOT_LOGGED_IN";
        for (int i = 0; i < 2; i++) {
            assertThat(replies("GET a\nAUTH alice pw\nGET a\nGET b\nPUT a x\n"))
                    .containsExactly(notLoggedIn, "OK user=alice", "VALUE 1", "a", denied, denied);
        }
        assertThat(replies("AUTH alice no\nGET a\nAUTH bob pw\n"))
                .containsExactly(notLoggedIn, notLoggedIn, notLoggedIn);
    }

    @Test
    void redis_clients_log_in_with_hello() throws IOException {
        assertThat(
                        replies(
                                "*0\r\nGET a\r\nHELLO 3 AUTH alice no\r\nHELLO 3 AUTH alice pw\r\nGET a\r\n"))
                .startsWith(
                        "-NOAUTH Authentication required.",
                        "-WRONGPASS invalid username-password pair or user is disabled.",
                        "%7")
                .endsWith("$1", "a");
    }

    @Test
    void the_connection_of_a_deleted_user_is_closed() throws IOException {
        try (Socket socket = send("AUTH alice pw\n")) {
            assertThat(socket.getInputStream().read()).isEqualTo('O');
            enforceCatalog(catalog.without(List.of("alice")));
            assertThat(socket.getInputStream().readAllBytes()).isNotEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "'GET a\\n', ERR AUTH NOT_LOGGED_IN",
        "'AUTH alice pw\\nGET a\\n', OK user=alice",
        "'*0\\r\\nGET a\\r\\n', -NOAUTH",
        "'*0\\r\\nAUTH alice pw\\r\\n', +OK"
    })
    void requests_wait_until_the_users_are_known_and_are_then_authorized(String sent, String reply)
            throws IOException {
        enforceUsersAndWait(Catalog.UNKNOWN);
        try (Socket socket = send(sent.translateEscapes())) {
            socket.shutdownOutput();
            // The loop has read the first connection once it has replied on a later one.
            assertThat(replies("QUIT\n")).containsExactly("OK");
            enforceCatalog(catalog);
            assertThat(socket.getInputStream().readAllBytes()).asString().startsWith(reply);
        }
    }

    private void enforceUsersAndWait(Catalog changed) {
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        enforceCatalog(changed);
        loop.execute(actor -> done.complete(true));
        done.join();
    }
}
