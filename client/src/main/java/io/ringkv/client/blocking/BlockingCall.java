package io.ringkv.client.blocking;

import io.ringkv.client.core.ClientCallback;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Invocation;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.view.Address;
import io.ringkv.redis.call.ClientCall;
import io.ringkv.redis.wire.RespException;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/** One blocking command: its deadlines, its connection, and what is known of its effect. {@link BlockingCalls} drives it. */
public final class BlockingCall {
    public static final long NO_CONNECTION = -1;

    /** Effectively unlimited, yet small enough that adding it twice to a clock value does not overflow. */
    private static final long NANOS_MAX = 1L << 59;

    enum State {
        /** The next attempt starts at {@link #dueAt}. */
        PAUSED,
        /** The view was requested. */
        LOCATING,
        /** The connection must be ready at {@link #dueAt}. */
        CONNECTING,
        /** The command was sent, and its reply must arrive by {@link #dueAt}. */
        SENT
    }

    final Request request;
    final ClientCallback callback;

    /** The servers that have not been tried since the last view. */
    final Deque<Address> untried = new ArrayDeque<>();

    State state = State.PAUSED;
    long dueAt;
    long connection = NO_CONNECTION;

    @Nullable
    Address address;

    String clusterId = "";
    int unansweredProbes;

    /** The error of the last attempt that a server refused. */
    @Nullable
    Reply refusal;

    String problem = "no node is up";

    private final Invocation command;
    private final long timeoutNanos;
    private final long blockNanos;
    private long deadline;

    /** No attempt starts after this time. */
    private long sendDeadline;

    BlockingCall(long now, Request request, long timeoutNanos, ClientCallback callback) {
        this.request = request;
        this.callback = callback;
        this.timeoutNanos = Math.min(timeoutNanos, NANOS_MAX);
        command = Objects.requireNonNull(request.invocation());
        blockNanos = blockNanos(command);
        sendDeadline = now + this.timeoutNanos;
        deadline = sendDeadline + blockNanos;
    }

    private static long blockNanos(Invocation command) {
        try {
            long millis = ClientCall.blockMillis(command);
            return millis == 0
                    ? NANOS_MAX
                    : Math.min(TimeUnit.MILLISECONDS.toNanos(millis), NANOS_MAX);
        } catch (RespException malformed) {
            // The node replies with this error, without waiting.
            return 0;
        }
    }

    long nanosToSend(long now) {
        return sendDeadline - now;
    }

    void sent(long now) {
        state = State.SENT;
        dueAt = now + blockNanos + timeoutNanos;
        unansweredProbes = 0;
        refusal = null;
    }

    /** Whether the command may be sent again if its reply is lost. A second {@code $} would skip entries unnoticed. */
    boolean isRepeatable() {
        return !request.writes()
                && command.words().stream().noneMatch(word -> word.length == 1 && word[0] == '$');
    }

    /** Allows the time to find another node, after one was lost in the middle of the wait. */
    void extendSendDeadline(long now) {
        sendDeadline = Math.min(now + timeoutNanos, deadline);
    }

    /** Forbids further attempts. Returns the connection on which the command waits, or {@link #NO_CONNECTION}. */
    public long stopRetrying(long now) {
        deadline = now;
        sendDeadline = now;
        return state == State.SENT ? connection : NO_CONNECTION;
    }

    /** Reports that the command will get no reply. */
    void fail(String why) {
        if (state != State.SENT && refusal != null) {
            callback.replied(refusal);
        } else if (state != State.SENT) {
            callback.unreachable(why + "; nothing was applied");
        } else if (request.writes()) {
            callback.unknown("it is not known whether " + request.name() + " took an element: "
                    + why + "; check the key before you wait again");
        } else {
            callback.replied(Reply.error(
                    ErrorCode.UNAVAILABLE,
                    request.name() + " did not finish: " + why
                            + "; read again from the last id that you have"));
        }
    }
}
