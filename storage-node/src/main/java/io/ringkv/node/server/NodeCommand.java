package io.ringkv.node.server;

import io.ringkv.protocol.view.Address;
import io.ringkv.runtime.process.ListenOptions;
import io.ringkv.runtime.process.LogSetup;
import io.ringkv.runtime.process.Problems;
import io.ringkv.runtime.process.ServerCommand;
import io.ringkv.runtime.process.ServerMain;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/** The command {@code kv node} with its options. */
@Command(
        name = "kv node",
        sortOptions = false,
        description = "Runs one storage node until it is stopped.")
public final class NodeCommand implements ServerCommand {
    private static final int DEFAULT_PORT = 5001;

    @Option(
            names = "--id",
            paramLabel = "ID",
            description = "Name of the node, unique in its cluster (default: the directory's).")
    private @Nullable String id;

    @Mixin
    private ListenOptions listen = new ListenOptions();

    @Option(
            names = "--coordinator",
            paramLabel = "HOST:PORT[,...]",
            description =
                    "Addresses of the coordinators; the address of any node of the cluster works too.")
    private @Nullable String coordinator;

    @Mixin
    private NodeOptions options = new NodeOptions();

    private @Nullable NodeSettings settings;

    public static void main(String[] args) {
        ServerMain.run(new NodeCommand(), args);
    }

    @Override
    public void check(Problems problems) {
        settings = options.read(
                problems,
                problems.name("--id", id),
                listen.read(problems, DEFAULT_PORT),
                coordinators(problems));
    }

    private List<Address> coordinators(Problems problems) {
        List<Address> all = new ArrayList<>();
        if (coordinator == null || coordinator.isBlank()) {
            problems.add(
                    "--coordinator is missing: a node needs it to join its cluster; give HOST:PORT,"
                            + " or several with commas");
            return all;
        }
        for (String entry : coordinator.split(",", -1)) {
            Address address = problems.address("--coordinator", entry.strip());
            all.add(new Address(address.host(), address.port()));
        }
        return all;
    }

    @Override
    public Running start(Consumer<Throwable> onFailure) throws Exception {
        NodeSettings checked = Objects.requireNonNull(settings, "checked before");
        LogSetup.startAsync(checked.listen().logFormat());
        return NodeProcess.start(checked, onFailure);
    }
}
