package io.ringkv.model.request;

import io.ringkv.model.cluster.SuspectScope;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import org.jspecify.annotations.Nullable;

import java.util.Objects;

/**
 * {@code REGISTER_NODE}: one incarnation of a shard asks to become a member.
 *
 * @param zone empty for none
 */
public record NodeRegistration(
        String id,
        long incarnation,
        String host,
        int port,
        String zone,
        int weight,
        Directory directory) {
    /**
     * What the shard has found in its data directory.
     *
     * @param cluster null if it has never joined one
     * @param epoch that of its newest view
     * @param store the state of its store, as a word of {@code --store}
     */
    public record Directory(
            @Nullable String dataId,
            @Nullable String cluster,
            long epoch,
            long previousIncarnation,
            @Nullable String store) {
        public SuspectScope suspectScope() {
            return SuspectScope.of(store);
        }
    }

    /** @param request its arguments must have been validated */
    public static NodeRegistration of(Request request) {
        return new NodeRegistration(
                request.argument(0),
                request.longOption(Option.INCARNATION, 0),
                request.argument(1),
                Integer.parseInt(request.argument(2)),
                Objects.requireNonNullElse(request.option(Option.ZONE), ""),
                (int) request.longOption(Option.WEIGHT, 1),
                new Directory(
                        request.option(Option.DATA_ID),
                        request.option(Option.CLUSTER),
                        request.longOption(Option.EPOCH, 0),
                        request.longOption(Option.PREVIOUS, 0),
                        request.option(Option.STORE)));
    }

    public String address() {
        return host + ":" + port;
    }

    public Request.Builder toBuilder() {
        return new OptionWriter(Request.builder(Verb.REGISTER_NODE))
                .value(Option.INCARNATION, incarnation)
                .value(Option.PREVIOUS, directory.previousIncarnation)
                .value(Option.DATA_ID, directory.dataId)
                .value(Option.STORE, directory.store)
                .value(Option.EPOCH, directory.epoch)
                .value(Option.WEIGHT, weight)
                .value(Option.ZONE, zone.isEmpty() ? null : zone)
                .value(Option.CLUSTER, directory.cluster)
                .builder()
                .argument(id)
                .argument(host)
                .argument(Integer.toString(port));
    }
}
