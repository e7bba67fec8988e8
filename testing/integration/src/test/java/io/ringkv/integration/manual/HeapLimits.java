package io.ringkv.integration.manual;

import io.ringkv.model.memory.MemoryBudget;
import io.ringkv.model.memory.Purpose;
import io.ringkv.node.core.config.NodeBounds;
import io.ringkv.node.server.NodeOptions;
import io.ringkv.node.server.NodeSettings;
import io.ringkv.protocol.Limits;
import io.ringkv.runtime.process.ListenOptions;
import io.ringkv.runtime.process.LogFormat;
import io.ringkv.runtime.process.Problems;
import io.ringkv.runtime.process.ServerSecret;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Prints the limits of a node with default options, as lines of a name, a tab and a value. It is a program because a
 * node takes its limits from the heap of its JVM.
 */
public final class HeapLimits {
    private HeapLimits() {}

    public static void main(String[] args) {
        NodeSettings settings = defaultSettings();
        Limits limits = settings.limits();
        NodeBounds bounds = (NodeBounds) Internals.call(settings, "bounds");
        MemoryBudget budget = settings.newMemoryBudget();
        print(
                "A value that is read or written whole, or an element of a collection",
                limits.valueBytesMax());
        print(
                "Arguments of one command in one slot; reply of `MGET` or `EXEC`",
                limits.commandBytesMax());
        System.out.println("Number of arguments of one command\t"
                + LimitTables.count(limits.commandArgumentsMax()));
        print("Queued commands of a transaction", limits.transactionBytesMax());
        print("Reply of `KEYS`", bounds.keyListBytes());
        print("Writes of one operation; reads of a cross-slot transaction", bounds.rowBytes(true));
        print("Working memory of one command", bounds.commandBytes());
        print("Memory of one script", bounds.scriptBytes());
        print("Script cache", bounds.scriptSourceBytes());
        print("Replication backlog for one replica", bounds.peerBacklogBytes());
        print("**Memory budget**, of which at most:", budget.totalBytes());
        for (Purpose purpose : Purpose.values()) {
            print("`" + purpose.label() + "`", budget.limitAlone(purpose));
        }
    }

    private static NodeSettings defaultSettings() {
        ListenOptions.Listen unused = new ListenOptions.Listen(
                "127.0.0.1",
                0,
                null,
                Path.of(""),
                ServerSecret.random(),
                null,
                LogFormat.TEXT,
                Duration.ZERO,
                new ListenOptions.Http("127.0.0.1", 0, List.of()),
                null);
        return new NodeOptions().read(new Problems(), null, unused, List.of());
    }

    private static void print(String limit, long bytes) {
        System.out.println(limit + "\t" + LimitTables.size(bytes));
    }
}
