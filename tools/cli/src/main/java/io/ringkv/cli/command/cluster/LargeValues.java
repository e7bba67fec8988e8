package io.ringkv.cli.command.cluster;

import io.ringkv.client.KvException;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import java.time.Duration;
import java.util.Optional;

/** Extends {@code --timeout}, which is meant for small requests, by the time that large values take to transfer. */
public final class LargeValues {
    /** The assumed minimum bandwidth. A value within the default size limit adds no time. */
    private static final long BYTES_PER_SECOND_MIN = 2 << 20;

    private static final Duration HELLO_TIMEOUT = Duration.ofSeconds(1);

    private LargeValues() {}

    /** Returns the timeout for transferring the given number of bytes. */
    public static Duration timeout(Duration base, long bytes) {
        return base.plusSeconds(Math.min(bytes, Limits.VALUE_BYTES_CEILING) / BYTES_PER_SECOND_MIN);
    }

    /** Returns the timeout for a reply that may hold the largest value that the cluster accepts. */
    public static Duration timeout(Duration base, ClusterClient cluster) {
        return timeout(
                base,
                Servers.up(cluster.view()).stream()
                        .flatMap(node -> limits(cluster, node, HELLO_TIMEOUT).stream())
                        .map(Limits::valueBytesMax)
                        .findFirst()
                        .orElse(0));
    }

    /** Returns the sizes that every node accepts. One that does not reply refuses a larger value later. */
    public static Limits smallestLimits(ClusterClient cluster) {
        return Servers.up(cluster.view()).stream()
                .flatMap(node -> limits(cluster, node, cluster.timeout()).stream())
                .reduce((one, other) -> one.withValueBytesMax(
                                Math.min(one.valueBytesMax(), other.valueBytesMax()))
                        .withStringBytesMax(Math.min(one.stringBytesMax(), other.stringBytesMax())))
                .orElse(Limits.DEFAULT);
    }

    /** Returns the node's limits for values and strings; empty if it does not reply. */
    private static Optional<Limits> limits(
            ClusterClient cluster, Servers.Server node, Duration timeout) {
        Request hello = Request.builder(Verb.HELLO).argument("1").build();
        try {
            Reply reply = cluster.send(hello, node.address(), timeout);
            long value = reply.longField("value", Limits.DEFAULT.valueBytesMax());
            long string = reply.longField("string", value);
            return Optional.of(Limits.DEFAULT
                    .withValueBytesMax((int) Math.min(value, Limits.VALUE_BYTES_CEILING))
                    .withStringBytesMax((int) Math.min(string, Limits.STRING_BYTES_CEILING)));
        } catch (KvException e) {
            return Optional.empty();
        }
    }
}
