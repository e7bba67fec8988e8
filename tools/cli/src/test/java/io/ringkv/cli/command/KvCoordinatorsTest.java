package io.ringkv.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;

import org.junit.jupiter.api.Test;

import java.io.IOException;

/** {@code kv coordinators} against one of two coordinators. */
class KvCoordinatorsTest extends InProcessKv {
    private static Reply list(String leader, String c2Role) {
        return Reply.ok()
                .withItem(Item.of("COORDINATOR", "c1", "h1:5000").with("role", "follower"))
                .withItem(Item.of("COORDINATOR", "c2", "h2:5000").with("role", c2Role))
                .with("leader", leader);
    }

    @Test
    void theLeaderIsShownWithoutAWarning() throws IOException {
        assertThat(kvAgainstCoordinator(list("c2", "leader"), "coordinators")).isZero();
        assertThat(out()).contains("c2           h2:5000  leader");
        assertThat(err()).isEmpty();
    }

    @Test
    void aMissingLeaderIsReportedWithAdvice() throws IOException {
        assertThat(kvAgainstCoordinator(list("-", "unknown"), "coordinators", "--output=json"))
                .isZero();
        assertThat(out())
                .contains("\"coordinator\":\"c2\",\"address\":\"h2:5000\",\"role\":\"unknown\"");
        assertThat(err())
                .contains("knows no leader", "Start the coordinators that are down")
                .hasLineCount(1);
    }
}
