package io.ringkv.integration.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.Tool;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Gives each process, and each node that may join, its own network namespace. All are attached to a bridge in the
 * test's namespace, where the clients run. Packets are dropped at the receiver, so that a partition can be one-way.
 */
final class Network implements RealCluster.Machines {
    private static final String PREFIX = "10.213.0.";
    private static final int FIRST_ADDRESS = 11;
    private static final int NODES_MAX = 10;
    private static final String NAMESPACE_PREFIX =
            "rkv-" + ProcessHandle.current().pid() + "-";

    private static final Pattern DROPPED = Pattern.compile("packets (\\d+)");

    private final Map<String, List<String>> variables;
    private final Map<String, Integer> addresses = new LinkedHashMap<>();
    private Path dir = Path.of("");
    private @Nullable Process delaySwitch;

    /** @param variables extra environment variables by process, as {@code NAME=value} */
    Network(Map<String, List<String>> variables) {
        this.variables = variables;
        for (String process : List.of("coordinator", "c1", "c2", "c3")) {
            addresses.put(process, FIRST_ADDRESS + addresses.size());
        }
        for (int i = 1; i <= NODES_MAX; i++) {
            addresses.put("n" + i, FIRST_ADDRESS + addresses.size());
        }
    }

    /**
     * Returns the options that processes need to form a cluster across machines, and to serve clients that have no password.
     *
     * @param nodeOptions additional options for the nodes
     */
    static RealCluster.Options options(String... nodeOptions) {
        try {
            Path secret = Files.createTempFile(
                    "ringkv-secret",
                    "",
                    PosixFilePermissions.asFileAttribute(
                            PosixFilePermissions.fromString("rw-------")));
            secret.toFile().deleteOnExit();
            Files.writeString(secret, "secret-of-a-tested-cluster\n");
            return new RealCluster.Options(
                    Map.of(),
                    List.of("--secret-file=" + secret, "--anonymous=anybody"),
                    List.of(nodeOptions));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void prepare(Path where, List<String> processes) {
        dir = where;
        Tools.requireInstalled("ip", "nft", "ss", "unshare", "nc");
        assertThat(System.getenv("RINGKV_OWN_NETWORK"))
                .as("the fault tests run in a network namespace of their own, which requires root;"
                        + " run them with ./mvnw -Pfaults verify")
                .isEqualTo("yes");
        deleteStaleNamespaces();
        shell("ip link set lo up; ip link add rkv-bridge type bridge"
                + " && ip address add " + PREFIX + "1/24 dev rkv-bridge"
                + " && ip link set rkv-bridge up");
        addresses.keySet().forEach(this::connect);
    }

    /**
     * Deletes the namespaces that a killed test run left behind. The number in a namespace's name is that run's process
     * id.
     */
    private void deleteStaleNamespaces() {
        for (String line :
                Tool.run(dir, "", "ip", "netns", "list").out().lines().toList()) {
            String name = line.split(" ")[0];
            if (name.matches("rkv-\\d+-\\w+")
                    && ProcessHandle.of(Long.parseLong(name.split("-")[1])).isEmpty()) {
                Tool.run(dir, "", "ip", "netns", "delete", name);
            }
        }
    }

    private void connect(String process) {
        String vethName = "rkv-" + process;
        String netns = namespace(process);
        shell("ip netns add " + netns + " && ip link add " + vethName
                + " type veth peer name eth0 netns " + netns + " && ip link set " + vethName
                + " master rkv-bridge up");
        shell("ip -n " + netns + " link set lo up && ip -n " + netns + " address add "
                + host(process) + "/24 dev eth0 && ip -n " + netns + " link set eth0 up");
        shell("ip netns exec " + netns + " nft 'add table inet rkv;"
                + " add chain inet rkv arriving { type filter hook input priority 0; }'");
    }

    static String namespace(String process) {
        return NAMESPACE_PREFIX + process;
    }

    @Override
    public List<String> launcher(String process) {
        List<String> words =
                new ArrayList<>(List.of("ip", "netns", "exec", namespace(process), "env"));
        words.addAll(variables.getOrDefault(process, List.of()));
        return words;
    }

    @Override
    public String host(String process) {
        return PREFIX + addresses.get(process);
    }

    /** Moves these processes from the bridge to a switch that delays each packet between two regions. */
    void separate(Map<String, String> regionByProcess, int oneWayMillis) throws IOException {
        shell(
                "ip link add rkv-uplink type veth peer name rkv-downlink && ip link set rkv-downlink up"
                        + " && ip link set rkv-uplink master rkv-bridge up");
        List<String> command = new ArrayList<>(List.of(
                Tool.ROOT
                        .resolve("testing/integration/src/faults/bin/delay-switch")
                        .toString(),
                Integer.toString(oneWayMillis),
                "rkv-downlink="));
        regionByProcess.forEach((process, region) -> {
            // Without ARP, the test's own namespace does not answer on this interface.
            shell("ip link set rkv-" + process + " nomaster arp off");
            command.add("rkv-" + process + "=" + region);
        });
        shell("ip link set rkv-downlink arp off");
        delaySwitch = Tool.builder(dir, command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        assertThat(delaySwitch.inputReader().readLine()).isEqualTo("ready");
    }

    /** Drops all packets from one server to the other. */
    void cutOneWay(RealServer from, RealServer to) {
        drop(from, to, "");
    }

    void cut(RealServer one, List<RealServer> others) {
        for (RealServer other : others) {
            cutOneWay(one, other);
            cutOneWay(other, one);
        }
    }

    /** Drops this percentage of the packets between any two of the servers, in each direction. */
    void losePackets(int percent, List<RealServer> servers) {
        for (RealServer to : servers) {
            for (RealServer from : servers) {
                if (from != to) {
                    drop(from, to, "numgen random mod 100 < " + percent);
                }
            }
        }
    }

    private void drop(RealServer from, RealServer to, String match) {
        rule(from, to, match + " counter drop");
    }

    private void rule(RealServer from, RealServer to, String rule) {
        from.expectFailure();
        to.expectFailure();
        shell("ip netns exec " + namespace(to.name()) + " nft add rule inet rkv arriving 'ip saddr "
                + from.host() + " " + rule + "'");
    }

    /** Resets new connections that {@code from} opens to {@code to}. Existing connections are not affected. */
    void refuseConnections(RealServer from, RealServer to) {
        rule(from, to, "tcp flags & (syn | ack) == syn counter reject with tcp reset");
    }

    /** Breaks the existing connections between the two servers; new ones can be opened. */
    void breakConnections(RealServer one, RealServer other) {
        one.expectFailure();
        other.expectFailure();
        String broken = Tool.run(
                        dir,
                        "",
                        "ip",
                        "netns",
                        "exec",
                        namespace(one.name()),
                        "ss",
                        "-HtK",
                        "dst",
                        other.host())
                .out();
        assertThat(broken).as("connections that are broken").contains("ESTAB");
    }

    void heal() {
        addresses.keySet().forEach(this::admitAllTo);
    }

    /** Removes the rules for the packets that arrive at one process. */
    void admitAllTo(String process) {
        shell("ip netns exec " + namespace(process) + " nft flush chain inet rkv arriving");
    }

    /** Returns how many packets the current rules have dropped. */
    long dropped() {
        long all = 0;
        for (String process : addresses.keySet()) {
            String rules = Tool.run(
                            dir,
                            "",
                            "ip",
                            "netns",
                            "exec",
                            namespace(process),
                            "nft",
                            "list",
                            "chain",
                            "inet",
                            "rkv",
                            "arriving")
                    .out();
            all += DROPPED.matcher(rules)
                    .results()
                    .mapToLong(found -> Long.parseLong(found.group(1)))
                    .sum();
        }
        return all;
    }

    private void shell(String script) {
        Tool.runOrFail(dir, "sh", "-c", script);
    }

    @Override
    public void close() {
        if (delaySwitch != null) {
            delaySwitch.destroy();
            Tool.run(dir, "", "ip", "link", "delete", "rkv-uplink");
        }
        for (String process : addresses.keySet()) {
            Tool.run(dir, "", "ip", "link", "delete", "rkv-" + process);
            Tool.run(dir, "", "ip", "netns", "delete", namespace(process));
        }
        Tool.run(dir, "", "ip", "link", "delete", "rkv-bridge");
    }
}
