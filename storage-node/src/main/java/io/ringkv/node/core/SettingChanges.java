package io.ringkv.node.core;

import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.config.StoreLimit;
import io.ringkv.node.core.request.pending.OperationReplies;
import io.ringkv.node.core.storage.rows.AccessTimes;
import io.ringkv.node.core.storage.slot.StoreCapacity;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.access.Setting;
import io.ringkv.protocol.access.Settings;
import io.ringkv.protocol.actor.Network;

import org.jspecify.annotations.Nullable;

/** Applies the cluster's settings to this shard. They override the node's options. */
final class SettingChanges {
    private final NodeConfig config;
    private final Network network;
    private final StoreCapacity capacity;
    private final AccessTimes accessTimes;
    private Settings effective = Settings.NONE;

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
        effective = settings.with(
                        Setting.MAXMEMORY, Long.toString(limit.isLimited() ? limit.bytesMax() : 0))
                .with(Setting.MAXMEMORY_POLICY, limit.eviction().optionName());
        network.useSettings(effective);
    }

    /**
     * Returns the reply to a {@code SET_CONFIG} that the coordinators of this format may not understand; otherwise null.
     * Some clients set a parameter to the value that it has, which must succeed during an upgrade too.
     */
    @Nullable
    Reply replyDuringUpgrade(Request change, int format) {
        boolean isUnderstood = format >= Formats.SETTINGS
                || format >= Formats.MESSAGES
                        && change.argumentCount() <= 2
                        && Setting.named(change.argument(0)) == Setting.NOTIFY_KEYSPACE_EVENTS;
        if (isUnderstood) {
            return null;
        }
        try {
            return effective.with(change).equals(effective)
                    ? Reply.ok()
                    : OperationReplies.UNSUPPORTED_FORMAT;
        } catch (IllegalArgumentException e) {
            return Reply.error(ErrorCode.BAD_ARGUMENT, e.getMessage() + "; nothing was changed");
        }
    }
}
