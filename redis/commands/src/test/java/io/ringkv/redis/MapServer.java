package io.ringkv.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.protocol.Limits;
import io.ringkv.redis.command.CommandExecutor;
import io.ringkv.redis.command.Keyspace;
import io.ringkv.redis.wire.RespCursor;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespValue;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Runs commands on a {@link MapKeyStore}. */
final class MapServer {
    final MapKeyStore keys = new MapKeyStore();

    private final CommandExecutor executor = new CommandExecutor(Limits.DEFAULT);

    /** Runs a line whose words are separated by single spaces, followed by more words. */
    RespValue call(String line, Object... more) {
        List<byte[]> words = new ArrayList<>(MapKeyStore.words(line));
        for (Object word : more) {
            words.add(
                    word instanceof byte[] bytes
                            ? bytes
                            : word.toString().getBytes(StandardCharsets.UTF_8));
        }
        try {
            byte[] reply =
                    executor.execute(RedisCommands.TABLE.parse(words), new Keyspace(keys), false);
            RespCursor cursor = new RespCursor(reply);
            RespValue value = cursor.read();
            assertThat(cursor.position()).as("%s writes one reply", line).isEqualTo(reply.length);
            return value;
        } catch (RespException e) {
            throw new AssertionError(line, e);
        }
    }

    /** Like {@link #call}, with the reply as text. An array is written as {@code (a b)}. */
    String run(String line, Object... more) {
        return text(call(line, more));
    }

    private static String text(RespValue value) {
        return switch (value.type()) {
            case NIL -> "nil";
            case ARRAY ->
                value.elements().stream()
                        .map(MapServer::text)
                        .collect(Collectors.joining(" ", "(", ")"));
            default -> value.text();
        };
    }
}
