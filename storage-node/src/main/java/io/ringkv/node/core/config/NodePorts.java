package io.ringkv.node.core.config;

import io.ringkv.model.actor.Network;
import io.ringkv.model.actor.WallClock;
import io.ringkv.model.memory.MemoryAccount;
import io.ringkv.node.port.Background;
import io.ringkv.node.port.Journal;
import io.ringkv.node.port.KeyValueStore;
import io.ringkv.node.port.NodeDisk;
import io.ringkv.node.port.SearchPort;
import io.ringkv.node.shared.SharedState;

import java.util.random.RandomGenerator;

/** Everything that a node's core can access. The server and the simulator differ only in these objects. */
public record NodePorts(
        Network network,
        KeyValueStore store,
        NodeDisk disk,
        WallClock clock,
        RandomGenerator random,
        Background background,
        SearchPort search,
        MemoryAccount memory,
        SharedState shared,
        Journal journal) {}
