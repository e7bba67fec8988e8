package io.ringkv.coordinator.server;

import io.ringkv.coordinator.core.metadata.Colocation;
import io.ringkv.coordinator.core.metadata.CoordinatorConfig;
import io.ringkv.coordinator.port.LogMember;
import io.ringkv.model.cluster.Port;
import io.ringkv.model.settings.CrossSlot;
import io.ringkv.protocol.view.Address;
import io.ringkv.protocol.view.Coordinator;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.runtime.process.ListenOptions.Listen;
import io.ringkv.runtime.process.Problems;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Option;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The options of every process with a coordinator: its peers, its decisions and its log. The command itself has the
 * options for the address and the id.
 */
public final class CoordinatorOptions {
    private enum Placement {
        COLOCATED,
        SPREAD
    }

    private static final String COORDINATOR_PORT = "--coordinator-port";
    /** Two heartbeats of a node. */
    private static final long NODE_TIMEOUT_NANOS_MIN = 1_000_000_000L;

    @Option(
            names = "--peers",
            paramLabel = "ID=HOST:PORT[,...]",
            description =
                    "All coordinators of a cluster, the same list on each, this one included: three tolerate the loss of one. Without it there is a single coordinator. /PORT after an address is its log port (default: 1000 above). For kv server the addresses are those of --port, and the first /PORT is the --coordinator-port.")
    private @Nullable String peers;

    @Option(
            names = "--replicas",
            paramLabel = "N",
            description =
                    "Replicas of each key, for a new cluster (default: 3; for kv server as many as --peers, 3 at most).")
    private @Nullable String replicas;

    @Option(
            names = "--cross-slot",
            defaultValue = "strict",
            paramLabel = "strict|relaxed",
            description =
                    "For a new cluster, and for the upgrade of one without this setting: strict behaves like one Redis; relaxed keeps plain commands and pipelines atomic and ordered only within each slot (default: ${DEFAULT-VALUE}).")
    private String crossSlot = "strict";

    @Option(
            names = "--placement",
            paramLabel = "colocated|spread",
            description =
                    "For a new cluster: colocated keeps database 0 on one event loop; spread starts it on all shards and nodes, and then follows the load (default: spread; colocated for kv server, unless it has --shards above 1 or is relaxed).")
    private @Nullable String placement;

    @Option(
            names = "--virtual-nodes",
            defaultValue = "100",
            paramLabel = "N",
            description = "Points on the ring for each unit of a node's weight, for a new cluster"
                    + " (default: ${DEFAULT-VALUE}).")
    private String virtualNodes = "100";

    @Option(
            names = "--cluster",
            paramLabel = "NAME",
            description = "Display name of a new cluster.")
    private @Nullable String cluster;

    @Option(
            names = "--form-after",
            defaultValue = "2s",
            paramLabel = "TIME",
            description =
                    "A cluster forms this long after its first node registers, or once it has as many nodes as replicas"
                            + " (default: ${DEFAULT-VALUE}). It waits up to 10s more for nodes that are still joining.")
    private String formAfter = "2s";

    @Option(
            names = "--node-timeout",
            defaultValue = "3s",
            paramLabel = "TIME",
            description =
                    "A node that is silent for this long is down (default: ${DEFAULT-VALUE}).")
    private String nodeTimeout = "3s";

    @Option(
            names = "--restart-wait",
            defaultValue = "60s",
            paramLabel = "TIME",
            description = "Time to wait for missing nodes after a power cut of all nodes (default:"
                    + " ${DEFAULT-VALUE}).")
    private String restartWait = "60s";

    @Option(
            names = "--remove-after",
            defaultValue = "10m",
            paramLabel = "TIME",
            description =
                    "A node that is down for this long is replaced in its replica sets, if there are enough other nodes (default: ${DEFAULT-VALUE}).")
    private String removeAfter = "10m";

    @Option(
            names = "--manual-moves",
            description = "Nodes that join or are lost move no data until kv rebalance start.")
    private boolean manualMoves;

    @Option(
            names = "--log-port",
            paramLabel = "PORT",
            description =
                    "Port of the metadata log; without --peers it listens on loopback only (default: 1000"
                            + " above the coordinator's).")
    private @Nullable String logPort;

    @Option(
            names = "--rebuild",
            description =
                    "With an empty --data-dir, after the old one was lost: waits for the nodes of"
                            + " the cluster and takes the metadata from them.")
    private boolean rebuild;

    @Option(
            names = "--rebuild-without",
            paramLabel = "ID[,...]",
            description = "Nodes that are permanently lost: --rebuild does not wait for them.")
    private @Nullable String rebuildWithout;

    /**
     * Returns all of {@code --peers}, sorted by id; empty without the option.
     *
     * @param portOffset the offset from the given ports to the coordinators' ports
     */
    public List<Peer> peers(Problems problems, int portOffset) {
        return new PeerOptions(problems, portOffset).read(peers);
    }

    /** Returns the peer with this id; null if there are no peers. */
    public static @Nullable Peer listed(Problems problems, List<Peer> all, String id) {
        for (Peer peer : all) {
            if (peer.id().equals(id)) {
                return peer;
            }
        }
        if (!all.isEmpty()) {
            problems.add("--id=" + id + " is not one of --peers, which are "
                    + String.join(", ", all.stream().map(Peer::id).toList())
                    + "; name this coordinator there too, the same on each");
        }
        return null;
    }

