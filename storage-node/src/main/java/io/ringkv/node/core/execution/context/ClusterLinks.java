package io.ringkv.node.core.execution.context;

import io.ringkv.node.core.cluster.peer.ClusterClock;
import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.cluster.peer.Handshakes;
import io.ringkv.node.core.cluster.peer.Peers;
import io.ringkv.node.core.cluster.pubsub.Broker;
import io.ringkv.node.core.request.forward.FrameSender;

/** What this node knows of the other nodes, and how it reaches them. */
public record ClusterLinks(
        DurableView views,
        ClusterClock clock,
        Peers peers,
        Handshakes handshakes,
        FrameSender frames,
        Broker broker) {}
