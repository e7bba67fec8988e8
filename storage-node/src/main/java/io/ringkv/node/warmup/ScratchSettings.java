package io.ringkv.node.warmup;

import io.ringkv.node.core.config.Durability;
import io.ringkv.node.core.config.NodeBounds;
import io.ringkv.node.port.Background;
import io.ringkv.protocol.memory.MemoryBudget;
import io.ringkv.runtime.ServerLoop;

import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** What scratch nodes take from the real node, so that they run the same code within the same memory budget. */
public record ScratchSettings(
        Path directory,
        MemoryBudget memory,
        NodeBounds bounds,
        Durability durability,
        boolean leases,
        BooleanSupplier isStrict,
        Function<ServerLoop, Background> background) {}
