package io.ringkv.integration.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Tool;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Compares the reference pages with the code. To regenerate them, run {@code ./mvnw verify -Dtest=ReferencePagesTest
 * -Dringkv.docs.update=true}.
 */
class ReferencePagesTest {
    @Test
    void the_limits_are_current(@TempDir Path dir) throws IOException {
        Page page = new Page("reference/limits.md");
        page.assertCurrent("limits by heap", LimitTables.byHeap(dir));
        page.assertCurrent("data", LimitTables.data());
        page.assertCurrent("requests", LimitTables.requests());
        page.assertCurrent("clients", LimitTables.clients());
    }

    @Test
    void the_metrics_are_current(@TempDir Path dir) throws Exception {
        String tables = MetricTables.all(dir);
        assertThat(tables)
                .as("a metric that appears only after some event needs that event in MetricTables")
                .contains(metricsOfAlerts());
        new Page("reference/metrics.md").assertCurrent("metrics", tables);
    }

    private static List<String> metricsOfAlerts() throws IOException {
        Path alerts = Tool.ROOT.resolve("distribution/src/package/monitoring/alerts.yml");
        return Pattern.compile("(ringkv_\\w+?)(_bucket|_count)?\\b")
                .matcher(Files.readString(alerts))
                .results()
                .map(metric -> Table.code(metric.group(1)))
                .toList();
    }

    @Test
    void the_redis_commands_are_current() throws IOException {
        new Page("reference/commands.md").assertCurrent("commands", CommandTables.redisCommands());
    }

    @Test
    void the_verbs_and_error_codes_are_current() throws IOException {
        new Page("reference/verbs.md").assertCurrent("verbs", CommandTables.verbs());
        new Page("reference/text-protocol.md")
                .assertCurrent("error codes", CommandTables.errorCodes());
    }

    @Test
    void the_kv_commands_are_current() throws IOException {
        Page page = new Page("reference/kv.md");
        page.assertCurrent("options", OptionTables.kvOptions());
        page.assertCurrent("commands", OptionTables.kvCommands());
    }

    @Test
    void the_server_options_are_current() throws IOException {
        new Page("reference/server-options.md")
                .assertCurrent("options", OptionTables.serverOptions());
    }
}
