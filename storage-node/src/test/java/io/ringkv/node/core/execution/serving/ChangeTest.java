package io.ringkv.node.core.execution.serving;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.core.ScriptedPrimary;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Status;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;

/** The effect of each write on a key that is absent, has no expiry ("lasts"), expires later, or has expired. */
class ChangeTest {
    private static final String KEY = " user:alice";
    private static final long LATER = 1_800_000_000_000L;

    private final ScriptedPrimary primary = ScriptedPrimary.create();

    /** Puts the key into this state, with the value 5 unless it is absent. */
    private void givenKey(String state) {
        switch (state) {
            case "absent" -> {}
            case "lasts" -> primary.execute("PUT" + KEY + " 5");
            case "expires" -> primary.execute("PUT --until=" + LATER + KEY + " 5");
            case "expired" -> {
                primary.execute("PUT --ttl=100ms" + KEY + " 5");
                primary.node.seconds(0.2);
            }
            default -> throw new IllegalArgumentException(state);
        }
    }

    /** Returns the line of a request, with the key inserted after the options. */
    private static String line(String request) {
        int at = request.indexOf(' ');
        while (at >= 0 && request.startsWith(" --", at)) {
            at = request.indexOf(' ', at + 1);
        }
        return at < 0 ? request + KEY : request.substring(0, at) + KEY + request.substring(at);
    }

    /** Returns the reply without the version and the count of replicas. */
    private static String summary(Reply reply) {
        if (reply.isError()) {
            return Objects.requireNonNull(reply.errorCode());
        }
        String head = reply.toString().replaceAll(" (v=|acks=|\\[)[^ ]+( bytes])?", "");
        byte[] block = reply.block();
        return block == null ? head : head + " +" + new String(block, StandardCharsets.UTF_8);
    }

    private String value() {
        Reply reply = primary.execute("GET" + KEY);
        return reply.status() == Status.NOT_FOUND
                ? "none"
                : new String(reply.block(), StandardCharsets.UTF_8);
    }

    private String expiry() {
        String until = primary.execute("EXISTS" + KEY).field("until-ms");
        return until == null ? "never" : until.equals("" + LATER) ? "later" : until;
    }

