package io.ringkv.model.actor;

import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Verb;

/** The error for verbs that only nodes may send. It explains how a node identifies itself. */
public final class NodesOnly {
    private NodesOnly() {}

    public static Reply refusal(Verb verb) {
        return Reply.error(
                ErrorCode.NOT_AUTHORIZED,
                verb + " is for nodes: the connection must open with HELLO --role=node");
    }
}
