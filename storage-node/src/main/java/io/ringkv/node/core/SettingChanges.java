package io.ringkv.node.core;

import io.ringkv.model.actor.Network;
import io.ringkv.model.settings.Setting;
import io.ringkv.model.settings.Settings;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.config.StoreLimit;
import io.ringkv.node.core.storage.rows.AccessTimes;
import io.ringkv.node.core.storage.slot.StoreCapacity;

/** Applies the cluster's settings to this shard. They override the node's options. */
final class SettingChanges {
    private final NodeConfig config;
    private final Network network;
    private final StoreCapacity capacity;
    private final AccessTimes accessTimes;

    SettingChanges(
            NodeConfig config, Network network, StoreCapacity capacity, AccessTimes accessTimes) {
        this.config = config;
        this.network = network;
        this.capacity = capacity;
        this.accessTimes = accessTimes;
    }

    void apply(Settings settings) {
        StoreLimit limit = config.storeLimit().with(settings, config.bounds().hasStoreInMemory());
        capacity.limit(limit);
        accessTimes.use(limit);
        Settings effective = settings.with(
                        Setting.MAXMEMORY, Long.toString(limit.isLimited() ? limit.bytesMax() : 0))
                .with(Setting.MAXMEMORY_POLICY, limit.eviction().optionName());
        network.useSettings(effective);
    }
}
