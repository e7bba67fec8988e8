package io.ringkv.protocol.actor;

import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;

/**
 * Decides which connections may act as a node or coordinator: those that present the cluster's secret or, if no secret
 * is configured, those from this machine.
 *
 * @param text empty if no secret is configured
 */
public record ClusterSecret(String text) {
    /** Checks the token in constant time. */
    public boolean admits(@Nullable String token, boolean fromLoopback) {
        if (text.isEmpty()) {
            return fromLoopback;
        }
        return token != null
                && MessageDigest.isEqual(
                        text.getBytes(StandardCharsets.UTF_8),
                        token.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the error reply for a connection that is not admitted. */
    public Reply refusal() {
        return Reply.error(
                ErrorCode.NOT_AUTHORIZED,
                text.isEmpty()
                        ? "without a cluster secret, nodes are accepted from this machine only; start all"
                                + " with --secret-file"
                        : "the cluster secret does not match; give all processes the same --secret-file. A"
                                + " standalone kv server has one in its data directory, named secret");
    }

    @Override
    public String toString() {
        return text.isEmpty() ? "no secret" : "a secret";
    }
}
