package io.ringkv.cli.command.cluster;

import io.ringkv.cli.command.invocation.CommonOptions;
import io.ringkv.cli.command.invocation.RunContext;
import io.ringkv.cli.command.invocation.Streams;
import io.ringkv.protocol.view.Address;

import picocli.CommandLine;

import java.io.InputStream;
import java.time.Duration;
import java.util.Map;

/** Creates clients for tests that run no whole command. */
public final class ClusterClients {
    private ClusterClients() {}

    public static ClusterClient of(Address server, Duration timeout) {
        Streams streams =
                new Streams(InputStream.nullInputStream(), System.out, System.err, false, Map.of());
        CommonOptions options = new CommonOptions(streams, RunContext.standalone(streams)) {};
        new CommandLine(options)
                .parseArgs("--server=" + server, "--timeout=" + timeout.toMillis() + "ms");
        return ClusterClient.of(options);
    }
}
