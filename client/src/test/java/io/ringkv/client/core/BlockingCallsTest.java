package io.ringkv.client.core;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ringkv.client.blocking.BlockingCall;
import io.ringkv.client.blocking.BlockingCalls;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Address;
import io.ringkv.redis.call.ClientCall;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.Stream;

/** Commands that wait or publish, next to the other requests of a client. */
class BlockingCallsTest extends ClientCoreTestBase {
    private final BlockingCalls blocking = new BlockingCalls(
            client, ClientSettings.of("test", List.of(Address.parse("c:1"))), servers);

    @BeforeEach
    void wrapTheCore() {
        servers.serve(blocking, FakeServers.viewOf(5, "n1"));
    }

    private static Request command(String line) {
        return ClientCall.request(
                Stream.of(line.split(" ")).map(word -> word.getBytes(UTF_8)).toList());
    }

    private BlockingCall call(String line) {
        BlockingCall call = blocking.submit(
                servers.now, ClientRequest.of(command(line), Route.NODE, timeout), callback());
        servers.settle();
        return call;
    }

    /** Advances the time, while the nodes reply to each PING. */
    private void advanceAlive(int seconds) {
        for (int i = 0; i < seconds; i++) {
            servers.advance(1_000);
            for (FakeServers.Sent sent : List.copyOf(servers.sent)) {
                if (sent.request().verb() == Verb.PING) {
                    servers.sent.remove(sent);
                    servers.sent.add(0, sent);
                    servers.answer(Reply.ok());
                }
            }
        }
    }

    @Test
    void aWaitHasAConnectionOfItsOwnWhichTheNextWaitReuses() {
        call("BLPOP q 0");
        FakeServers.Sent wait = servers.only();
        assertThat(wait.address()).isEqualTo("n1:7");
        assertThat(wait.request().has(Option.REQUEST_ID)).isFalse();
        get();
        assertThat(servers.sent.get(1).connection()).isNotEqualTo(wait.connection());
        servers.answer(Reply.ok());
        servers.answer(Reply.notFound());

        call("BRPOP q 0");
        assertThat(servers.only().connection()).isEqualTo(wait.connection());
        servers.answer(Reply.ok());
        assertThat(outcomes).containsExactly("OK", "NOT_FOUND", "OK");
        servers.advance(61_000);
        assertThat(servers.isOpen(wait.connection())).isFalse();
    }

    @Test
    void anIdleConnectionThatBrokeIsNotReused() {
        call("BLPOP q 0");
        servers.answer(Reply.ok());
        servers.disconnect("n1:7");
        call("BLPOP q 0");
        assertThat(servers.isOpen(servers.only().connection())).isTrue();
    }

    @Test
    void theDeadlineAddsTheTimeoutOfTheCommand() {
        call("BLPOP q 60");
        advanceAlive(64);
        assertThat(outcomes).isEmpty();
        advanceAlive(2);
        assertThat(outcomes).containsExactly("unknown");
    }

    @Test
    void aWaitWithoutTimeoutEndsOnlyIfItsNodeFallsSilent() {
        call("BLPOP q 0");
        advanceAlive(600);
        assertThat(outcomes).isEmpty();
        servers.silent.add("n1:7");
        servers.advance(30_000);
        assertThat(outcomes).containsExactly("unknown");
    }

    @Test
    void aPopMovesToAnotherNodeOnlyWhileNothingCanHaveBeenTaken() {
        servers.down.add("n1:7");
        call("BLPOP q 0");
        assertThat(servers.only().address()).isEqualTo("n2:7");
        servers.answer(Reply.error(ErrorCode.STARTING, "not yet"));
        assertThat(servers.only().address()).isEqualTo("n3:7");
        servers.disconnect("n3:7");
        servers.advance(1_000);
        assertThat(outcomes).containsExactly("unknown");
        assertThat(whyUnknown).contains("whether BLPOP took an element");
        assertThat(servers.sent).isEmpty();
    }

    @Test
    void aStreamReadContinuesElsewhereUnlessItWouldSkipEntries() {
        call("XREAD BLOCK 0 STREAMS s 5-0");
        advanceAlive(60);
        servers.disconnect("n1:7");
        assertThat(servers.only().address()).isEqualTo("n2:7");
        servers.answer(Reply.ok());
        call("XREAD BLOCK 0 STREAMS s $");
        servers.disconnect("n2:7");
        assertThat(outcomes).containsExactly("OK", "ERR UNAVAILABLE");
    }

    @Test
    void aWaitThatFindsNoNodeFailsAfterTheUsualTimeout() {
        servers.down.addAll(List.of("n1:7", "n2:7", "n3:7"));
        call("BLPOP q 0");
        servers.advance(5_500);
        assertThat(outcomes)
                .containsExactly("cannot reach n3:7 (it refuses connections); nothing was applied");
    }

    @Test
    void cancellingAndClosingCloseTheConnection() {
        BlockingCall cancelled = call("BLPOP q 0");
        call("BLPOP q 0");
        blocking.cancel(cancelled);
        assertThat(servers.sent)
                .map(sent -> servers.isOpen(sent.connection()))
                .containsExactly(false, true);
        blocking.close();
        assertThat(servers.sent).noneMatch(sent -> servers.isOpen(sent.connection()));
        assertThat(outcomes).containsExactly("unknown");
    }

    @Test
    void theNumberOfWaitsIsBounded() {
        servers.silent.add("c:1");
        for (int i = 0; i <= 1_024; i++) {
            call("BLPOP q 0");
        }
        assertThat(outcomes).containsExactly("ERR OVERLOADED");
    }

    @Test
    void aMessageIsNeverPublishedTwice() {
        Request publish = command("PUBLISH news hello");
        submit(publish, Route.of(publish), true);
        assertThat(servers.only().request().has(Option.REQUEST_ID)).isFalse();
        servers.disconnect(servers.only().address());
        servers.advance(1_000);
        assertThat(servers.sent).isEmpty();
        assertThat(outcomes).containsExactly("unknown");
        assertThat(whyUnknown).doesNotContain("safe to retry");
    }
}
