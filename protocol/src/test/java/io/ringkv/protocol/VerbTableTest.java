package io.ringkv.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;

/** The verb and option tables are complete and consistent with each other. */
class VerbTableTest {

    @ParameterizedTest
    @EnumSource(Verb.class)
    void everyVerbIsFoundByItsNameInAnyCaseAndHasHelp(Verb verb) {
        assertThat(Verb.named(verb.name())).isEqualTo(verb);
        assertThat(Verb.named(verb.name().toLowerCase(Locale.ROOT))).isEqualTo(verb);
        assertThat(Verb.nearest(verb.name() + "X") == verb)
                .as("only supported verbs are suggested")
                .isEqualTo(verb.supported());
        assertThat(verb.help().syntax()).startsWith(verb.name());
        assertThat(verb.help().summary()).endsWith(".").doesNotContain("\n");
        assertThat(verb.help().example()).contains(verb.name());
        assertThat(verb.help().reply()).isNotEmpty();
    }

    @ParameterizedTest
    @EnumSource(Option.class)
    void everyOptionIsFoundByItsNameAndKnownToAVerbUnlessItIsFraming(Option option) {
        byte[] name = option.wireName().getBytes(StandardCharsets.US_ASCII);

        assertThat(Option.find(name, 0, name.length)).isEqualTo(option);
        assertThat(Arrays.stream(Verb.values()).anyMatch(verb -> verb.supports(option)))
                .isEqualTo(!option.framing());
    }

    @ParameterizedTest
    @EnumSource(Verb.class)
    void aVerbsEffectIsConsistentWithItsOptions(Verb verb) {
        boolean hasLevel = verb.supports(Option.LEVEL) && verb.supports(Option.TIMEOUT);
        // WATCH has no level option, because its log position is always confirmed by a majority.
        assertThat(verb.isData())
                .as("data verbs accept --level and --timeout")
                .isEqualTo(hasLevel || verb == Verb.WATCH);
        assertThat(verb.writes())
                .as("exactly the write verbs accept a request id")
                .isEqualTo(verb.supports(Option.REQUEST_ID));
        assertThat(verb.changesCluster() && verb.role() != Verb.Role.CLIENT).isFalse();
    }

    @Test
    void aRequestIsAChangeUnlessItIsAReadOrAPlan() {
        assertThat(request(Verb.PUT, "k").value(new byte[0]).build().changes()).isTrue();
        assertThat(request(Verb.GET, "k").build().changes()).isFalse();
        assertThat(request(Verb.DRAIN, "n1").build().changes()).isTrue();
        assertThat(request(Verb.DRAIN, "n1").option(Option.PLAN).build().changes())
                .isFalse();
        assertThat(request(Verb.REPAIR, "status").build().changes()).isFalse();
        assertThat(request(Verb.REPAIR, "start").build().changes()).isTrue();
        assertThat(request(Verb.EXPLAIN, "k").build().changes()).isFalse();
    }

    private static Request.Builder request(Verb verb, String argument) {
        return Request.builder(verb).argument(argument);
    }

    @Test
    void writeVerbsAcceptTheirOptions() {
        assertThat(Verb.PUT.supports(Option.IF) && Verb.DELETE.supports(Option.IF))
                .isTrue();
        assertThat(Verb.PUT.supports(Option.TTL)).isTrue();
    }

    @Test
    void unknownNamesAreNotFound() {
        assertThat(Verb.named("")).isNull();
        assertThat(Verb.named("GETS")).isNull();
        assertThat(Verb.named("a name that is longer than any verb there is")).isNull();
    }

    @ParameterizedTest
    @CsvSource({
        "50ms, 50000000",
        "30s, 30000000000",
        "5m, 300000000000",
        "2h, 7200000000000",
        "0s, 0"
    })
    void durationsAreReadWithTheirUnit(String text, long nanos) {
        Request request = Request.builder(Verb.GET)
                .option(Option.TIMEOUT, text)
                .argument("k")
                .build();

        assertThat(request.nanosOption(Option.TIMEOUT, -1)).isEqualTo(nanos);
    }

    @Test
    void theBuilderRejectsRequestsThatADecoderWouldReject() {
        Request.Builder get = Request.builder(Verb.GET);

        assertThatThrownBy(get::build).hasMessageContaining("a key is missing");
        assertThatThrownBy(() -> get.option(Option.IF, "absent")).hasMessageContaining("--if");
        assertThatThrownBy(() -> get.option(Option.LEVEL, "most"))
                .hasMessageContaining("one, quorum or all");
        assertThatThrownBy(() -> get.option(Option.LENGTH, 5)).hasMessageContaining("--length");
        assertThatThrownBy(() -> get.tag("a b")).hasMessageContaining("tag");
        assertThatThrownBy(() -> get.argument("k").value(new byte[1]).build())
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void toBuilderCopiesEverythingThatIsNotOverridden() {
        Request put = Request.builder(Verb.PUT)
                .option(Option.TIMEOUT, "2s")
                .key(new byte[] {1})
                .value(new byte[] {2})
                .tag("7")
                .build();

        Request forwarded = put.toBuilder()
                .option(Option.FORWARDED)
                .option(Option.TIMEOUT, "1500ms")
                .tag(null)
                .build();

        assertThat(forwarded.has(Option.FORWARDED)).isTrue();
        assertThat(forwarded.option(Option.TIMEOUT)).isEqualTo("1500ms");
        assertThat(forwarded.key()).isEqualTo(put.key());
        assertThat(put.option(Option.TIMEOUT)).isEqualTo("2s");
        assertThat(put.tag()).isEqualTo("7");
    }

    @Test
    void secretsAreMasked() {
        Request auth = Request.builder(Verb.AUTH).argument("hunter2").build();
        Request hello = Request.builder(Verb.HELLO)
                .option(Option.TOKEN, "hunter2")
                .argument("1")
                .build();

        assertThat(auth + " " + hello)
                .doesNotContain("hunter2")
                .contains("AUTH ***", "--token=***");
    }

    @Test
    void textsAreOneLineAndARepeatedFieldReplacesTheOldValue() {
        Reply reply = Reply.error(ErrorCode.SYNTAX, "a\r\nb").with("x", "1").with("x", "2");

        assertThat(reply.text()).isEqualTo("a  b");
        assertThat(reply.field("x")).isEqualTo("2");
        assertThat(reply.fields().size()).isEqualTo(1);
        assertThatThrownBy(() -> reply.with("len", "5"))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> reply.with("a b", "5"))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
