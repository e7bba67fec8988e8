package io.ringkv.server;

import org.jspecify.annotations.Nullable;
import io.ringkv.server.redis.RedisConfig;

import io.ringkv.coordinator.server.CoordinatorSettings;
import io.ringkv.node.server.NodeSettings;

import java.nio.file.Path;

/** The validated options: the parent data directory of both roles, the settings of each role, and those of Redis, if any. */
record BothSettings(Path dataDir, CoordinatorSettings coordinator, NodeSettings node, @Nullable RedisConfig redis) {}
