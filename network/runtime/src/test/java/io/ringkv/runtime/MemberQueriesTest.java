package io.ringkv.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.scripted.ScriptedNetwork;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.runtime.MemberClient.Target;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

class MemberQueriesTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final MemberQueries queries = new MemberQueries(
            new ScriptedNetwork(),
            cluster -> Request.builder(Verb.HELLO).argument("1").build());

    private CompletableFuture<Reply> ping(Target target) {
        CompletableFuture<Reply> reply = new CompletableFuture<>();
        queries.send(0, target, Request.of(Verb.PING), reply);
        return reply;
    }

    @Test
    void each_target_has_its_own_handshake_timeout() {
        CompletableFuture<Reply> ofConsole = ping(new Target("cluster", "n1", 7, MINUTE));
        CompletableFuture<Reply> ofBackup = ping(new Target("cluster", "n1", 7, MINUTE, MINUTE));

        queries.tick(MINUTE.toNanos() / 2);
        assertThat(ofConsole)
                .isCompletedWithValueMatching(reply -> reply.isError(ErrorCode.UNAVAILABLE));
        assertThat(ofBackup).isNotDone();

        queries.tick(MINUTE.toNanos() + 1);
        assertThat(ofBackup)
                .isCompletedWithValueMatching(reply -> reply.isError(ErrorCode.UNAVAILABLE));
    }
}
