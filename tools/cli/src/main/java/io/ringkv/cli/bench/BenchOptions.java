package io.ringkv.cli.bench;

import io.ringkv.cli.command.invocation.Bounds;
import io.ringkv.options.CommandException;
import io.ringkv.protocol.Limits;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Option;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/** The options that describe a run of {@code kv bench}. */
final class BenchOptions {
    private static final int CONNECTIONS_MAX = 5_000;
    private static final int PIPELINE_MAX = Limits.DEFAULT.pipelineRequestsMax();
    private static final int KEYS_MAX = 50_000_000;
    private static final int RATE_MAX = 10_000_000;
    private static final String VALUE_BYTES = "--value-bytes";

    @Option(
            names = "--duration",
            paramLabel = "TIME",
            description = "How long to measure: 10s, 5m (default: 10s).")
    private String duration = "10s";

    @Option(
            names = "--connections",
            paramLabel = "N",
            description = "Connections, spread over the nodes (default: 50).")
    private int connections = 50;

    @Option(
            names = "--pipeline",
            paramLabel = "N",
            description = "Pipeline depth of each connection (default: 1).")
    private int pipeline = 1;

    @Option(
            names = "--rate",
            paramLabel = "N",
            description =
                    "Requests per second, open loop. Latency counts from each request's scheduled time (default: each connection waits for its replies).")
    private @Nullable Integer rate;

    @Option(
            names = "--reads",
            paramLabel = "PERCENT",
            description =
                    "Percentage of requests that are GETs; the others are PUTs " + "(default: 50).")
    private int reads = 50;

    @Option(
            names = "--keys",
            paramLabel = "N",
            description = "Number of keys, all written before the run (default: 100000).")
    private int keys = 100_000;

    @Option(
            names = VALUE_BYTES,
            paramLabel = "N|A..B",
            description = "Length of the values, or the shortest and the longest (default: 100).")
    private String valueBytes = "100";

    @Option(
            names = "--level",
            paramLabel = "one|quorum|all",
            description = "How many replicas must agree (default: quorum).")
    private String level = "quorum";

    void validate() {
        Duration unused = duration();
        Bounds.number("--connections", connections, 1, CONNECTIONS_MAX);
        Bounds.number("--pipeline", pipeline, 1, PIPELINE_MAX);
        Bounds.number("--rate", rate == null ? 1 : rate, 1, RATE_MAX);
        Bounds.number("--reads", reads, 0, 100);
        Bounds.number("--keys", keys, 1, KEYS_MAX);
        Bounds.text("--level", level, "one|quorum|all", "one, quorum or all");
        if (!valueBytes.matches("[0-9]{1,8}(\\.\\.[0-9]{1,8})?")
                || valueBytesMin() < 1
                || valueBytesMin() > valueBytesMax()
                || valueBytesMax() > Limits.VALUE_BYTES_CEILING) {
            throw CommandException.usage(
                    VALUE_BYTES + "=" + valueBytes + " is not a length from 1 to "
                            + Limits.VALUE_BYTES_CEILING + " bytes, or a range of lengths; write "
                            + VALUE_BYTES + "=100 or " + VALUE_BYTES + "=100..2000");
        }
        checkMemory();
    }

    private void checkMemory() {
        long inFlightBytes = (long) connections * pipeline * valueBytesMax();
        long budget = Runtime.getRuntime().maxMemory() / 2;
        if (inFlightBytes > budget) {
            throw CommandException.usage("--connections, --pipeline and " + VALUE_BYTES + " make "
                    + (inFlightBytes >> 20)
                    + " MiB of values in flight, but this command only has memory for "
                    + (budget >> 20)
                    + " MiB; lower one of them, or set KV_JAVA_OPTS=-Xmx2g");
        }
    }

    private int valueBytesMin() {
        return Integer.parseInt(valueBytes.split("\\.\\.", 2)[0]);
    }

    private int valueBytesMax() {
        return Integer.parseInt(valueBytes.substring(valueBytes.lastIndexOf('.') + 1));
    }

    Duration duration() {
        return Bounds.duration("--duration", duration, "10s");
    }

    int connections() {
        return connections;
    }

    int pipeline() {
        return pipeline;
    }

    int keys() {
        return keys;
    }

    /** Returns the request rate per second, or {@link LoadGenerator#CLOSED_LOOP}. */
    int rate() {
        return rate == null ? LoadGenerator.CLOSED_LOOP : rate;
    }

    RequestMix mix(int database) {
        String options = (level.equals("quorum") ? "" : " --level=" + level)
                + (database == 0 ? "" : " --db=" + database);
        return new RequestMix(reads, new Values(valueBytesMin(), valueBytesMax()), options.strip());
    }

    /** Returns all settings by their names. */
    Map<String, Object> settings() {
        Map<String, Object> settings = new LinkedHashMap<>();
        settings.put("duration", duration);
        settings.put("connections", connections);
        settings.put("pipeline", pipeline);
        if (rate() != LoadGenerator.CLOSED_LOOP) {
            settings.put("rate", rate());
        }
        settings.put("reads", reads);
        settings.put("keys", keys);
        settings.put("value-bytes", valueBytes);
        settings.put("level", level);
        return settings;
    }
}
