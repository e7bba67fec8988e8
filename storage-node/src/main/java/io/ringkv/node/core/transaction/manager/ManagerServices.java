package io.ringkv.node.core.transaction.manager;

import io.ringkv.node.core.cluster.ClusterClock;
import io.ringkv.node.core.cluster.DurableView;
import io.ringkv.node.core.cluster.Peers;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.scan.Scans;
import io.ringkv.node.core.script.Scripts;
import io.ringkv.node.core.transaction.participant.Participant;
import io.ringkv.node.core.transaction.participant.SlotLocks;
import io.ringkv.node.core.transaction.participant.TransactionLog;
import io.ringkv.node.core.write.UncommittedMessages;
import io.ringkv.node.port.Background;
import io.ringkv.protocol.memory.MemoryAccount;

/** What all batches of a transaction manager share. Only one thread at a time uses the scripts. */
public record ManagerServices(
        NodeConfig config,
        TransactionLog log,
        SlotLocks locks,
        Participant local,
        Participants participants,
        RowFetcher fetcher,
        OnePhaseCommit onePhase,
        Scans scans,
        Background background,
        MemoryAccount memory,
        Scripts scripts,
        UncommittedMessages messages,
        DurableView views,
        Peers peers,
        ClusterClock clock) {}
