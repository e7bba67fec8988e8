package io.ringkv.cli.command.transfer.content;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.ringkv.model.record.Row;
import io.ringkv.protocol.codec.RespArray;
import io.ringkv.protocol.record.ValueType;
import io.ringkv.redis.wire.RespValue;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

class StreamReaderTest {
    private static String text(List<byte[]> words) {
        return words.stream()
                .map(word -> new String(word, US_ASCII))
                .collect(Collectors.joining(" "));
    }

    private static RespValue array(Object... words) {
        return RespValue.parse(RespArray.encode(KeyCalls.words(words)));
    }

    /** A stream to which an entry is added, and read by a group, after its first reply. */
    private static final class GrowingStream implements CommandServer {
        private int added = 5;

        @Override
        public boolean hasFieldExpiry(byte[] anyKey) {
            return false;
        }

        @Override
        public CompletableFuture<RespValue> send(List<byte[]> command) {
            RespValue group = array("name", "g", "last-delivered-id", "6-0", "entries-read", 6);
            return CompletableFuture.completedFuture(
                    switch (text(command)) {
                        case "XINFO STREAM k" ->
                            array("last-generated-id", added + "-0", "entries-added", added++);
                        case "XINFO GROUPS k" ->
                            new RespValue(RespValue.Type.ARRAY, new byte[0], List.of(group));
                        default -> array();
                    });
        }

        @Override
        public RuntimeException failure(String command, RespValue reply) {
            return new IllegalStateException(command);
        }
    }

    @Test
    void aGroupIsNotAheadOfTheEntriesThatWereCopied() {
        List<String> commands = new ArrayList<>();

        new CollectionReader(new GrowingStream(), new byte[] {'k'}, ValueType.STREAM)
                .read(
                        Row.NEVER,
                        part -> part.commands().forEach(words -> commands.add(text(words))));

        assertThat(commands).contains("XGROUP CREATE g 5-0 ENTRIESREAD 5");
    }
}
