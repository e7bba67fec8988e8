package io.ringkv.client.core;

import io.ringkv.protocol.Reply;

/** Receives the outcome of one request. Exactly one of these methods is called, once. */
public interface ClientCallback {
    /** Called with the server's reply. If it is an error, nothing was applied. */
    void replied(Reply reply);

    /** Called if the outcome is unknown: the write may have been applied, or may still be. */
    void unknown(String text);

    /** Called if no suitable server was reachable, so nothing was applied. */
    void unreachable(String text);
}
