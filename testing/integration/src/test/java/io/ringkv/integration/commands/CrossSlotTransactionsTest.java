package io.ringkv.integration.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.hashing.Slots;
import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.Bank;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.RespWire;
import io.ringkv.integration.harness.SharedClusterTestBase;
import io.ringkv.integration.harness.Spread;
import io.ringkv.integration.harness.Tool;
import io.ringkv.integration.harness.Wire;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Transactions on keys of all nodes, with real connections, kills and backups. */
@Spread
class CrossSlotTransactionsTest extends SharedClusterTestBase {

    @Test
    void aPipelineKeepsItsOrderAroundCommandsThatReachUnnamedSlots() throws IOException {

        List<String> commands = List.of(
                "MSET name old other x",
                "DEL names",
                "RPUSH names name",
                "SORT names BY nosort GET *",
                "SET name new",
                "COPY name name DB 1 REPLACE",
                "SELECT 1",
                "APPEND name er");

        List<String> replies = new ArrayList<>();
        try (RespWire wire = new RespWire(node.port())) {
            wire.send(commands.stream()
                    .map(line -> RespWire.command(List.of(line.split(" ", -1))))
                    .collect(Collectors.joining()));
            while (replies.size() < commands.size()) {
                replies.add(wire.readReply());
            }
        }
        assertThat(replies).contains("*1\r\n$3\r\nold\r\n").endsWith(":5\r\n");
    }

    @Test
    void aReadOfSeveralSlotsIsRepeatedAfterTheEndOfInput() throws IOException {

        for (String read :
                List.of(RespWire.command(List.of("MGET", "left", "right")), "MGET left right\n")) {

            try (RespWire writer = new RespWire(node.port());
                    Wire reader = node.wire()) {
                assertThat(writer.call("SET", "left", "moved")).isEqualTo("+OK\r\n");
                assertThat(writer.call("RENAME", "left", "right")).isEqualTo("+OK\r\n");
                assertThat(reader.send(read).finishSending().readToEnd()).contains("moved");
            }
        }
    }

    @Test
    void transfersKeepTheirTotalThroughAKillOfTheManagerAndInABackup(@TempDir Path dir)
            throws Exception {
        RealServer manager =
                cluster.primaryOf("--db=" + Slots.databaseOf(Slots.TRANSACTION_LOG) + " key");
        RealServer survivor = cluster.others(manager).get(0);
        Bank bank = new Bank(cluster.nodes());
        String backup;
        try (bank) {
            bank.awaitMore();
            manager.kill9();
            bank.awaitMore();
            backup = Bank.backUp(dir, survivor);
            Await.until(
                    "kv status shows the transactions",
                    Tool.TIMEOUT,
                    () -> Tool.kv(dir, survivor.address(), "", "status")
                            .out()
                            .contains("cross-slot transactions a second"));
        }

        bank.audit(dir, survivor, List.of(backup));
    }
}
