package io.ringkv.server;

import io.ringkv.coordinator.server.CoordinatorSettings;
import io.ringkv.node.server.NodeSettings;
import io.ringkv.server.redis.RedisConfig;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;

/** The validated options: the parent data directory of both roles, the settings of each role, and those of Redis, if any. */
record BothSettings(
        Path dataDir,
        CoordinatorSettings coordinator,
        NodeSettings node,
        @Nullable RedisConfig redis) {}
