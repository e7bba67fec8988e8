package io.ringkv.simulation.scenario.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.hashing.Slots;
import io.ringkv.simulation.scenario.RedisClient;
import io.ringkv.simulation.scenario.Scenario;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** With {@code strict}, {@code KEYS} and {@code DBSIZE} see one moment. */
class KeyListingScenarioTest extends Scenario {
    private final SimHost manager = script.cluster()
            .member(Objects.requireNonNull(script.cluster().view().primaryOf(Slots.TRANSACTION_LOG))
                    .id());
    private final List<SimHost> others =
            replicas.stream().filter(node -> !node.equals(manager)).toList();
    private final SimHost early = others.get(0);
    private final SimHost late = others.get(1);
    private final String low = keyOf("a", early);
    private final String high = keyOf("z", late);

    private String keyOf(String prefix, SimHost primary) {
        return script.keys(prefix)
                .filter(key -> script.primaryOf(key).equals(primary))
                .findFirst()
                .orElseThrow();
    }

    private RedisClient connect(int database) {
        RedisClient client = script.redis(manager).send("SELECT " + database);
        script.waitFor("the database", () -> !client.received().isEmpty());
        return client;
    }

    private String call(RedisClient client, String... commands) {
        client.received().clear();
        List.of(commands).forEach(client::send);
        script.waitFor("the replies", () -> client.received().size() == commands.length);
        return client.received().get(commands.length - 1);
    }

    /** Returns the replies to the commands while a key is renamed back and forth. */
    private List<String> duringRenames(int database, String... commands) {
        RedisClient writer = connect(database);
        RedisClient reader = connect(database);
        call(writer, "SET " + low + " 1");
        List<String> replies = new ArrayList<>();
        for (int round = 0; round < 15; round++) {
            writer.received().clear();
            writer.send(
                    round % 2 == 0 ? "RENAME " + low + " " + high : "RENAME " + high + " " + low);
            for (int i = 0; i < 4; i++) {
                writer.send("EXISTS " + low)
                        .send("RENAMENX " + low + " " + high)
                        .send("RENAMENX " + high + " " + low);
            }
            script.seconds(round * 0.0007);
            replies.add(call(reader, commands));
            script.waitFor("the renames", () -> writer.received().size() == 13);
        }
        return replies;
    }

    @ParameterizedTest
    @CsvSource({"0, true", "0, false", "1, false"})
    void a_listing_of_several_rounds_has_a_renamed_key_once(int database, boolean isColocated) {
        if (isColocated) {
            script.colocate();
        }
        RedisClient client = connect(database);
        call(client, "EVAL for\ti=1,9000\tdo\tredis.call('set',KEYS[1]..i,1)end 1 m{" + low + "}");

        assertThat(duringRenames(database, "KEYS [az]*"))
                .isSubsetOf("[" + low + "]", "[" + high + "]");
    }

    /** One primary is asked before a delete, and the other after a later insert. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "DBSIZE",
                "KEYS *",
                "MULTI;DBSIZE;EXEC",
                "MULTI;KEYS *;EXEC",
                "EVAL return(redis.call('dbsize')) 1 " + KEY,
                "EVAL return(redis.call('keys','*')) 1 " + KEY
            })
    void keys_that_never_existed_together_are_not_seen_together(String commands) {
        script.redis(early, "SET " + low + " 1");
        RedisClient reader = connect(0);
        List<String> all = List.of(commands.split(";"));
        reader.received().clear();
        script.cutOneWay(manager, late);
        all.forEach(reader::send);
        script.seconds(0.03);
        script.redis(early).send("DEL " + low).send("SET " + high + " 1");
        script.seconds(0.03);
        script.heal();
        script.waitFor("the replies", () -> reader.received().size() == all.size());

        assertThat(reader.received().get(all.size() - 1).replaceAll("[\\[\\]]", ""))
                .isIn("0", "1", "", low, high);
    }

    @Test
    void expired_keys_do_not_hold_up_the_listing_of_a_script() {
        RedisClient client = connect(0);
        script.keys("brief", 20).forEach(key -> client.send("SET " + key + " 1 PX 300"));
        // The script's own slot is locked while it lists the keys.
        client.send("SET {" + KEY + "}brief 1 PX 300");
        script.waitFor("the writes", () -> client.received().size() > 20);
        script.seconds(0.3);
        client.received().clear();
        client.send("EVAL return(redis.call('keys','*')) 1 " + KEY);
        script.seconds(0.9);

        assertThat(client.received()).containsExactly("[]");
    }
}
