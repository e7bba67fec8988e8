package io.ringkv.coordinator.core.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

/** An admitted registration is parsed by every process at each start, so it must be well-formed. */
class RegistrationValidatorTest {
    private static Request registration(String id, String host, String port) {
        return Request.builder(Verb.REGISTER_NODE)
                .argument(id)
                .argument(host)
                .argument(port)
                .build();
    }

    @ParameterizedTest
    @CsvSource({
        "n1, 10.0.0.1, 5001",
        "n.1_x-y:z, ::1, 1",
        "n1, db-1.example.org, 65535",
    })
    void a_well_formed_registration_is_admitted(String id, String host, String port) {
        assertThat(RegistrationValidator.refusal(registration(id, host, port))).isNull();
    }

    @ParameterizedTest
    @CsvSource({
        "n 1, 10.0.0.1, 5001",
        "'', 10.0.0.1, 5001",
        "n1, 'a b', 5001",
        "n1, '', 5001",
        "n1, 10.0.0.1, 0",
        "n1, 10.0.0.1, -1",
        "n1, 10.0.0.1, 65536",
        "n1, 10.0.0.1, 99999999999",
        "n1, 10.0.0.1, port",
    })
    void a_malformed_registration_is_refused_before_it_is_proposed(
            String id, String host, String port) {
        Reply refusal = RegistrationValidator.refusal(registration(id, host, port));
        assertThat(refusal).isNotNull();
        assertThat(refusal.isError(ErrorCode.BAD_ARGUMENT)).isTrue();
    }

    @Test
    void malformed_option_values_are_refused() {
        Request.Builder good = registration("n1", "h", "1").toBuilder();
        for (Option option : List.of(Option.ZONE, Option.DATA_ID)) {
            assertThat(RegistrationValidator.refusal(
                            good.build().toBuilder().option(option, "a b").build()))
                    .as("%s", option)
                    .isNotNull();
        }
        assertThat(RegistrationValidator.refusal(
                        good.build().toBuilder().option(Option.WEIGHT, 0).build()))
                .isNotNull();
    }

    @Test
    void a_registration_without_an_id_is_refused() {
        Request nameless = Request.builder(Verb.REGISTER_NODE)
                .argument("127.0.0.1")
                .argument("5555")
                .build();
        assertThat(RegistrationValidator.refusal(nameless)).isNotNull();
    }
}
