package io.ringkv.simulation.scenario.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.simulation.scenario.RedisClient;
import io.ringkv.simulation.scenario.Scenario;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands of a transaction see the libraries and settings that it has changed before them, or it is discarded. */
class DefinitionOrderScenarioTest extends Scenario {
    private static final String CALL = "FCALL f 1 " + KEY;
    private static final String NOTIFY = "CONFIG SET notify-keyspace-events KEA";

    private final SimHost node = replicas.get(1);

    private static String library(int result) {
        return "#!lua name=l\nredis.register_function('f', function() return " + result + " end)";
    }

    private String execute(RedisClient client, String... commands) {
        client.send("MULTI");
        for (String command : commands) {
            if (command.startsWith("FUNCTION LOAD")) {
                client.send(command, library(2));
            } else {
                client.send(command);
            }
        }
        client.send("EXEC");
        script.seconds(1);
        return client.received().get(client.received().size() - 1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"FUNCTION LOAD REPLACE", "FUNCTION DELETE l", "FUNCTION FLUSH"})
    void a_function_is_not_called_after_its_library_was_changed(String change) {
        script.redis(node, "FUNCTION LOAD", library(1));

        assertThat(execute(script.redis(node), "SET " + KEY + " 1", change, CALL))
                .startsWith("EXECABORT");
        assertThat(script.redis(node, CALL)).isEqualTo("1");
        assertThat(value()).isEqualTo("NOT_FOUND");
        assertThat(execute(script.redis(node), CALL, change)).startsWith("[1, ");
    }

    @Test
    void a_library_is_not_loaded_before_an_earlier_delete() {
        script.redis(node, "FUNCTION LOAD", library(1));

        assertThat(execute(
                        script.redis(node),
                        "FUNCTION DELETE l",
                        "FUNCTION LOAD",
                        "EVAL return(3) 1 " + KEY))
                .isEqualTo("[OK, l, 3]");
        assertThat(script.redis(node, CALL)).isEqualTo("2");
    }

    @Test
    void the_writes_after_enabling_notifications_send_them() {
        RedisClient subscriber = script.redis(node).send("SUBSCRIBE __keyevent@0__:set");

        assertThat(execute(script.redis(replicas.get(0)), NOTIFY, "SET " + KEY + " 1"))
                .isEqualTo("[OK, OK]");
        assertThat(subscriber.received()).last().asString().contains(KEY);
    }

    @Test
    void notifications_cannot_be_enabled_between_writes_or_under_a_watch() {
        String write = "SET " + KEY + " 1";

        assertThat(execute(script.redis(node), write, NOTIFY, write)).startsWith("EXECABORT");
        assertThat(execute(script.redis(node).send("WATCH " + KEY), NOTIFY, write))
                .startsWith("EXECABORT");
        assertThat(execute(script.redis(node), write, NOTIFY)).isEqualTo("[OK, OK]");
    }
}
