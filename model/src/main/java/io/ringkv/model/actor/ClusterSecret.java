package io.ringkv.model.actor;

import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Objects;

/**
 * What a connection must present to act as a node or coordinator.
 *
 * @param text empty only in simulations, whose servers present none
 */
public record ClusterSecret(String text) {
    /** The reply to a connection that is not admitted. */
    public static final Reply REFUSAL = Reply.error(
            ErrorCode.NOT_AUTHORIZED,
            "the cluster secret does not match; give all processes the same --secret-file. Without that option,"
                    + " a server logs which file it uses");

    /** Checks the token in constant time. */
    public boolean admits(@Nullable String token) {
        return MessageDigest.isEqual(
                text.getBytes(StandardCharsets.UTF_8),
                Objects.requireNonNullElse(token, "").getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public String toString() {
        return "a secret";
    }
}
