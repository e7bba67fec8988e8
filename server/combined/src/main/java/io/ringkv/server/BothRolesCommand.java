package io.ringkv.server;

import io.ringkv.coordinator.server.CoordinatorOptions;
import io.ringkv.coordinator.server.Peer;
import io.ringkv.model.cluster.Port;
import io.ringkv.node.server.NodeOptions;
import io.ringkv.node.server.NodeSettings;
import io.ringkv.protocol.view.Address;
import io.ringkv.runtime.process.ListenOptions;
import io.ringkv.runtime.process.ListenOptions.Listen;
import io.ringkv.runtime.process.LogSetup;
import io.ringkv.runtime.process.Problems;
import io.ringkv.runtime.process.ServerCommand;
import io.ringkv.runtime.process.ServerDirectory;
import io.ringkv.runtime.process.ServerMain;
import io.ringkv.server.redis.RedisConfig;
import io.ringkv.server.redis.RedisOptions;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * {@code kv server}: the options of a process with both roles. Clients know the process by one address, {@code --port},
 * which is its node's. The coordinator's address is derived from it.
 */
@Command(
        name = "kv server",
        sortOptions = false,
        description =
                "Runs a coordinator and a storage node in one process. One such server is a"
                        + " whole cluster, for development. Three of them, each with the same --peers, survive the loss of any one.")
public final class BothRolesCommand implements ServerCommand {
    private static final String FIRST_ID = "s1";
    private static final int REPLICAS_MAX = 3;

    @Mixin
    private ListenOptions listen = new ListenOptions();

    @Option(
            names = "--id",
            defaultValue = FIRST_ID,
            paramLabel = "ID",
            description = "Name of its coordinator among --peers, and of its node (default:"
                    + " ${DEFAULT-VALUE}). Without --data-dir its files are stored in"
                    + " ./ringkv-ID.")
    private String id = FIRST_ID;

    @Option(
            names = "--coordinator-port",
            paramLabel = "PORT",
            description = "Port of its coordinator (default: --port + 100).")
    private @Nullable String coordinatorPort;

    @Mixin
    private CoordinatorOptions coordinator = new CoordinatorOptions();

    @Mixin
    private NodeOptions node = new NodeOptions();

    @Mixin
    private RedisOptions redisOptions = new RedisOptions();

    @Spec
    private @Nullable CommandSpec command;

    private @Nullable RedisConfig redis;
    private @Nullable BothSettings settings;

    public static void main(String[] args) {
        ServerMain.run(new BothRolesCommand(), args);
    }

    @Override
    public String[] takeForeignArguments(String[] args) {
        return redisOptions.take(args, spec());
    }

    @Override
    public void check(Problems problems) {
        redis = redisOptions.read(spec(), dataDirName(), problems);
        readOptions(problems);
    }

    CommandSpec spec() {
        return Objects.requireNonNull(command);
    }

    private String dataDirName() {
        return "ringkv-" + id;
    }

    private void readOptions(Problems problems) {
        List<Peer> all = coordinator.peers(problems, Port.COORDINATOR_OFFSET);
        problems.name("--id", id);
        Peer self = CoordinatorOptions.listed(problems, all, id);
        Listen process = listen.read(
                problems,
                self == null ? new Address(Address.LOOPBACK, Address.FIRST_PORT) : self.given(),
                dataDirName());
        Listen coordinatorListen = coordinatorListen(problems, process, self);
        NodeSettings storage = node.read(
                problems,
                id,
                process.forRole("node", process.port(), process.advertise()),
                CoordinatorOrder.of(coordinatorListen, all, self));
        boolean replacesOneRedis = Objects.requireNonNullElse(storage.shards(), 1) == 1;
        settings = new BothSettings(
                process.dataDir(),
                coordinator.read(
                        problems,
                        new CoordinatorOptions.ProcessIdentity(
                                id,
                                all,
                                process,
                                coordinatorListen,
                                replicaCount(all.size()),
                                replacesOneRedis)),
                storage,
                redis);
        if (node.ports().needsRedisPort(coordinatorListen.port())) {
            problems.add("--redis-port=" + coordinatorListen.port()
                    + " is also the --coordinator-port; choose another");
        }
    }

    /**
     * Returns the initial replica count: the number of servers, up to three. Servers that join later do not change it.
     */
    private static int replicaCount(int servers) {
        return Math.max(1, Math.min(REPLICAS_MAX, servers));
    }

    /** Returns where the coordinator of this process listens. */
    private Listen coordinatorListen(Problems problems, Listen process, @Nullable Peer self) {
        if (self != null) {
            self.checkPort(problems, "--coordinator-port", coordinatorPort);
            return process.forRole("coordinator", self.coordinator().port(), self.coordinator());
        }
        int port = port(problems, process.port());
        Address advertised = process.advertise();
        return process.forRole(
                "coordinator",
                port,
                advertised == null ? null : new Address(advertised.host(), port));
    }

    private int port(Problems problems, int processPort) {
        if (coordinatorPort != null) {
            int given = problems.number("--coordinator-port", coordinatorPort, 1, Port.MAX);
            if (given == processPort) {
                problems.add("--coordinator-port=" + given + " is also the --port; choose another");
            }
            return given;
        }
        boolean portIsValid = problems.isEmpty() || processPort != 0;
        if (portIsValid && (processPort == 0 || processPort + Port.COORDINATOR_OFFSET > Port.MAX)) {
            problems.add("--coordinator-port is missing: with --port=" + processPort
                    + " there is no port " + Port.COORDINATOR_OFFSET + " above it; give one");
        }
        return Math.min(processPort + Port.COORDINATOR_OFFSET, Port.MAX);
    }

    BothSettings settings() {
        return Objects.requireNonNull(settings, "checked before");
    }

    @Override
    public Running start(Consumer<Throwable> onFailure) throws Exception {
        BothSettings checked = settings();
        LogSetup.startAsync(checked.node().listen().logFormat());
        if (redis != null) {
            redis.files().requireDir(checked.dataDir());
        }
        ServerDirectory.prepareForBoth(checked.dataDir());
        if (checked.coordinator().peers().isEmpty()) {
            checked.node().listen().serverSecret().keepIn(checked.dataDir());
        }
        return BothRoles.start(checked, onFailure);
    }
}
