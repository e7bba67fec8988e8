package io.ringkv.simulation.check;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.List;

class OneResultPerRequestIdTest {
    private final OneResultPerRequestId invariant = new OneResultPerRequestId();

    private void replies(String id, Reply reply) {
        invariant.replied(
                Events.completed(Events.put().option(Option.REQUEST_ID, id), reply, null));
    }

    static List<Reply> others() {
        return List.of(Events.ok(2), Reply.conflict());
    }

    @ParameterizedTest
    @MethodSource("others")
    void a_request_that_is_repeated_gets_its_first_result(Reply other) {
        replies("1-a-1", Events.ok(1));
        replies("1-a-1", Events.ok(1));
        replies("1-a-2", other);
        assertThatThrownBy(() -> replies("1-a-1", other))
                .isInstanceOf(SafetyViolation.class)
                .hasMessageContaining("request 1-a-1 on k was answered OK 5.1");
    }
}
