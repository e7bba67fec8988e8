package io.ringkv.client.core;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.call.ClientCall;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.Stream;

/** Request ids, retries, and what the client reports about the outcome of a request. */
class ClientRetriesTest extends ClientCoreTestBase {
    private static final Reply REPLY_TOO_LONG =
            Reply.error(ErrorCode.TOO_LARGE, "too long").with("stored-reply-max", 1);

    @Test
    void aWriteKeepsItsRequestIdAcrossRetries() {
        put(true);
        assertThat(servers.only().request().option(Option.REQUEST_ID)).isEqualTo("1700-ab-1");
        servers.answer(Reply.error(ErrorCode.TIMEOUT, "too slow"));
        servers.advance(1000);
        assertThat(servers.only().request().option(Option.REQUEST_ID)).isEqualTo("1700-ab-1");
        servers.answer(Reply.ok());
        assertThat(outcomes).containsExactly("OK");
    }

    private @Nullable String settledInTheNextPut() {
        put(true);
        return servers.sent.get(servers.sent.size() - 1).request().option(Option.SETTLED);
    }

    @Test
    void eachWriteAcknowledgesTheCompletedRequestIdsBeforeIt() {
        assertThat(settledInTheNextPut()).isNull();
        assertThat(settledInTheNextPut())
                .as("the first write is still in flight")
                .isNull();
        servers.answer(Reply.ok());
        assertThat(settledInTheNextPut()).isEqualTo("1");
        servers.answer(Reply.ok());
        servers.answer(Reply.conflict());
        assertThat(settledInTheNextPut()).isEqualTo("3");
    }

    @Test
    void aWriteWithATimedOutAttemptAndLaterWritesOfItsSessionAreNotAcknowledged() {
        put(true);
        servers.answer(Reply.ok());
        put(true);
        servers.answer(Reply.error(ErrorCode.TIMEOUT, "too slow"));
        servers.advance(200);
        servers.answer(Reply.ok());
        put(true);
        servers.answer(Reply.ok());
        assertThat(outcomes).containsExactly("OK", "OK", "OK");
        assertThat(settledInTheNextPut()).isEqualTo("1");
        servers.answer(Reply.ok());
        servers.sessionSuffix = "cd";
        servers.advance(200);
        assertThat(settledInTheNextPut())
                .as("a new session is not held back by the unknown write")
                .isEqualTo("4");
    }

    @Test
    void renewsItsSessionWellBeforeItExpires() {
        put(true);
        servers.answer(Reply.ok());
        servers.advance(200_000);
        put(true);
        String id = servers.only().request().option(Option.REQUEST_ID);
        assertThat(id).isNotNull().doesNotStartWith("1700-ab").endsWith("-2");
    }

    @Test
    void assignsNoRequestIdIfTheSessionCouldNotBeRenewed() {
        put(true);
        servers.answer(Reply.ok());
        servers.issuesSessions = false;
        servers.advance(400_000);
        put(true);
        assertThat(servers.only().request().option(Option.REQUEST_ID)).isNull();
    }

    @Test
    void neverRetriesAnUnknownWriteWithoutAnId() {
        put(false);
        servers.answer(Reply.error(ErrorCode.TIMEOUT, "too slow"));
        assertThat(outcomes).containsExactly("unknown");
        servers.advance(6000);
        assertThat(servers.sent).isEmpty();
    }

    @Test
    void aConnectionLostAfterSendingAWriteWithoutIdIsUnknown() {
        put(false);
        servers.disconnect("n1:7");
        assertThat(outcomes).containsExactly("unknown");
    }

    @Test
    void aWriteWithIdIsRetriedElsewhereAfterALostConnection() {
        put(true);
        servers.down.add("n1:7");
        servers.disconnect("n1:7");
        servers.advance(200);
        assertThat(servers.only().address()).isIn("n2:7", "n3:7");
        assertThat(servers.only().request().option(Option.REQUEST_ID)).isEqualTo("1700-ab-1");
        servers.answer(Reply.ok());
        assertThat(outcomes).containsExactly("OK");
    }

    @Test
    void aRetryThatConflictsResolvesAnUnknownWrite() {
        put(true);
        servers.answer(Reply.error(ErrorCode.TIMEOUT, "too slow"));
        servers.advance(200);
        servers.answer(Reply.conflict());
        assertThat(outcomes).containsExactly("CONFLICT");
    }

