package io.ringkv.node.core.service.transaction.manager;

import io.ringkv.model.memory.MemoryAccount;
import io.ringkv.node.core.cluster.peer.ClusterClock;
import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.cluster.peer.Peers;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.execution.append.UncommittedMessages;
import io.ringkv.node.core.execution.background.BackgroundRunner;
import io.ringkv.node.core.execution.script.CommandEngine;
import io.ringkv.node.core.execution.script.Scripts;
import io.ringkv.node.core.service.scan.Scans;
import io.ringkv.node.core.service.transaction.participant.SlotLocks;
import io.ringkv.node.core.service.transaction.participant.TransactionLog;

/**
 * What all batches of a transaction manager share. Only one thread at a time uses the engine.
 *
 * @param groupScripts those of the event loop, on which the consistency group runs
 */
public record ManagerServices(
        NodeConfig config,
        TransactionLog log,
        SlotLocks locks,

        Participants participants,
        RowFetcher fetcher,
        OnePhaseCommit onePhase,
        Scans scans,
        BackgroundRunner background,
        MemoryAccount memory,
        CommandEngine engine,
        Scripts groupScripts,
        UncommittedMessages messages,
        DurableView views,
        Peers peers,
        ClusterClock clock) {}
