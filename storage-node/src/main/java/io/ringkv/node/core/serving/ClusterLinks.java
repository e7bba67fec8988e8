package io.ringkv.node.core.serving;

import io.ringkv.node.core.cluster.ClusterClock;
import io.ringkv.node.core.cluster.DurableView;
import io.ringkv.node.core.cluster.Handshakes;
import io.ringkv.node.core.cluster.Peers;
import io.ringkv.node.core.forward.FrameSender;
import io.ringkv.node.core.pubsub.Broker;

/** What this node knows of the other nodes, and how it reaches them. */
public record ClusterLinks(
        DurableView views,
        ClusterClock clock,
        Peers peers,
        Handshakes handshakes,
        FrameSender frames,
        Broker broker) {}
