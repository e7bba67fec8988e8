package io.ringkv.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import static java.util.Objects.requireNonNull;

import io.ringkv.protocol.Invocation;
import io.ringkv.redis.call.BlockTimeout;
import io.ringkv.redis.call.ClientCall;
import io.ringkv.redis.call.Signature;
import io.ringkv.redis.call.Signatures;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.Flag;
import io.ringkv.redis.command.KeySpec;
import io.ringkv.redis.wire.RespException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** A client, which has only the {@link Signatures}, sees each command as the server's table declares it. */
class SignaturesTest {
    private static final List<String> WAITING = List.of(
            "BLPOP a b 1.5",
            "BRPOP a 0",
            "BZPOPMIN a b 0.0001",
            "BZPOPMAX a 2",
            "BLMOVE a b LEFT RIGHT 3",
            "BRPOPLPUSH a b 4",
            "BLMPOP 5 2 a b LEFT COUNT 7",
            "BZMPOP 6 1 a MIN",
            "XREAD COUNT 2 BLOCK 70 STREAMS a $",
            "XREAD block 1 BLOCK 80 STREAMS block 9",
            "XREADGROUP GROUP block 1 NOACK BLOCK 90 STREAMS a >");

    private static final List<String> ARGUMENTS =
            List.of("a", "b", "0", "1", "2", "-1", "STORE", "streams", "BLOCK", "count", "group");

    @Test
    void every_command_has_a_signature_and_no_other_name_has_one() {
        assertThat(Signatures.all().stream().map(Signature::name))
                .as("the lines of Signatures")
                .containsExactlyInAnyOrderElementsOf(
                        commands().map(Command::name).toList());
    }

    @Test
    void a_signature_says_what_the_declaration_says() {
        for (Signature signature : Signatures.all()) {
            Command command = requireNonNull(RedisCommands.TABLE.named(signature.name()));
            assertThat(signature)
                    .isEqualTo(new Signature(
                            command.name(),
                            command.arity(),
                            command.has(Flag.WRITE) || command.has(Flag.MAY_REPLICATE),
                            command.has(Flag.STATEFUL),
                            command.blocking() == null ? BlockTimeout.NONE : signature.timeout(),
                            command.keySpecs().stream().map(KeySpec::positions).toList()));
        }
    }

    @Test
    void every_blocking_command_has_an_example_of_its_timeout() {
        assertThat(WAITING.stream().map(line -> line.split(" ")[0]))
                .containsAll(commands()
                        .filter(command -> command.blocking() != null)
                        .map(Command::title)
                        .toList());
    }

    @ParameterizedTest
    @FieldSource("WAITING")
    void a_client_finds_the_timeout_that_the_server_finds(String line) throws RespException {
        Invocation sent = requireNonNull(ClientCall.request(words(line)).invocation());

        assertThat(ClientCall.blocks(sent)).isTrue();
        assertThat(ClientCall.blockMillis(sent))
                .isEqualTo(RedisCommands.TABLE.parse(words(line)).blockMillis());
    }

    @Test
    void a_client_and_a_server_agree_on_random_arguments() {
        SplittableRandom random = new SplittableRandom(1);
        commands().forEach(command -> {
            List<byte[]> words = new ArrayList<>(words(command.title()));
            for (int i = 0; i < 12; i++) {
                assertAgreement(List.copyOf(words));
                words.addAll(words(ARGUMENTS.get(random.nextInt(ARGUMENTS.size()))));
            }
        });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "NEWER a",
                "CONFIG NEWER",
                "config|get a",
                "gEt a",
                "GÉT a",
                "object Encoding a"
            })
    void a_client_and_a_server_agree_on_names(String line) {
        assertAgreement(words(line));
    }

    private static void assertAgreement(List<byte[]> words) {
        Command command = RedisCommands.TABLE.find(words);
        if (command != null && command.has(Flag.STATEFUL)) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> ClientCall.request(words))
                    .withMessageStartingWith(command + " needs a dedicated connection");
            return;
        }
        Invocation sent = ClientCall.request(words).invocation();
        if (command == null || !command.accepts(words.size())) {
            assertThat(sent).isNull();
            return;
        }
        assertThat(sent).isNotNull();
        Args parsed = new Args(command, words);
        assertThat(properties(sent)).isEqualTo(properties(parsed));
        assertThat(ClientCall.blocks(sent)).as("%s blocks", sent).isEqualTo(parsed.blocks());
    }

    private static List<Object> properties(Invocation call) {
        return List.of(call.name(), call.keys(), call.writes(), call.size(), call.toString());
    }

    private static Stream<Command> commands() {
        return RedisCommands.TABLE.withSubcommands();
    }

    private static List<byte[]> words(String line) {
        return Stream.of(line.split(" "))
                .map(word -> word.getBytes(StandardCharsets.UTF_8))
                .toList();
    }
}
