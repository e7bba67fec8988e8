package io.ringkv.simulation.scenario.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.core.config.Rules;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.simulation.cluster.SimCluster;
import io.ringkv.simulation.scenario.RedisClient;
import io.ringkv.simulation.scenario.Script;
import io.ringkv.simulation.settings.ClusterSettings;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.DoubleConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Clients pipeline split writes and other commands on their own keys, and get the replies of Redis through each fault. */
@Tag("thorough")
class SplitWriteScenarioTest {
    enum Fault {
        KILL,
        LOST_REPLIES,
        PARTITION,
        STOP,
        JOIN,
        PARTITION_OF_OWN_NODE
    }

    private static final int SEEDS = 2;

    /** The keys of all clients share a few slots. */
    private static final class Client {
        final RedisClient connection;
        final List<String> keys;
        final Map<String, Integer> values = new TreeMap<>();
        final List<String> expected = new ArrayList<>();

        Client(RedisClient connection, List<String> keys) {
            this.connection = connection;
            this.keys = keys;
        }

        boolean isIdle() {
            return connection.received().size() == expected.size();
        }

        void sendCommand(SplittableRandom random) {
            List<String> some = random.ints(random.nextInt(2, 6), 0, keys.size())
                    .mapToObj(keys::get)
                    .toList();
            String key = some.get(0);
            int number = expected.size();
            switch (random.nextInt(6)) {
                case 0 -> send("INCR " + key, values.merge(key, 1, Integer::sum));
                case 1 -> send("EXISTS " + key, values.containsKey(key) ? 1 : 0);
                case 2 -> {
                    some.forEach(each -> values.put(each, number));
                    send("MSET " + String.join(" " + number + " ", some) + " " + number, "OK");
                }
                default -> {
                    int before = values.size();
                    some.forEach(values::remove);
                    send("DEL " + String.join(" ", some), before - values.size());
                }
            }
        }

        private void send(String command, Object reply) {
            connection.send(command);
            expected.add(reply.toString());
        }
    }

    static Stream<Arguments> runs() {
        return Stream.of(Fault.values())
                .flatMap(fault ->
                        IntStream.range(0, SEEDS).mapToObj(seed -> Arguments.of(fault, seed)));
    }

    @ParameterizedTest
    @MethodSource("runs")
    void no_command_is_lost_repeated_or_reordered(Fault fault, int seed) {
        Script script = new Script(Script.withSlots(Rules.ALL, ClusterSettings.SLOTS_MIN)
                .sized(3, fault == Fault.JOIN && seed % 2 == 1 ? 1 : 3));
        SplittableRandom random = new SplittableRandom(seed);
        SimHost node = script.cluster().nodes().get(0);
        List<String> tags = script.keys("tag", 16);
        List<Client> clients = IntStream.range(0, 3)
                .mapToObj(client -> new Client(
                        script.redis(node),
                        tags.stream().map(tag -> "{" + tag + "}" + client).toList()))
                .toList();
        long epoch = script.cluster().view().epoch();

        DoubleConsumer load = seconds -> {
            for (double end = script.now() + seconds;
                    script.now() < end;
                    script.seconds(random.nextDouble(0.002))) {
                for (Client client : clients) {
                    for (int depth = client.isIdle() ? random.nextInt(6) : 0; depth > 0; depth--) {
                        client.sendCommand(random);
                    }
                }
            }
        };
        load.accept(0.02);
        inject(fault, script, load);
        for (int i = 0; i < 300 && script.cluster().view().epoch() == epoch; i++) {
            load.accept(0.01);
        }
        load.accept(0.5);
        script.heal();

        assertThat(script.cluster().view().epoch()).isGreaterThan(epoch);
        for (Client client : clients) {
            script.waitFor("the replies", client::isIdle);
            assertThat(client.connection.received()).containsExactlyElementsOf(client.expected);
        }
        assertThat(script.broken()).isEmpty();
    }

    private static void inject(Fault fault, Script script, DoubleConsumer load) {
        SimCluster cluster = script.cluster();
        SimHost own = cluster.nodes().get(0);
        SimHost other = cluster.nodes().get(1);
        switch (fault) {
            case KILL -> cluster.kill(other);
            case LOST_REPLIES -> {
                script.cutOneWay(other, own);
                load.accept(0.05);
                cluster.kill(other);
            }
            case PARTITION -> isolate(other, script, load);
            case STOP -> cluster.stop(other);
            case JOIN -> cluster.startNode(cluster.addNode(), StoreHealth.INTACT);
            case PARTITION_OF_OWN_NODE -> isolate(own, script, load);
        }
    }

    private static void isolate(SimHost node, Script script, DoubleConsumer load) {
        script.cluster().nodes().stream()
                .filter(other -> other != node)
                .forEach(other -> script.cut(node, other));
        script.cluster().coordinators().all().forEach(coordinator -> script.cut(node, coordinator));
        long epoch = script.cluster().view().epoch();
        for (int i = 0; i < 500 && script.cluster().view().epoch() == epoch; i++) {
            load.accept(0.01);
        }
        script.heal();
    }
}