    private void check(String state, String request, String reply, String value, String expiry) {
        givenKey(state);
        assertThat(summary(primary.execute(line(request)))).as("reply").isEqualTo(reply);
        assertThat(value()).as("value").isEqualTo(value);
        assertThat(expiry()).as("expiry").isEqualTo(expiry);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "absent  | PUT 7                            | OK    | 7 | never",
                "expires | PUT 7                            | OK    | 7 | never",
                "lasts   | PUT --until=1800000000000 7      | OK    | 7 | later",
                "expired | PUT --until=1800000000000 7      | OK    | 7 | later",
                "absent  | PUT --keep-ttl 7                 | OK    | 7 | never",
                "lasts   | PUT --keep-ttl 7                 | OK    | 7 | never",
                "expires | PUT --keep-ttl 7                 | OK    | 7 | later",
                "expired | PUT --keep-ttl 7                 | OK    | 7 | never",
                "absent  | PUT --get 7                      | OK    | 7 | never",
                "lasts   | PUT --get 7                      | OK +5 | 7 | never",
                "expires | PUT --get --keep-ttl 7           | OK +5 | 7 | later",
                "expired | PUT --get 7                      | OK    | 7 | never",
                "absent  | PUT --get --if=absent 7          | OK    | 7 | never",
                "lasts   | PUT --get --if=absent 7          | CONFLICT +5 | 5 | never",
                "expired | PUT --get --if=absent 7          | OK    | 7 | never",
                "expired | PUT --get --if=present 7         | CONFLICT | none | never",
                "absent  | DELETE --get                     | OK existed=0    | none | never",
                "lasts   | DELETE --get                     | OK existed=1 +5 | none | never",
                "expires | DELETE --get                     | OK existed=1 +5 | none | never",
                "expired | DELETE --get                     | OK existed=0    | none | never",
                "expired | DELETE                           | OK existed=0    | none | never",
            })
    void puts_and_deletes(String state, String request, String reply, String value, String expiry) {
        check(state, request, reply, value, expiry);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "absent  | INCR            | OK value=1    | 1    | never",
                "lasts   | INCR            | OK value=6    | 6    | never",
                "expires | INCR            | OK value=6    | 6    | later",
                "expired | INCR            | OK value=1    | 1    | never",
                "lasts   | INCR --by=-7    | OK value=-2   | -2   | never",
                "absent  | INCR --by=1.5   | OK value=1.5  | 1.5  | never",
                "expires | INCR --by=1.5   | OK value=6.5  | 6.5  | later",
                "absent  | INCR --if=present   | CONFLICT  | none | never",
                "lasts   | INCR --by=9223372036854775807 | OUT_OF_RANGE | 5 | never",
                "lasts   | INCR --by=many  | NOT_A_NUMBER  | 5    | never",
                "absent  | INCR --by=many  | NOT_A_NUMBER  | none | never",
                "absent  | APPEND ab       | OK bytes=2    | ab   | never",
                "lasts   | APPEND ab       | OK bytes=3    | 5ab  | never",
                "expires | APPEND ab       | OK bytes=3    | 5ab  | later",
                "expired | APPEND ab       | OK bytes=2    | ab   | never",
                "expires | APPEND --at=0 ab | OK bytes=2   | ab   | later",
                "expires | APPEND --at=1 ab | OK bytes=3   | 5ab  | later",
                "lasts   | APPEND --at=536870911 ab | OUT_OF_RANGE | 5 | never",
                "absent  | APPEND --at=9223372036854775807 ab | OUT_OF_RANGE | none | never",
            })
    void counters_and_appended_text(
            String state, String request, String reply, String value, String expiry) {
        check(state, request, reply, value, expiry);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "absent  | EXPIRE --until=1800000000000              | NOT_FOUND | none | never",
                "lasts   | EXPIRE --until=1800000000000              | OK        | 5    | later",
                "expired | EXPIRE --until=1800000000000              | NOT_FOUND | none | never",
                "lasts   | EXPIRE --get --until=1800000000000        | OK +5     | 5    | later",
                "lasts   | EXPIRE                                    | BAD_ARGUMENT | 5 | never",
                "lasts   | EXPIRE --ttl=1h --until=1800000000000     | BAD_ARGUMENT | 5 | never",
                "lasts   | EXPIRE --until=0                          | OK        | none | never",
                "lasts   | EXPIRE --ttl=0s                           | OK        | none | never",
                "lasts   | EXPIRE --until=1800000000000 --has=none   | OK        | 5    | later",
                "expires | EXPIRE --until=1800000000001 --has=none   | CONFLICT  | 5    | later",
                "lasts   | EXPIRE --until=1800000000000 --has=some   | CONFLICT  | 5    | never",
                "expires | EXPIRE --until=0 --has=some               | OK        | none | never",
                "lasts   | EXPIRE --until=1800000000000 --has=sooner | CONFLICT  | 5    | never",
                "expires | EXPIRE --until=1800000000000 --has=sooner | CONFLICT  | 5    | later",
                "expires | EXPIRE --until=1900000000000 --has=sooner | OK | 5 | 1900000000000",
                "lasts   | EXPIRE --until=1800000000000 --has=later  | OK        | 5    | later",
                "expires | EXPIRE --until=1800000000000 --has=later  | CONFLICT  | 5    | later",
                "expires | EXPIRE --until=1790000000000 --has=later  | OK | 5 | 1790000000000",
                "lasts   | EXPIRE --until=1800000000000 --has=some,later | CONFLICT | 5 | never",
                "lasts   | EXPIRE --until=1800000000000 --has=soon   | BAD_ARGUMENT | 5 | never",
                "absent  | PERSIST                                   | NOT_FOUND | none | never",
                "lasts   | PERSIST                                   | OK changed=0 | 5 | never",
                "expires | PERSIST                                   | OK        | 5    | never",
                "expired | PERSIST                                   | NOT_FOUND | none | never",
            })
    void expiries(String state, String request, String reply, String value, String expiry) {
        check(state, request, reply, value, expiry);
    }

    @Test
    void a_time_to_live_begins_with_the_write() {
        primary.execute(line("PUT --ttl=30s a"));
        assertThat(expiry()).isEqualTo("" + (ScriptedPrimary.START_MS + 30_000));
        primary.node.seconds(1);
        primary.execute(line("EXPIRE --ttl=30s"));
        assertThat(expiry()).isEqualTo("" + (ScriptedPrimary.START_MS + 31_000));
    }

    @Test
    void text_written_beyond_the_end_is_padded_with_zeros() {
        givenKey("lasts");
        assertThat(summary(primary.execute(line("APPEND --at=3 ab")))).isEqualTo("OK bytes=5");
        assertThat(value()).isEqualTo("5\0\0ab");
    }

    @Test
    void only_numbers_can_be_incremented() {
        primary.execute(line("PUT five"));
        assertThat(primary.execute(line("INCR")).isError(ErrorCode.NOT_A_NUMBER))
                .isTrue();
        assertThat(primary.execute(line("INCR --by=1.5")).isError(ErrorCode.NOT_A_NUMBER))
                .isTrue();
        primary.execute(line("PUT 1.5"));
        assertThat(primary.execute(line("INCR")).isError(ErrorCode.NOT_A_NUMBER))
                .isTrue();
        assertThat(value()).isEqualTo("1.5");
    }

    /** The first reply names the reason. The reply to a retry cannot, but must be the same every time. */
    @Test
    void the_reply_to_a_retried_refused_request_is_unchanged_by_later_writes() {
        String request = line("INCR --request-id=1700000000000-a-1 --by=many");
        givenKey("lasts");
        primary.execute(request);
        assertThat(primary.execute(request).toString()).isEqualTo("CONFLICT v=5.1");
        primary.execute(line("PUT 7"));
        assertThat(primary.execute(request).toString()).isEqualTo("CONFLICT v=5.1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"lasts", "absent"})
    void a_retried_no_op_change_of_the_expiry_gets_the_same_reply(String before) {
        givenKey(before);
        for (String verb : List.of("EXPIRE --ttl=30s --has=some", "PERSIST")) {
            String request = line(verb + " --request-id=1700000000000-" + verb.charAt(0) + "-1");
            String first = primary.execute(request).toString();
            assertThat(primary.execute(request).toString()).isEqualTo(first);
        }
    }
}
