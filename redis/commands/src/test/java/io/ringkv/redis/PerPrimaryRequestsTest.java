package io.ringkv.redis;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.ringkv.model.access.Login;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.session.ClientState;
import io.ringkv.redis.session.LastCommits;
import io.ringkv.redis.state.CommandMonitor;
import io.ringkv.redis.state.ServerState;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

/** When a server's session leaves the splitting of a command to its node. */
class PerPrimaryRequestsTest {
    private final ClientState client = new ClientState(
            1, "", "", false, new CommandMonitor(() -> 0), new LastCommits(), () -> 0);
    private final RespCodec codec =
            new RespCodec(client, Login.ofServer(), Limits.DEFAULT, any -> true, () -> 0);
    private final ByteBuf in = Unpooled.buffer();
    private final ByteBuf out = Unpooled.buffer();

    /** Returns the requests that follow this input. Those per primary get a conflict, and no key exists. */
    private List<String> exchange(String input) {
        in.writeCharSequence(input, UTF_8);
        List<Request> requests = new ArrayList<>();
        while (!codec.isPaused() && codec.next(in) instanceof Request request) {
            requests.add(request);
        }
        requests.forEach(request -> codec.write(replyTo(request), out));
        return requests.stream()
                .map(request -> request.name()
                        + (request.has(Option.CROSS_SLOT) ? " as a transaction" : ""))
                .toList();
    }

    private static Reply replyTo(Request request) {
        if (request.writes()) {
            return Reply.ok();
        }
        if (request.has(Option.PER_PRIMARY)) {
            return Reply.conflict();
        }
        return request.verb() == Verb.GET
                ? Reply.notFound()
                : Reply.ok().withBlock(":0\r\n".getBytes(UTF_8));
    }

    @Test
    void after_two_conflicts_an_mget_and_the_next_one_are_sent_per_slot() {
        assertThat(exchange("MGET a b\r\n")).containsExactly("MGET");
        assertThat(exchange("")).containsExactly("MGET");
        assertThat(exchange("")).containsExactly("GET", "GET");
        assertThat(out.toString(UTF_8)).isEqualTo("*2\r\n$-1\r\n$-1\r\n");

        assertThat(exchange("MGET c d\r\n")).containsExactly("GET", "GET");
    }

    @Test
    void those_conflicts_do_not_turn_a_later_read_into_a_transaction() {
        // So many keys are sent per slot from the start.
        exchange("MGET a b\r\nEXISTS" + " c d".repeat(200) + "\r\n");
        exchange("");

        assertThat(exchange("")).containsExactly("GET", "GET", "EXISTS", "EXISTS");
    }

    @Test
    void a_busy_server_gets_an_mset_slot_by_slot() {
        assertThat(exchange("MSET a 1 b 2\r\n")).containsExactly("MSET");

        client.join(new ServerState(0), () -> true);

        assertThat(exchange("MSET a 1 b 2\r\n")).containsExactly("PUT", "PUT");
    }
}