    @Test
    void aRetryThatChangesNothingResolvesAnUnknownWrite() {
        Reply alreadyGone = Reply.ok().with("changed", "0");
        for (Reply repeat : List.of(Reply.notFound(), alreadyGone)) {
            submit(Request.builder(Verb.PERSIST).argument("k").build(), Route.PRIMARY, true);
            servers.answer(Reply.error(ErrorCode.TIMEOUT, "too slow"));
            servers.advance(1000);
            servers.answer(repeat);
        }
        assertThat(outcomes).containsExactly("NOT_FOUND", "OK");
    }

    @Test
    void anUnknownWriteWithIdEndsUnknownAtItsDeadline() {
        put(true);
        servers.answer(Reply.error(ErrorCode.TIMEOUT, "too slow"));
        servers.advance(200);
        servers.answer(Reply.error(ErrorCode.UNAVAILABLE, "nobody"));
        servers.advance(5000);
        assertThat(outcomes).containsExactly("unknown");
    }

    @Test
    void retriesARefusedRequestUntilTheDeadlineAndThenReportsTheError() {
        get();
        int tries = 0;
        for (; outcomes.isEmpty(); tries++) {
            if (!servers.sent.isEmpty()) {
                servers.answer(Reply.error(ErrorCode.UNAVAILABLE, "nobody"));
            }
            servers.advance(100);
        }
        assertThat(outcomes).containsExactly("ERR UNAVAILABLE");
        assertThat(tries).isBetween(8, 51);
    }

    @Test
    void honoursTheRetryAfterOfABusyServer() {
        get();
        servers.answer(Reply.error(ErrorCode.OVERLOADED, "busy").with("retry-after", "2s"));
        servers.advance(1900);
        assertThat(servers.sent).isEmpty();
        servers.advance(200);
        assertThat(servers.sent).hasSize(1);
    }

    private void callScript() {
        submit(
                ClientCall.request(Stream.of("EVAL", "return 1", "1", "k")
                        .map(word -> word.getBytes(UTF_8))
                        .toList()),
                Route.PRIMARY,
                true);
    }

    @Test
    void aCommandWhoseReplyCannotBeStoredRunsWithoutAnId() {
        callScript();
        servers.answer(REPLY_TOO_LONG);
        assertThat(servers.sent)
                .singleElement()
                .matches(sent -> !sent.request().has(Option.REQUEST_ID));
        servers.answer(Reply.ok());
        assertThat(outcomes).containsExactly("OK");
    }

    @Test
    void aCommandKeepsItsIdIfAnEarlierAttemptMayStillArrive() {
        callScript();
        servers.answer(Reply.error(ErrorCode.TIMEOUT, "too slow"));
        servers.advance(200);
        servers.answer(REPLY_TOO_LONG);
        assertThat(servers.sent).isEmpty();
        assertThat(outcomes).hasSize(1);
    }

    @Test
    void aKilledScriptDoesNotRunAgain() {
        callScript();
        servers.answer(Reply.error(ErrorCode.TOO_LARGE, "killed"));
        assertThat(outcomes).containsExactly("ERR TOO_LARGE");
    }

    @Test
    void anOversizedKeyIsRejectedWithoutBeingSent() {
        submit(Request.builder(Verb.GET).argument("k".repeat(8193)).build(), Route.PRIMARY, false);
        assertThat(outcomes).containsExactly("ERR TOO_LARGE");
        assertThat(servers.sent).isEmpty();
    }

    @Test
    void nonIdempotentAdminRequestsCountAsWrites() {
        for (Verb verb :
                List.of(Verb.ACCEPT_LOSS, Verb.ACKNOWLEDGE_LOSS, Verb.REMOVE_COORDINATOR)) {
            assertThat(Verdict.isWrite(Request.builder(verb).argument("5").build()))
                    .as(verb.name())
                    .isTrue();
        }
    }

    @Test
    void aLateReplyToAnAbandonedAttemptIsIgnored() {
        put(true);
        FakeServers.Sent first = servers.only();
        servers.sent.clear();
        servers.advance(3000);
        assertThat(servers.sent).hasSize(1);
        client.reply(
                servers.now,
                first.connection(),
                Reply.ok().withTag(first.request().tag()));
        assertThat(outcomes).isEmpty();
        servers.answer(Reply.ok());
        assertThat(outcomes).containsExactly("OK");
    }

    @Test
    void closingCompletesEveryRequestOnce() {
        put(false);
        get();
        client.close();
        assertThat(outcomes).hasSize(2).contains("unknown");
    }
}
