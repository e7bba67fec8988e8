package io.ringkv.cli.bench;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.cluster.InspectCommand;
import io.ringkv.cli.command.cluster.Servers;
import io.ringkv.cli.command.invocation.InterruptHook;
import io.ringkv.cli.command.transfer.content.Window;
import io.ringkv.client.RingKvClient;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.codec.RequestEncoder;
import io.ringkv.protocol.view.Address;
import io.ringkv.protocol.view.View;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;

/** {@code kv bench}: measures the cluster's throughput and latency. */
@Command(
        name = "bench",
        description = "Measures the cluster's throughput and latency.",
        footer = {
            "",
            "It writes its own keys, sends GETs and PUTs to their primaries, and deletes",
            "the keys at the end, also after Ctrl-C.",
            "",
            "Without --rate, a connection waits for each reply before its next request",
            "(closed loop). With --rate, requests follow a fixed schedule (open loop),",
            "and the latencies include the time that requests wait for a free connection.",
            "",
            "Examples:",
            "  kv bench",
            "  kv bench --reads=100 --pipeline=16",
            "  kv bench --rate=5000 --duration=1m --value-bytes=100..2000",
            "  kv bench --output=json > result.json"
        })
public final class BenchCommand extends InspectCommand {
    /**
     * If the generator is busy for more than this fraction of the time, it is the bottleneck; the rest is spent
     * polling.
     */
    private static final double SATURATED = 0.85;

    @Mixin
    private BenchOptions bench = new BenchOptions();

    @Option(names = "--keep", description = "Leaves the keys in the cluster.")
    private boolean keep;

    @Override
    public int inspect(ClusterClient cluster) {
        bench.validate();
        View view = cluster.view();
        if (!view.formed()) {
            throw new CommandException(
                    ExitCode.LEVEL_NOT_REACHABLE,
                    "the cluster has not formed yet, so it accepts no writes; see: kv status");
        }
        CountDownLatch ended = new CountDownLatch(1);
        Thread self = Thread.currentThread();
        // On Ctrl-C, delay the exit until the keys are deleted.
        Runnable onInterrupt = () -> {
            self.interrupt();
            await(ended);
        };
        try (RingKvClient client = options().connect("kv-bench", servers(view));
                InterruptHook ignored = new InterruptHook(onInterrupt)) {
            return run(client.database(options().database()));
        } finally {
            ended.countDown();
        }
    }

    private static void await(CountDownLatch ended) {
        try {
            ended.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns the configured servers plus all members, so that the run survives the loss of a configured server. */
    private List<Address> servers(View view) {
        Set<Address> servers = new LinkedHashSet<>(options().servers());
        Servers.nodes(view).forEach(node -> servers.add(node.address()));
        return List.copyOf(servers);
    }

    private int run(RingKvClient client) {
        BenchKeys keys = new BenchKeys(options(), client, bench.keys());
        RequestMix mix = bench.mix(options().database());
        if (!keep) {
            keys.checkDeletePermission();
        }
        boolean interrupted = false;
        int exitCode = ExitCode.OK;
        try {
            keys.write(mix.values());
            exitCode = measure(client, keys, mix);
        } finally {
            interrupted = Thread.interrupted();
            if (keep) {
                keys.keep();
            } else {
                keys.delete();
            }
        }
        return interrupted ? ExitCode.INTERRUPTED : exitCode;
    }

    private int measure(RingKvClient client, BenchKeys keys, RequestMix mix) {
        ConnectionSetup setup =
                new ConnectionSetup(encode(options().login()), options().tls());
        Function<View, List<LoadTarget>> targets = view -> Placements.targets(
                Placements.byPrimary(view, options().database(), keys.keys()),
                bench.connections(),
                setup,
                (serverKeys, number) -> new Workload(mix, serverKeys, number));
        View view = Window.await(Placements.view(client, 0));
        int nodes =
                Placements.byPrimary(view, options().database(), keys.keys()).size();
        if (bench.connections() < nodes) {
            warn("only " + bench.connections() + " of " + nodes
                    + " nodes get requests; to reach all of them, use --connections=" + nodes);
        }
        try (LoadGenerator generator = new LoadGenerator(
                targets.apply(view), bench.pipeline(), options().requestTimeout())) {
            requireConnections(generator);
            Measurement measurement =
                    new Measurement(options(), client, generator, view.epoch(), targets);
            measurement.warmUp(bench.rate());
            if (Thread.currentThread().isInterrupted()) {
                warn("interrupted before anything was measured");
                return ExitCode.INTERRUPTED;
            }
            LoadStats stats = new LoadStats();
            LoadGenerator.Run run = measurement.run(bench.rate(), bench.duration(), stats);
            return report(stats, run, keys);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static byte[] encode(@Nullable Request login) {
        ByteBuf request = Unpooled.buffer();
        if (login != null) {
            RequestEncoder.encode(login, request);
        }
        return ByteBufUtil.getBytes(request);
    }

    private void requireConnections(LoadGenerator generator) throws IOException {
        int open = generator.connect();
        String summary = open + " of " + bench.connections() + " connections could be opened: "
                + generator.connectError();
        if (open == 0) {
            throw new CommandException(ExitCode.CANNOT_CONNECT, summary + "; try: kv doctor");
        }
        if (open < bench.connections()) {
            warn("only " + summary);
        }
    }

    private int report(LoadStats stats, LoadGenerator.Run run, BenchKeys keys) {
        long answered = stats.micros().getTotalCount();
        if (answered == 0) {
            throw new CommandException(
                    ExitCode.LEVEL_NOT_REACHABLE,
                    stats.errors().isEmpty()
                            ? "no request was answered in this time; use a longer --duration"
                            : "no request was answered: " + BenchReport.text(stats.errors()));
        }
        Map<String, Object> settings = bench.settings();
        settings.put("database", options().database());
        settings.put("prefix", keys.prefix());
        write(BenchReport.of(stats, run, settings, format()));
        return checkBottleneck(
                run.busy() > SATURATED, stats.errors().getOrDefault(StatsCollector.NOT_SENT, 0L));
    }

    /** Warns if the generator or its connections limited the result, and returns the exit code. */
    private int checkBottleneck(boolean isBusy, long notSent) {
        if (isBusy && notSent > 0) {
            warn("this client cannot send " + bench.rate() + " requests a second; lower --rate,"
                    + " or spread the load over several machines");
            return ExitCode.BUSY;
        }
        if (notSent > 0) {
            warn(
                    notSent
                            + " requests were due and not sent, because their connections were busy or disconnected; lower --rate, or try more --connections");
        } else if (isBusy) {
            warn("this client was busy all the time, so the cluster may be faster than these"
                    + " figures; run it on several machines at once");
        }
        return ExitCode.OK;
    }
}
