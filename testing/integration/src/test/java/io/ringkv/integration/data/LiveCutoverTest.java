package io.ringkv.integration.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.RealRedis;
import io.ringkv.integration.harness.Tool;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.List;

/** A live move with enough keys that they are compared before the cutover. */
@Tag("full")
class LiveCutoverTest extends MigrationTestBase {
    private RealRedis source() throws IOException {
        RealRedis redis = redis(REDIS_8, "--enable-debug-command yes");
        call(
                redis.port(),
                "DEBUG POPULATE 12000",
                "HSET cart apples 3",
                "SADD {a}all u1",
                "SADD {a}active u1");
        return redis;
    }

    @Test
    void theCutoverReadsOnlyTheKeysThatHaveChangedAndRepairsThem() throws IOException {
        RealRedis redis = source();
        Tool.Result result = loadLive(
                redis,
                () -> {
                    // As if these had expired here too early.
                    call(node.port(), "DEL key:1 key:2 {a}active");
                    call(
                            redis.port(),
                            "APPEND key:1 x",
                            "MOVE key:2 3",
                            "SADD {a}idle u2",
                            "SDIFFSTORE {a}idle {a}all {a}active",
                            "SET key:3 brief PX 500",
                            "HEXPIRE cart 1000 FIELDS 1 apples",
                            "VADD vectors VALUES 2 1 2 element",
                            "CONFIG RESETSTAT");
                },
                "--partial");

        assertThat(result.exitCode()).as(result.err()).isZero();
        assertThat(result.err()).contains("type vectorset").doesNotContain("reads every key");
        assertThat(call(redis.port(), "INFO commandstats"))
                .doesNotContain("cmdstat_scan")
                .containsPattern("cmdstat_strlen:calls=\\d\\d,");
        assertThat(call(node.port(), "GET key:1")).isEqualTo("value:1x");
        assertThat(call(node.port(), "EXISTS {a}idle key:3")).isEqualTo("0");
        assertThat(call(node.port(), "SELECT 3", "GET key:2")).isEqualTo("value:2");
    }

    @Test
    void aDifferenceThatTheStreamNeverTouchesIsFoundBeforeTheCutover() throws IOException {
        RealRedis redis = source();
        call(redis.port(), "DEL cart", "VADD cart VALUES 2 1 2 element");
        call(node.port(), "SET foreign v");

        Tool.Result result = loadLive(redis, () -> {}, "--among-others", "--partial");

        assertThat(result.exitCode()).as(result.err()).isZero();
        assertThat(result.err()).contains("pass 1: compared 1 keys");
        assertThat(result.out())
                .contains("result=equal", "keys=12002", "left-out=1", "only-in-ringkv=1");
    }

    @Test
    void keysThatVanishFromRingKvCauseAFullComparison() throws IOException {
        Tool.Result result = loadLive(source(), () -> call(node.port(), "DEL key:7"));

        assertThat(result.exitCode()).as(result.err()).isZero();
        assertThat(result.err()).contains("too few keys", "wrote 1 keys");
        assertThat(call(node.port(), "GET key:7")).isEqualTo("value:7");
    }

    @Test
    void aWriterThatWasNotStoppedIsReported() throws IOException {
        RealRedis redis = source();
        Process writer = Tool.builder(
                        dir,
                        List.of(
                                "redis-cli",
                                "-p",
                                "" + redis.port(),
                                "-r",
                                "-1",
                                "-i",
                                "0.01",
                                "INCR",
                                "visits"))
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            Tool.Result result = loadLive(redis, () -> {}, "--passes=2");

            assertThat(result.err()).contains("still writes to Redis");
            assertThat(result.exitCode()).isEqualTo(9);
        } finally {
            writer.destroyForcibly();
        }
    }
}
