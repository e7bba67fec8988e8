package io.ringkv.cli.command.transfer.content;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ringkv.client.RingKvClient;
import io.ringkv.client.ScriptedServer;
import io.ringkv.model.index.IndexDefinition;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.redis.wire.RespValue;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Against a Redis with the search module, whose replies are scripted. */
class DefinitionsTest {
    private final Map<String, String> replies = new HashMap<>(Map.of(
            "FT._LIST", "*1 +i",
            "FT.INFO", "*2 +attributes *1 *4 +identifier +t +type +TEXT",
            "FT.ALIASLIST", "*1 +a",
            "FT.SYNDUMP", "*0",
            "COMMAND", "*1 *1 +ft.aliasadd"));
    private final List<String> messages = new ArrayList<>();
    private final LeftOut leftOut = new LeftOut(messages::add, false);
    private final Definitions redis = new Definitions(command -> {
        String reply =
                replies.getOrDefault(new String(command.get(0), UTF_8), "-ERR unknown command");
        return RespValue.parse(
                ((reply.startsWith("-") ? reply : reply.replace(" ", "\r\n")) + "\r\n")
                        .getBytes(UTF_8));
    });

    @Test
    void an_index_is_read_with_its_aliases() {
        assertThat(redis.indexes(leftOut))
                .flatExtracting(IndexDefinition::aliases)
                .containsExactly("a");
        assertThat(messages).isEmpty();
    }

    @Test
    void aliases_that_cannot_be_listed_count_as_left_out_unless_the_server_has_none() {
        replies.remove("FT.ALIASLIST");
        assertThat(redis.indexes(leftOut)).hasSize(1);
        replies.put("COMMAND", "*1 $-1");
        assertThat(redis.indexes(leftOut)).hasSize(1);

        assertThat(messages)
                .singleElement()
                .asString()
                .contains("the aliases of the search index i");
    }

    @Test
    void synonyms_and_unsupported_options_count_as_left_out() {
        replies.put("FT.SYNDUMP", "*2 +word *1 +group");
        assertThat(redis.indexes(leftOut)).hasSize(1);
        replies.put("FT.INFO", "*2 +attributes *1 *4 +identifier +t +type +GEOSHAPE");
        assertThat(redis.indexes(leftOut)).isEmpty();

        assertThat(leftOut.count()).isEqualTo(2);
        assertThat(String.join("\n", messages))
                .contains("the synonyms of the search index i", "GEOSHAPE");
    }

    @Test
    void a_command_whose_reply_a_failover_has_lost_is_repeated() throws IOException {
        Set<String> seen = new HashSet<>();
        try (ScriptedServer node = ScriptedServer.node(request -> seen.add(request.name())
                        ? null
                        : Reply.ok().withBlock("+OK\r\n".getBytes(UTF_8)));
                RingKvClient client = RingKvClient.connect(node.address().toString())) {
            Definitions cluster = Definitions.of(client, Duration.ofMinutes(1));

            assertThat(cluster.create(redis.indexes(leftOut).get(0), leftOut)).isTrue();

            assertThat(node.requests())
                    .extracting(Request::name)
                    .containsExactly("FT.CREATE", "FT.CREATE", "FT.ALIASUPDATE", "FT.ALIASUPDATE");
        }
    }

    @Test
    void a_refused_alias_is_named_as_such() {
        replies.put("FT.CREATE", "+OK");
        replies.put("FT.ALIASUPDATE", "-Alias already exists");

        assertThat(redis.create(redis.indexes(leftOut).get(0), leftOut)).isTrue();

        assertThat(messages)
                .containsExactly(
                        "cannot take the alias a of the search index i: Alias already exists");
    }
}
