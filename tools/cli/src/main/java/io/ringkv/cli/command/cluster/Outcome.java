package io.ringkv.cli.command.cluster;

import io.ringkv.client.CannotConnectException;
import io.ringkv.client.KvException;
import io.ringkv.client.UnknownOutcomeException;
import io.ringkv.client.core.ClientCallback;
import io.ringkv.protocol.Reply;

import org.jspecify.annotations.Nullable;

/** The outcome of one request, once it is known. */
final class Outcome implements ClientCallback {
    private @Nullable Reply reply;
    private @Nullable KvException failure;

    boolean known() {
        return reply != null || failure != null;
    }

    boolean hasReply() {
        return reply != null;
    }

    Reply get() {
        if (failure != null) {
            throw failure;
        }
        if (reply == null) {
            throw new IllegalStateException("the outcome is not known yet");
        }
        return reply;
    }

    @Override
    public void replied(Reply received) {
        reply = received;
    }

    @Override
    public void unknown(String text) {
        failure = new UnknownOutcomeException(text);
    }

    @Override
    public void unreachable(String text) {
        failure = new CannotConnectException(text);
    }
}
