package io.ringkv.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ringkv.protocol.ErrorClass;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

class RingKvClientTest {
    private static final byte[] KEY = "k".getBytes(UTF_8);
    private static final byte[] VALUE = "v".getBytes(UTF_8);
    private final List<AutoCloseable> opened = new ArrayList<>();

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable resource : opened) {
            resource.close();
        }
    }

    private ScriptedServer server(Function<Request, @Nullable Reply> replies) throws IOException {
        ScriptedServer server = ScriptedServer.node(replies);
        opened.add(server);
        return server;
    }

    private RingKvClient client(ScriptedServer server) {
        RingKvClient client = RingKvClient.connect(server.address().toString());
        opened.add(0, client);
        return client;
    }

    @Test
    void aPutReturnsItsVersionAndAcksAndCarriesARequestId() throws IOException {
        ScriptedServer server = server(request -> Reply.ok().with("v", "3.1").with("acks", "1/1"));
        assertThat(client(server).put(KEY, VALUE).join())
                .isEqualTo(new Written(new Version(3, 1), "1/1"));
        assertThat(server.requests().get(0).option(Option.REQUEST_ID)).isEqualTo("1700-ab-1");
    }

    @Test
    void aGetReturnsTheBytesOrNothing() throws IOException {
        RingKvClient client = client(server(request -> request.argument(0).equals("k")
                ? Reply.value(VALUE).with("v", "3.1")
                : Reply.notFound()));
        assertThat(client.get(KEY).join())
                .isEqualTo(Optional.of(new Value(VALUE, new Version(3, 1))));
        assertThat(client.get("other".getBytes(UTF_8)).join()).isEmpty();
    }

    @Test
    void aConditionThatDoesNotHoldNamesTheVersionFound() throws IOException {
        RingKvClient client = client(server(request -> Reply.conflict().with("v", "3.9")));
        assertThatThrownBy(() ->
                        client.compareAndSet(KEY, new Version(3, 1), VALUE).join())
                .hasCauseInstanceOf(ConflictException.class)
                .hasMessageContaining("3.9");
    }

    @Test
    void aRefusalIsAnExceptionWithItsClassAndCode() throws IOException {
        RingKvClient client =
                client(server(request -> Reply.error(ErrorCode.TOO_LARGE, "too much")));
        assertThatThrownBy(() -> client.put(KEY, VALUE).join())
                .cause()
                .isInstanceOfSatisfying(KvException.class, refused -> {
                    assertThat(refused.errorClass()).isEqualTo(ErrorClass.FATAL);
                    assertThat(refused.code()).isEqualTo("TOO_LARGE");
                });
    }

    @Test
    void aBrokenConnectionLeavesAWriteWithoutIdUnknown() throws IOException {
        RingKvClient client = client(server(request -> null));
        assertThatThrownBy(() ->
                        client.put(KEY, VALUE, WriteOptions.DEFAULT.once()).join())
                .hasCauseInstanceOf(UnknownOutcomeException.class);
    }

    @Test
    void aWriteWithAnIdIsRetriedAfterABrokenConnection() throws IOException {
        List<String> ids = new ArrayList<>();
        RingKvClient client = client(server(request -> {
            ids.add(String.valueOf(request.option(Option.REQUEST_ID)));
            return ids.size() == 1 ? null : Reply.ok().with("v", "3.1");
        }));
        assertThat(client.put(KEY, VALUE).join().version()).isEqualTo(new Version(3, 1));
        assertThat(ids).containsExactly("1700-ab-1", "1700-ab-1");
    }

    @Test
    void anIncrementReturnsTheNewNumberAndCarriesARequestId() throws IOException {
        ScriptedServer server = server(request -> Reply.ok().with("v", "3.1").with("value", "-47"));
        assertThat(client(server).increment("k", -5).join()).isEqualTo(-47);
        Request request = server.requests().get(0);
        assertThat(request.verb()).isEqualTo(Verb.INCR);
        assertThat(request.option(Option.BY)).isEqualTo("-5");
        assertThat(request.option(Option.REQUEST_ID)).isEqualTo("1700-ab-1");
    }

    @Test
    void aRetriedIncrementWithoutItsValueWasAppliedOnce() throws IOException {
        AtomicInteger tries = new AtomicInteger();
        RingKvClient client = client(server(
                request -> tries.incrementAndGet() == 1 ? null : Reply.ok().with("v", "3.1")));
        assertThatThrownBy(() -> client.increment(KEY).join())
                .hasCauseInstanceOf(UnknownOutcomeException.class)
                .hasMessageContaining("was applied once");
        assertThat(tries).hasValue(2);
    }

    @Test
    void aNonNumericValueIsNotIncremented() throws IOException {
        RingKvClient client =
                client(server(request -> Reply.error(ErrorCode.NOT_A_NUMBER, "it is a text")));
        assertThatThrownBy(() -> client.increment("k").join())
                .cause()
                .isInstanceOfSatisfying(
                        KvException.class,
                        refused -> assertThat(refused.code()).isEqualTo("NOT_A_NUMBER"));
    }

    @Test
    void anAppendReturnsTheNewLength() throws IOException {
        ScriptedServer server = server(request -> Reply.ok().with("v", "3.1").with("bytes", 7));
        assertThat(client(server).append("k", "ü").join()).isEqualTo(7);
        assertThat(server.requests().get(0).value()).asString(UTF_8).isEqualTo("ü");
    }

    @Test
    void expireAndPersistReturnWhetherTheKeyExists() throws IOException {
        ScriptedServer server = server(request ->
                request.argument(0).equals("k") ? Reply.ok().with("v", "3.1") : Reply.notFound());
        RingKvClient client = client(server);
        assertThat(client.expire("k", Duration.ofMinutes(2)).join()).isTrue();
        assertThat(client.expire("other", Duration.ofNanos(1_500_000)).join()).isFalse();
        assertThat(client.persist("k").join()).isTrue();
        assertThat(client.persist("other").join()).isFalse();
        assertThat(server.requests())
                .extracting(request -> request.option(Option.TTL))
                .containsExactly("120000ms", "1ms", null, null);
    }

    @Test
    void persistReturnsFalseForAKeyWithoutExpiry() throws IOException {
        RingKvClient client = client(server(request -> Reply.ok().with("changed", "0")));
        assertThat(client.persist(KEY).join()).isFalse();
    }

    @Test
    void everyWriteAcceptsACondition() throws IOException {
        RingKvClient client = client(server(request ->
                request.has(Option.IF) ? Reply.conflict().with("v", "3.9") : Reply.ok()));
        WriteOptions options = WriteOptions.DEFAULT.ifVersion(new Version(3, 1));
        Duration minute = Duration.ofMinutes(1);
        for (CompletableFuture<?> write : List.of(
                client.increment(KEY, 1, options),
                client.append(KEY, VALUE, options),
                client.expire(KEY, minute, options),
                client.persist(KEY, options))) {
            assertThatThrownBy(write::join).hasCauseInstanceOf(ConflictException.class);
        }
    }

    @Test
    void aPutSetsOrKeepsTheExpiryAndAGetReturnsIt() throws IOException {
        ScriptedServer server = server(request -> request.verb() == Verb.GET
                ? Reply.value(VALUE).with("v", "3.1").with("ttl-ms", 1500)
                : Reply.ok().with("v", "3.1"));
        RingKvClient client = client(server);
        WriteOptions options = WriteOptions.DEFAULT.timeToLive(Duration.ofSeconds(2));
        client.put(KEY, VALUE, options.ifPresent()).join();
        client.put(KEY, VALUE, options.keepTimeToLive()).join();
        client.put(KEY, VALUE).join();
        assertThat(server.requests())
                .extracting(request -> request.option(Option.TTL))
                .containsExactly("2000ms", null, null);
        assertThat(server.requests())
                .extracting(request -> request.has(Option.KEEP_TTL))
                .containsExactly(false, true, false);
        Value value = client.get(KEY).join().orElseThrow();
        assertThat(value.timeToLive()).contains(Duration.ofMillis(1500));
        assertThat(value).isEqualTo(new Value(VALUE, new Version(3, 1)));
    }

    @Test
    void anInvalidTimeToLiveIsRejectedAtOnce() throws IOException {
        RingKvClient client = client(server(request -> Reply.ok()));
        for (Duration time :
                List.of(Duration.ZERO, Duration.ofSeconds(-1), Duration.ofDays(106_752))) {
            assertThatThrownBy(() -> client.expire(KEY, time))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("from 1 ms to 106751 days");
        }
        WriteOptions options = WriteOptions.DEFAULT.keepTimeToLive();
        assertThatThrownBy(() -> client.delete(KEY, options))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("only the options of a put");
    }

    @Test
    void pendingRequestsFailWhenTheClientIsClosed() throws Exception {
        CountDownLatch received = new CountDownLatch(1);
        CountDownLatch closed = new CountDownLatch(1);
        RingKvClient client = client(server(request -> {
            received.countDown();
            await(closed);
            return Reply.ok();
        }));
        CompletableFuture<?> get = client.get(KEY);
        CompletableFuture<?> put = client.put(KEY, VALUE);
        CompletableFuture<?> afterwards =
                put.handle((written, failure) -> client.get(KEY)).thenCompose(next -> next);
        await(received);
        client.close();
        closed.countDown();
        assertThatThrownBy(put::join)
                .hasCauseInstanceOf(UnknownOutcomeException.class)
                .hasMessageContaining("the client was closed before the reply came, so it is not");
        for (CompletableFuture<?> other : List.of(get, afterwards)) {
            assertThatThrownBy(other::join)
                    .hasCauseInstanceOf(KvException.class)
                    .hasMessageContaining("the client was closed before")
                    .hasMessageNotContaining("IllegalState");
        }
    }

    private static void await(CountDownLatch latch) {
        try {
            assertThat(latch.await(30, TimeUnit.SECONDS)).isTrue();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void afterCloseEveryRequestFails() throws IOException {
        RingKvClient client = client(server(request -> Reply.ok()));
        client.close();
        assertThatThrownBy(() -> client.get(KEY).join()).hasCauseInstanceOf(KvException.class);
    }

    @Test
    @Timeout(60)
    void closingTheClientClosesItsSubscriptions() throws IOException {
        RingKvClient client = client(server(request -> Reply.ok()));
        Following changes = client.database(1).follow("user:", new NoOpListener());

        client.close();

        assertThat(changes.ended()).isCompleted();
        assertThat(client.follow("", new NoOpListener()).ended()).isCompletedExceptionally();
    }

    @Test
    @Timeout(60)
    void aListenerMayCloseTheClient() throws IOException {
        RingKvClient client = client(server(request -> Reply.error(ErrorCode.OVERLOADED, "busy")));

        CompletableFuture<RingKvClient> subscribed = new CompletableFuture<>();
        Following changes = client.follow("", new NoOpListener() {
            @Override
            public void interrupted(String why) {
                subscribed.join().close();
            }
        });
        subscribed.complete(client);

        assertThat(changes.ended().join()).isNull();
    }

    private static class NoOpListener implements ChangeListener {
        @Override
        public void changed(byte[] key, Value value) {}

        @Override
        public void deleted(byte[] key, Version version) {}

        @Override
        public void missed(Gap gap) {}
    }
}
