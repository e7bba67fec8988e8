package io.ringkv.node.core.service.search;

import io.ringkv.node.core.cluster.peer.ClusterClock;
import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.cluster.peer.Peers;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.config.NodePorts;
import io.ringkv.node.core.execution.serving.RequestPath;
import io.ringkv.node.core.replication.primary.RoleTable;
import io.ringkv.node.core.service.index.IndexUnavailableException;
import io.ringkv.node.core.service.index.LocalIndexes;
import io.ringkv.node.core.service.index.StoredDocuments;
import io.ringkv.node.core.service.scan.MultiSlotReadBarrier;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.search.query.SearchException;

import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the searches of a shard use. */
record SearchContext(
        NodeConfig config,
        NodePorts ports,
        DurableView views,
        Peers peers,
        RoleTable roles,
        ClusterClock clock,
        RequestPath requests,
        MultiSlotReadBarrier barrier,
        StoredDocuments documents,
        LocalIndexes indexes,
        Workers workers) {

    SearchWork newWork() {
        return new SearchWork(workers, ports.memory());
    }

    /** Returns the limit for one primary's part of a result. */
    long partBytesMax() {
        return Math.min(
                config.bounds().limits().commandBytesMax(), peers.messageLimit().bytes());
    }

    static Reply error(String text) {
        return Reply.error(ErrorCode.COMMAND_FAILED, text.replaceAll("\\p{Cntrl}", " "));
    }

    /** Returns the reply for an exception of search work. The node survives even one that is a bug. */
    Reply errorFor(Throwable failure) {
        if (failure instanceof SearchException expected) {
            return error(expected.error());
        }
        if (failure instanceof IndexUnavailableException) {
            return Reply.error(ErrorCode.STALE_EPOCH, "the index is being rebuilt; try again");
        }
        ports.journal()
                .event("a search has failed: " + failure
                        + Stream.of(failure.getStackTrace())
                                .limit(3)
                                .map(frame -> " at " + frame)
                                .collect(Collectors.joining()));
        return error("TRYAGAIN the search has failed on " + config.node()
                + ", whose log has the reason");
    }
}
