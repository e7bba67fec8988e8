package io.ringkv.client.core;

import io.ringkv.protocol.actor.ClientNetwork;
import io.ringkv.protocol.view.Address;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The connection to one address, with its queued and in-flight calls. {@link Links} drives it. */
final class Link {
    enum State {
        /** There is no connection, and no new attempt before {@link #retryAt}. */
        CLOSED,
        /** The connection was requested. */
        CONNECTING,
        /** HELLO was sent, and its reply is pending. */
        HANDSHAKING,
        /** The connection accepts requests. */
        READY
    }

    enum Role {
        UNKNOWN,
        NODE,
        COORDINATOR
    }

    private final Address address;
    private final Deque<Call> queue = new ArrayDeque<>();
    private final Map<String, Call> sent = new LinkedHashMap<>();
    State state = State.CLOSED;
    Role role = Role.UNKNOWN;

    /** The id of the node that has answered here; null if none has. */
    @Nullable
    String node;

    long connection = -1;
    long connectDeadline = Long.MAX_VALUE;
    long retryAt;
    long lastReceivedAt;
    int failures;
    String lastError = "not tried yet";

    Link(Address address) {
        this.address = address;
    }

    Address address() {
        return address;
    }

    /** Whether the server may merely be slow: it has neither refused nor closed the last connection. */
    boolean maybeSlow() {
        return failures == 0
                ? state != State.CLOSED
                : lastError.equals(ClientNetwork.TIMEOUT_REASON);
    }

    /** Whether the server may be hashing a password, during which it reads no other request of this connection. */
    boolean awaitsPasswordHash() {
        return sent.values().stream().anyMatch(call -> call.request().verb().secret());
    }

    /** Returns why no reply has come from this address. */
    String unreachableReason() {
        String why = maybeSlow() ? ClientNetwork.TIMEOUT_REASON : lastError;
        return failures > 1 ? why + ", " + failures + " tries" : why;
    }

    void add(Call call) {
        queue.add(call);
        call.queuedOn(this);
    }

    boolean canSend(int pipelineMax) {
        return state == State.READY && sent.size() < pipelineMax && !queue.isEmpty();
    }

    Call next() {
        return queue.remove();
    }

    void sent(String tag, Call call) {
        sent.put(tag, call);
    }

    /**
     * Removes and returns the call that was sent with this tag; null if the call has completed or is being retried
     * elsewhere.
     */
    @Nullable
    Call takeByTag(@Nullable String tag) {
        return tag == null ? null : sent.remove(tag);
    }

    /** Removes the call from this link, which then ignores a late reply. Returns true if the call had been sent. */
    boolean forget(Call call) {
        queue.remove(call);
        return sent.values().remove(call);
    }

    List<Call> takeQueue() {
        List<Call> all = new ArrayList<>(queue);
        queue.clear();
        return all;
    }

    List<Call> takeSent() {
        List<Call> all = new ArrayList<>(sent.values());
        sent.clear();
        return all;
    }
}
