package io.ringkv.server;

import io.ringkv.coordinator.server.CoordinatorSettings;
import io.ringkv.node.server.NodeSettings;

import java.nio.file.Path;

/** The validated options: the parent data directory of both roles, and the settings of each role. */
record BothSettings(Path dataDir, CoordinatorSettings coordinator, NodeSettings node) {}
