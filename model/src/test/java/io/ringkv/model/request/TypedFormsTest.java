package io.ringkv.model.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.cluster.NodeCapacity;
import io.ringkv.model.cluster.ShardLoad;
import io.ringkv.model.cluster.SuspectScope;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.SlotSet;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.List;
import java.util.stream.Stream;

class TypedFormsTest {
    private static final Heartbeat.Report REPORT = new Heartbeat.Report(
            "n1",
            2,
            3,
            4,
            5,
            new Heartbeat.Setup(Formats.CURRENT, 6, 7, 8, 9, 10),
            new Heartbeat.Health(
                    SuspectScope.PRIOR_REPLICA_SETS,
                    "leaving",
                    List.of("n2", "n3"),
                    List.of("n4"),
                    false,
                    SlotSet.parse("1-5,9")),
            new ShardLoad(11, 12, 13),
            new NodeCapacity(14, true));

    /** Fails when a verb gets an option that the primaries would not receive. */
    @ParameterizedTest
    @EnumSource(names = {"SCAN", "COUNT", "DELETE_ALL", "WAIT_SYNC"})
    void a_scan_keeps_each_option_of_its_verb(Verb verb) {
        for (Option option : Stream.of(Option.values()).filter(verb::supports).toList()) {
            Request.Builder builder = Request.builder(verb);
            Stream.of("7ms", "7", "hash")
                    .filter(option.kind()::accepts)
                    .findFirst()
                    .ifPresentOrElse(
                            value -> builder.option(option, value), () -> builder.option(option));
            Request request = builder.build();

            assertThat(ScanRequest.of(request).toBuilder().build()).isEqualTo(request);
        }
    }

    @Test
    void heartbeats_are_read_as_written() {
        Heartbeat.Pulse pulse = new Heartbeat.Pulse("n1", 2, 3_000_000);

        assertThat(Heartbeat.of(pulse.toRequest())).isEqualTo(pulse);
        assertThat(Heartbeat.of(REPORT.toBuilder().build())).isEqualTo(REPORT);
    }

    @Test
    void a_registration_is_read_as_written() {
        NodeRegistration registration = new NodeRegistration(
                "n1",
                2,
                "host",
                3,
                "zone",
                4,
                new NodeRegistration.Directory("d1", "c1", 5, 6, "doubtful"));

        assertThat(NodeRegistration.of(registration.toBuilder().build())).isEqualTo(registration);
    }

    @Test
    void a_hello_carries_the_secret_but_does_not_print_it() {
        Hello hello =
                Hello.ofNode(new Hello.Sender("n1", 2, "d1"), "s3cret").to("n2").in("c1");

        assertThat(Hello.of(hello.toBuilder().build())).isEqualTo(hello);
        assertThat(hello.toString()).contains("n1").doesNotContain("s3cret");
    }

    @Test
    void an_unknown_role_needs_the_secret() {
        Request.Builder hello = Request.builder(Verb.HELLO).argument("1");

        assertThat(Hello.of(hello.build()).isFromServer()).isFalse();
        assertThat(Hello.of(hello.option(Option.ROLE, "Client").build()).isFromServer())
                .isTrue();
    }
}
