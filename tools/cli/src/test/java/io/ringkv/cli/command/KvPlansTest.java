package io.ringkv.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.options.ExitCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Verb;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.Arrays;

/** {@code --plan} shows what would move, and {@code --if-epoch} applies the change only in the plan's epoch. */
class KvPlansTest extends RebalanceTestBase {
    @Test
    void aPlanShowsTheMovesAndTheResultingBalanceAndChangesNothing() throws IOException {
        Reply plan = progress(9, 9, "running")
                .with("balance", "1.07")
                .with("same-zone", "0")
                .with("survives", "1");
        for (String[] words : new String[][] {
            {"drain", "n1", "--plan"}, {"remove", "n1", "--plan"}, {"set-replicas", "2", "--plan"}
        }) {
            assertThat(kvWithReply(plan, words)).isZero();
            assertThat(out())
                    .contains("9 slot replicas to move, about 9.0 KB")
                    .contains("1.07 times its share, and 1 more node may fail")
                    .contains("--if-epoch=3 instead of --plan makes this change");
            assertThat(received)
                    .filteredOn(request -> request.verb() != Verb.STATUS)
                    .allMatch(request -> request.has(Option.PLAN))
                    .hasSize(1);
        }
        assertThat(kvWithReply(plan, "drain", "n1", "--plan", "--output=json")).isZero();
        assertThat(out()).contains("\"epoch\":3,\"balance\":1.07,\"same-zone\":0,\"survives\":1");
    }

    @Test
    void ifEpochIsSentWithTheChange() throws IOException {
        progress.add(progress(0, 0, "running"));
        for (String[] words : new String[][] {
            {"drain", "n1"},
            {"remove", "n1", "--no-wait"},
            {"set-replicas", "3"},
            {"rebalance", "start"}
        }) {
            String[] asPlanned = Arrays.copyOf(words, words.length + 1);
            asPlanned[words.length] = "--if-epoch=17";
            assertThat(kvWithSuccess(asPlanned)).as(words[0]).isZero();
            assertThat(received)
                    .filteredOn(request -> request.has(Option.IF_EPOCH))
                    .hasSize(1);
        }
        assertThat(kvWithSuccess("drain", "n1", "--if-epoch=x")).isEqualTo(ExitCode.USAGE);
        assertThat(err()).contains("--if-epoch=x must be the epoch that a plan named");
    }

    @Test
    void aPlanMayAssumeAnotherWeightOrZone() throws IOException {
        progress.add(progress(9, 9, "running"));
        assertThat(kvWithSuccess("rebalance", "plan", "--node=n1", "--weight=2", "--zone=b"))
                .isZero();
        assertThat(received(Verb.REBALANCE).toString())
                .contains("--node=n1", "--weight=2", "--zone=b", "PLAN");
        assertThat(kvWithSuccess("rebalance", "plan", "--node=n1")).isEqualTo(ExitCode.USAGE);
        assertThat(err()).contains("needs a weight or a zone");
        assertThat(kvWithSuccess("rebalance", "plan", "--zone=b")).isEqualTo(ExitCode.USAGE);
        assertThat(err()).contains("add --node=n2");
        assertThat(kvWithSuccess("rebalance", "start", "--node=n1", "--weight=2"))
                .isEqualTo(ExitCode.USAGE);
        assertThat(err()).contains("go with plan; to change them, start the node");
    }
}
