package io.ringkv.runtime;

import io.ringkv.protocol.Push;
import io.ringkv.protocol.Reply;

/** An HTTP client that receives pushes. All methods are called on the event loop thread, so none may block. */
public interface Subscriber {
    /** Receives the reply to the subscription request. No further calls follow an error. */
    void replied(Reply reply);

    void pushed(Push push);

    /** The subscription is closed; no further calls follow. */
    void ended();

    /** Returns the bytes of pushes that the client has not read yet. */
    long unsentBytes();
}
