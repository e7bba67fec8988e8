package io.ringkv.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.memory.MemoryBudget;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.runtime.stats.Activity;
import io.ringkv.runtime.stats.ClientCounts;
import io.ringkv.runtime.stats.CommandCounts;
import io.ringkv.runtime.stats.Latencies;
import io.ringkv.runtime.stats.RequestCounts;
import io.ringkv.runtime.stats.SlowLog;

import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

import java.time.Duration;

/** Setting the log level of a running process, and who may do it. */
class LogLevelsTest {
    private static final String LOGGER = "io.ringkv.transport.example";

    private final LocalReplies handler = new LocalReplies(
            new SlowLog(Duration.ZERO),
            new Latencies(),
            new ClientCounts(),
            new RequestCounts(),
            new CommandCounts(),
            new Activity(),
            new ConnectionLimit(new MemoryBudget(1 << 20)));

    private Reply setLevel(boolean trusted, String... words) {
        Request.Builder request = Request.builder(Verb.LOG_LEVEL);
        for (String word : words) {
            request.argument(word);
        }
        Reply reply = handler.replyTo(request.build(), trusted);
        assertThat(reply).isNotNull();
        return reply;
    }

    @Test
    void settingALevelReturnsTheOldOne() {
        Reply first = setLevel(true, LOGGER, "debug");
        assertThat(first.field("new")).isEqualTo("DEBUG");
        assertThat(LoggerFactory.getLogger(LOGGER).isDebugEnabled()).isTrue();
        Reply second = setLevel(true, LOGGER, "ERROR");
        assertThat(second).hasToString("OK logger=" + LOGGER + " old=DEBUG new=ERROR");
        assertThat(LoggerFactory.getLogger(LOGGER).isWarnEnabled()).isFalse();
    }

    @Test
    void theDefaultLoggerIsIoRingkv() {
        String before = setLevel(true, "info").field("old");
        assertThat(setLevel(true, String.valueOf(before)).field("logger")).isEqualTo("io.ringkv");
    }

    @Test
    void aWrongLevelIsAnErrorThatNamesTheRightOnes() {
        Reply refused = setLevel(true, LOGGER, "loud");
        assertThat(refused.isError(ErrorCode.BAD_ARGUMENT)).isTrue();
        assertThat(refused.text()).contains("off, error, warn, info, debug, trace");
        assertThat(setLevel(true, "a logger", "info").isError(ErrorCode.BAD_ARGUMENT))
                .isTrue();
    }

    @Test
    void anUntrustedSenderIsRejected() {
        setLevel(true, LOGGER, "info");
        Reply refused = setLevel(false, LOGGER, "trace");
        assertThat(refused.isError(ErrorCode.NOT_AUTHORIZED)).isTrue();
        assertThat(LoggerFactory.getLogger(LOGGER).isTraceEnabled()).isFalse();
    }

    @Test
    void theSlowLogTakesACount() {
        Request wrong = Request.builder(Verb.SLOWLOG).argument("many").build();
        Reply refused = handler.replyTo(wrong, false);
        assertThat(refused).isNotNull();
        assertThat(refused.isError(ErrorCode.BAD_ARGUMENT)).isTrue();
        assertThat(handler.replyTo(Request.of(Verb.SLOWLOG), false))
                .hasToString("OK slow-after-ms=0 length-max=128");
    }
}
