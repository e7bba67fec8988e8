package io.ringkv.client.core;

import io.ringkv.protocol.actor.Network;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The one connection to one address, with its queue and the requests sent on it. {@link Links} drives it. */
final class Link {
    enum State {
        /** There is no connection, and no new attempt before {@link #retryAt}. */
        CLOSED,
        /** The connection was requested. */
        CONNECTING,
        /** HELLO was sent, and is not answered yet. */
        GREETING,
        /** The connection takes requests. */
        READY
    }

    enum Role {
        UNKNOWN,
        NODE,
        COORDINATOR
    }

    private final HostAndPort address;
    private final Deque<Call> queue = new ArrayDeque<>();
    private final Map<String, Call> sent = new LinkedHashMap<>();
    State state = State.CLOSED;
    Role role = Role.UNKNOWN;
    long connection = -1;
    long giveUpAt = Long.MAX_VALUE;
    long retryAt;
    long lastHeard;
    int failures;
    String problem = "not tried yet";

    Link(HostAndPort address) {
        this.address = address;
    }

    HostAndPort address() {
        return address;
    }

    /** Whether the server may only be slow: it has not refused or broken the last connection. */
    boolean maybeSlow() {
        return failures == 0 ? state != State.CLOSED : problem.equals(Network.NO_ANSWER);
    }

    /** Whether the server may be hashing a password, during which it reads no other request of this connection. */
    boolean awaitsPasswordHash() {
        return sent.values().stream().anyMatch(call -> call.request().verb().secret());
    }

    /** Returns why no reply has come from this address. */
    String whyUnreachable() {
        String why = maybeSlow() ? Network.NO_ANSWER : problem;
        return failures > 1 ? why + ", " + failures + " tries" : why;
    }

    void add(Call call) {
        queue.add(call);
        call.queuedOn(this);
    }

    boolean hasRoom(int pipelineMax) {
        return state == State.READY && sent.size() < pipelineMax && !queue.isEmpty();
    }

    Call next() {
        return queue.remove();
    }

    void sent(String tag, Call call) {
        sent.put(tag, call);
    }

    /** Returns the call that this tag was sent for; null if the call has its outcome or is tried elsewhere. */
    @Nullable
    Call answered(@Nullable String tag) {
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
