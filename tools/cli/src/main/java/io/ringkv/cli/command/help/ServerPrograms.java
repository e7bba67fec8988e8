package io.ringkv.cli.command.help;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The other programs that the {@code kv} launcher starts, with their options for completion. They live in other
 * modules, so a test compares these lists with each program's {@code --help}.
 */
public final class ServerPrograms {
    /** @param options the options, each with its kind of value, if it has one */
    public record ServerProgram(String description, List<String> options) {}

    private static final List<String> COMMON_OPTIONS = List.of(
            "--port=PORT",
            "--host=HOST",
            "--advertise=HOST:PORT",
            "--data-dir=DIR",
            "--secret-file=FILE",
            "--anonymous=nobody|local|anybody",
            "--config=FILE",
            "--log-format=text|json",
            "--slow-after=TIME",
            "--http-port=PORT",
            "--http-host=HOST",
            "--http-names=NAME",
            "--tls-cert=FILE",
            "--tls-key=FILE",
            "--tls-required",
            "--tls-client-ca=FILE",
            "--help",
            "--version");

    private static final List<String> COORDINATOR_OPTIONS = List.of(
            "--id=ID",
            "--peers=ID=HOST:PORT",
            "--replicas=N",
            "--cross-slot=strict|relaxed",
            "--placement=colocated|spread",
            "--virtual-nodes=N",
            "--cluster=NAME",
            "--form-after=TIME",
            "--node-timeout=TIME",
            "--restart-wait=TIME",
            "--remove-after=TIME",
            "--manual-moves",
            "--log-port=PORT",
            "--rebuild",
            "--rebuild-without=ID");

    private static final List<String> NODE_OPTIONS = List.of(
            "--region=NAME",
            "--zone=NAME",
            "--weight=N",
            "--shards=N",
            "--store=log|rocksdb|memory",
            "--durability=os|interval|fsync",
            "--reads=confirm|lease",
            "--max-value-bytes=N",
            "--max-store-bytes=N",
            "--eviction=noeviction|allkeys-lru|volatile-lru|volatile-ttl",
            "--redis-port=PORT",
            "--hide-cluster",
            "--redis-port-if-free",
            "--redis-host=HOST",
            "--redis-protected-mode",
            "--redis-tls-port=PORT",
            "--redis-tls-cert=FILE",
            "--redis-tls-key=FILE",
            "--redis-tls-client-ca=FILE",
            "--redis-tls-clients=required|login|required-login",
            "--unixsocket=FILE",
            "--unixsocketperm=MODE",
            "--cluster-port=PORT",
            "--sentinel-port=PORT",
            "--replica-port=PORT",
            "--sentinel-name=NAMES",
            "--sentinel-auth",
            "--sweep-interval=TIME",
            "--gossip-interval=TIME",
            "--gossip-fanout=N",
            "--backup-destinations=PATH[,...]",
            "--backup-memory-mib=N");

    /** The programs by name. */
    public static final Map<String, ServerProgram> ALL = new TreeMap<>(Map.of(
            "coordinator",
            server("Keeps the list of members, and assigns slots to nodes.", COORDINATOR_OPTIONS),
            "node",
            server(
                    "Stores data and serves it.",
                    NODE_OPTIONS,
                    List.of("--id=ID", "--coordinator=HOST:PORT")),
            "server",
            server(
                    "Runs a coordinator and a node in one process.",
                    COORDINATOR_OPTIONS,
                    List.of("--coordinator-port=PORT", "--redis-conf=FILE", "--partial"),
                    NODE_OPTIONS),
            "grpc",
            new ServerProgram(
                    "Serves the keys of a cluster over gRPC.",
                    List.of(
                            "--port=PORT",
                            "--host=HOST",
                            "--grpc-cert=FILE",
                            "--grpc-key=FILE",
                            "--server=HOST:PORT",
                            "--user=NAME",
                            "--password-file=FILE",
                            "--tls",
                            "--tls-ca=FILE",
                            "--tls-cert=FILE",
                            "--tls-key=FILE",
                            "--config=FILE",
                            "--help",
                            "--version")),
            "sim",
            new ServerProgram(
                    "Simulates a cluster with faults, from a seed.",
                    List.of(
                            "--seed=N",
                            "--seeds=A..B",
                            "--hunt=E2|E3|E4|E6|T1|T2|T4|T8|W0|W2|W3|Q1|Q1_LEFT|Q1_OWN|I1|I4|D1|D2|B2|B3|F1|G1|G2|G3|G4|G5|G6|G7|DOUBT",
                            "--nodes=N",
                            "--replicas=N",
                            "--coordinators=N",
                            "--slots=N",
                            "--clients=N",
                            "--faults=LIST",
                            "--seconds=N",
                            "--minutes=N",
                            "--trace",
                            "--no-shrink",
                            "--history=FILE",
                            "--gossip",
                            "--loss=PERCENT",
                            "--scale",
                            "--help",
                            "--version")),
            "migrate-store",
            new ServerProgram(
                    "Changes the storage engine of a stopped node.",
                    List.of("--data-dir=DIR", "--store=log|rocksdb", "--help", "--version")),
            "train",
            new ServerProgram(
                    "Creates a cache that shortens the warm-up of servers.",
                    List.of("--help", "--version")),
            "check-history",
            new ServerProgram(
                    "Checks whether a history of operations is linearizable.",
                    List.of("--help", "--version"))));

    private ServerPrograms() {}

    @SafeVarargs
    private static ServerProgram server(String description, List<String>... groups) {
        List<String> options = new ArrayList<>(COMMON_OPTIONS);
        for (List<String> group : groups) {
            options.addAll(group);
        }
        return new ServerProgram(description, options);
    }
}