    /**
     * The identity of the coordinator in this process.
     *
     * @param peers all coordinators, this one included; empty for a single one
     * @param process the address on which the process listens, which {@code --peers} names
     * @param coordinator the address of its coordinator, which may be the same
     * @param replicas the default for a new cluster
     * @param replacesOneRedis whether it is a {@code kv server} that was not asked to scale out
     */
    public record ProcessIdentity(
            String id,
            List<Peer> peers,
            Listen process,
            Listen coordinator,
            int replicas,
            boolean replacesOneRedis) {
        boolean bothRoles() {
            return !process.equals(coordinator);
        }
    }

    /** Reads and checks the options. */
    public CoordinatorSettings read(Problems problems, ProcessIdentity identity) {
        Listen where = identity.coordinator();
        CoordinatorConfig config =
                config(problems, identity.replicas(), identity.replacesOneRedis());
        Peer listed = listed(new Problems(), identity.peers(), identity.id());
        LogMember self = listed == null ? singleMember(problems, identity) : listed.member();
        if (listed != null) {
            new PeerOptions(problems, 0).checkSelf(listed, identity.process());
            listed.checkPort(problems, "--log-port", logPort);
        }
        return new CoordinatorSettings(
                where,
                self,
                listed == null ? Address.LOOPBACK : where.host(),
                identity.peers().stream().map(Peer::member).toList(),
                config,
                rebuild,
                lostNodes(problems));
    }

    /** Returns the configuration of a coordinator without options. */
    static CoordinatorConfig defaults(int replicas) {
        return new CoordinatorOptions().config(new Problems(), replicas, true);
    }

    private CoordinatorConfig config(
            Problems problems, int defaultReplicas, boolean replacesOneRedis) {
        String name = problems.name("--cluster", cluster);
        int replicaCount =
                replicas == null ? defaultReplicas : problems.number("--replicas", replicas, 1, 7);
        CrossSlot guarantee = problems.enumValue("--cross-slot", crossSlot, CrossSlot.class);
        return new CoordinatorConfig(
                "",
                name == null ? "" : name,
                replicaCount,
                problems.number("--virtual-nodes", virtualNodes, 1, 10_000),
                problems.nanos("--form-after", formAfter),
                nodeTimeout(problems),
                problems.nanos("--restart-wait", restartWait),
                problems.nanos("--remove-after", removeAfter),
                manualMoves,
                "",
                0,
                SlotSet.ALL,
                colocation(problems, replacesOneRedis && guarantee == CrossSlot.STRICT),
                guarantee);
    }

    private Colocation colocation(Problems problems, boolean isColocatedByDefault) {
        boolean isColocated = placement == null
                ? isColocatedByDefault
                : problems.enumValue("--placement", placement, Placement.class)
                        == Placement.COLOCATED;
        return isColocated ? Colocation.PREFERRED : Colocation.AUTO;
    }

    private LogMember singleMember(Problems problems, ProcessIdentity identity) {
        Listen where = identity.coordinator();
        Address advertised = where.advertisedAddress(where.port());
        return new LogMember(
                new Coordinator(identity.id(), advertised.host(), advertised.port()),
                logPort(problems, identity));
    }

    private long nodeTimeout(Problems problems) {
        int before = problems.all().size();
        long nanos = problems.nanos("--node-timeout", nodeTimeout);
        if (nanos < NODE_TIMEOUT_NANOS_MIN && problems.all().size() == before) {
            problems.add(
                    "--node-timeout=" + nodeTimeout + " is shorter than two heartbeats, so that"
                            + " live nodes would be declared down; give 1s or more");
        }
        return nanos;
    }

    private Set<String> lostNodes(Problems problems) {
        Set<String> ids = new TreeSet<>();
        if (rebuildWithout != null) {
            for (String id : rebuildWithout.split(",", -1)) {
                ids.add(String.valueOf(problems.name("--rebuild-without", id.strip())));
            }
            if (!rebuild) {
                problems.add(
                        "--rebuild-without names nodes for which --rebuild does not wait; give --rebuild too");
            }
        }
        return ids;
    }

    private int logPort(Problems problems, ProcessIdentity identity) {
        int port = identity.coordinator().port();
        if (logPort != null) {
            int given = problems.number("--log-port", logPort, 1, Port.MAX);
            if (given == port || given == identity.process().port()) {
                problems.add("--log-port=" + given + " is also the "
                        + (given == identity.process().port() ? "--port" : COORDINATOR_PORT)
                        + "; choose another");
            }
            return given;
        }
        boolean portIsGood = problems.isEmpty() || port != 0;
        if (portIsGood && (port == 0 || port + Port.LOG_OFFSET > Port.MAX)) {
            problems.add("--log-port is missing: with "
                    + (identity.bothRoles() ? COORDINATOR_PORT : "--port") + "=" + port
                    + " there is no port " + Port.LOG_OFFSET + " above it; give one");
        }
        return Math.min(port + Port.LOG_OFFSET, Port.MAX);
    }
}
