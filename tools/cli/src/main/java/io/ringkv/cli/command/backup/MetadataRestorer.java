package io.ringkv.cli.command.backup;

import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.cluster.Counters;
import io.ringkv.cli.command.cluster.Servers;
import io.ringkv.cli.command.invocation.CommonOptions;
import io.ringkv.cli.command.transfer.content.Definitions;
import io.ringkv.cli.command.transfer.content.LeftOut;
import io.ringkv.client.RingKvClient;
import io.ringkv.model.access.Catalog;
import io.ringkv.model.index.IndexDefinition;
import io.ringkv.model.library.Libraries;
import io.ringkv.model.library.LibraryChange;
import io.ringkv.model.settings.Setting;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import java.util.List;

/** Restores the function libraries, the search indexes and the settings of a backup. */
record MetadataRestorer(
        CommonOptions options, ClusterClient cluster, Catalog saved, LeftOut leftOut) {
    void libraries(boolean replace) {
        Libraries libraries = saved.libraries();
        if (!libraries.isEmpty()) {
            Reply unused = cluster.sendChecked(LibraryChange.restore(
                    libraries.encode(),
                    replace ? Libraries.Policy.REPLACE : Libraries.Policy.APPEND));
            options.printMessage("restored " + libraries.all().size() + " function libraries");
        }
    }

    /** A restore of some keys brings back their indexes, which a flush drops too, but changes none that exists. */
    void indexes(RestoreScope scope) {
        List<IndexDefinition> indexes =
                saved.indexes().all().stream().filter(scope::overlaps).toList();
        if (indexes.isEmpty()) {
            return;
        }
        try (RingKvClient client = ClusterClient.connect(options, "kv-restore")) {
            Definitions target = Definitions.of(client, options.requestTimeout());
            for (IndexDefinition index : indexes) {
                if (scope.isEverything()
                        ? target.create(index, leftOut)
                        : target.createIfMissing(index, leftOut)) {
                    options.printMessage("restored " + Definitions.describe(index.name()));
                }
            }
        }
    }

    void settings() {
        saved.settings().values().forEach((setting, value) -> {
            if (!setting.isListed()) {
                return;
            }
            String problem =
                    setting == Setting.MAXMEMORY ? problemOfLimit(Long.parseLong(value)) : "";
            if (problem.isEmpty()) {
                problem = set(setting, value);
            }
            if (problem.isEmpty()) {
                options.printMessage("restored the setting " + setting + " " + value);
            } else {
                leftOut.refused("the setting " + setting + " " + value, problem);
            }
        });
    }

    /** Returns the error; empty if there is none. */
    private String set(Setting setting, String value) {
        Reply reply = cluster.send(Request.builder(Verb.SET_CONFIG)
                .argument(setting.toString())
                .argument(value)
                .build());
        return reply.isError() ? reply.text() : "";
    }

    /** The limit is for each node, and this cluster may have fewer than that of the backup. It would then evict restored keys. */
    private String problemOfLimit(long limit) {
        if (limit == 0) {
            return "";
        }
        for (Servers.Server node : Servers.up(cluster.view())) {
            Reply stats = cluster.send(Request.of(Verb.STATS), node.address());
            if (stats.isError()) {
                return "it is not known whether the data fits: " + stats.text();
            }
            long used = Counters.of(stats).getOrDefault("store-bytes", 0L);
            if (used > limit) {
                return "the data takes " + used + " bytes on " + node.name();
            }
        }
        return "";
    }
}
