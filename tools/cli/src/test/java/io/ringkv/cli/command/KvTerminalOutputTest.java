package io.ringkv.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

import java.io.IOException;

/** Only the default output on a terminal differs from what was released. */
class KvTerminalOutputTest extends InProcessKv {
    private static final Reply STATS = Reply.ok()
            .withItem(Item.of("keys", "7"))
            .withItem(Item.of("keys-primary", "5"))
            .withItem(Item.of("bytes-on-disk", "2500000"))
            .withItem(Item.of("tombstones", "3"));

    private String outputOf(String... command) throws IOException {
        out.reset();
        assertThat(kvAgainst(request -> STATS, command)).isZero();
        return out();
    }

    @Test
    void nodesUsesTheEstablishedTermsOnlyOnATerminal() throws IOException {
        assertThat(outputOf("nodes")).contains(" coming  going ", " whole");
        terminal = true;
        assertThat(outputOf("nodes", "--output=table")).contains(" coming  going ", " whole");
        assertThat(outputOf("nodes")).contains(" incoming  outgoing ", " intact");
    }

    @Test
    void statsIsASummaryOnlyOnATerminal() throws IOException {
        String piped = outputOf("stats");
        assertThat(piped).contains("tombstones").doesNotContain("memory");
        terminal = true;
        assertThat(outputOf("stats", "--output=table")).isEqualTo(piped);
        assertThat(outputOf("stats"))
                .hasLineCount(4)
                .startsWith("nodes=1  keys=5  keys-per-node=7  ")
                .contains("disk=2.5 MB", "n1       7           5  ", "kv stats --output=table");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void theSummaryHasTheResidentMemory() throws IOException {
        terminal = true;
        assertThat(outputOf("stats"))
                .containsPattern("memory=[0-9.]+ [MG]B")
                .containsPattern("5  [0-9.]+ [MG]B +2.5 MB");
    }
}
