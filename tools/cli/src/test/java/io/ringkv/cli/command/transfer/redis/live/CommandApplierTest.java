package io.ringkv.cli.command.transfer.redis.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringkv.cli.command.transfer.content.KeyCalls;
import io.ringkv.cli.command.transfer.content.LeftOut;
import io.ringkv.client.RingKvClient;
import io.ringkv.client.ScriptedServer;
import io.ringkv.client.UnknownOutcomeException;
import io.ringkv.protocol.Reply;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** Commands without a key, applied through a node that closes the connection instead of replying. */
class CommandApplierTest {
    private static final Reply OK = Reply.value("+OK\r\n".getBytes(StandardCharsets.US_ASCII));

    private final AtomicInteger received = new AtomicInteger();
    private final List<String> messages = new ArrayList<>();

    private void apply(String command, int repliesLost) throws IOException {
        try (ScriptedServer node = ScriptedServer.node(
                        request -> received.incrementAndGet() > repliesLost ? OK : null);
                RingKvClient client = RingKvClient.connect(node.address().toString())) {
            LeftOut leftOut = new LeftOut(messages::add, false);
            CommandApplier applier = new CommandApplier(
                    client,
                    Duration.ofMinutes(1),
                    leftOut,
                    (database, failed, error) -> messages.add(error));
            applier.add(
                    new LoggedCommands(1 << 20, leftOut, new LoggedCommands.Ownership(true, true)),
                    KeyCalls.words((Object[]) command.split(" ")));
            applier.flush();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "FLUSHDB",
                "FUNCTION DELETE library",
                "FT._CREATEIFNX i SCHEMA t TEXT",
                "FT.ALIASUPDATE a i"
            })
    void aCommandWhoseReplyIsLostIsSentAgain(String command) throws IOException {
        apply(command, 1);

        assertThat(received).hasValue(2);
        assertThat(messages).isEmpty();
    }

    @Test
    void theLoadEndsIfEveryReplyIsLost() {
        assertThatThrownBy(() -> apply("FLUSHDB", Integer.MAX_VALUE))
                .isInstanceOf(UnknownOutcomeException.class);
    }
}
