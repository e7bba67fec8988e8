package io.ringkv.coordinator.server;

import io.ringkv.coordinator.server.upgrade.UpgradingCoordinator;
import io.ringkv.protocol.view.Address;
import io.ringkv.runtime.CatalogGate;
import io.ringkv.runtime.ServerLoop;
import io.ringkv.runtime.process.ListenOptions;
import io.ringkv.runtime.process.LogSetup;
import io.ringkv.runtime.process.Problems;
import io.ringkv.runtime.process.ServerCommand;
import io.ringkv.runtime.process.ServerMain;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/** The command {@code kv coordinator} with its options. */
@Command(
        name = "kv coordinator",
        sortOptions = false,
        description = "Runs a coordinator until it is stopped.")
public final class CoordinatorCommand implements ServerCommand {
    private static final String FIRST_ID = "c1";
    private static final int REPLICAS = 3;

    @Mixin
    private ListenOptions listen = new ListenOptions();

    @Option(
            names = "--id",
            defaultValue = FIRST_ID,
            paramLabel = "ID",
            description = "Name of this coordinator among --peers (default: ${DEFAULT-VALUE}).")
    private String id = FIRST_ID;

    @Mixin
    private CoordinatorOptions options = new CoordinatorOptions();

    private @Nullable CoordinatorSettings settings;

    public static void main(String[] args) {
        ServerMain.run(new CoordinatorCommand(), args);
    }

    @Override
    public void check(Problems problems) {
        List<Peer> all = options.peers(problems, 0);
        problems.name("--id", id);
        Peer listed = CoordinatorOptions.listed(problems, all, id);
        ListenOptions.Listen where = listen.read(
                problems,
                listed == null
                        ? new Address(Address.LOOPBACK, Address.FIRST_PORT)
                        : listed.given());
        settings = options.read(
                problems,
                new CoordinatorOptions.ProcessIdentity(id, all, where, where, REPLICAS, false));
    }

    @Override
    public Running start(Consumer<Throwable> onFailure) throws Exception {
        CoordinatorSettings checked = Objects.requireNonNull(settings, "checked before");
        LogSetup.startAsync(checked.listen().logFormat());
        return new UpgradingCoordinator(
                checked, ServerLoop.budgetOfHeap(), CatalogGate.open(), onFailure);
    }
}
