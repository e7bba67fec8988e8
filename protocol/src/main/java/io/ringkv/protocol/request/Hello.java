package io.ringkv.protocol.request;

import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import org.jspecify.annotations.Nullable;

import java.util.Locale;
import java.util.Objects;

/**
 * {@code HELLO}, as far as servers use it. It identifies the sender once, for the whole connection.
 *
 * @param node the sending node; null for any other sender
 * @param to the id of the server that the sender expects at this address
 * @param cluster the id of the cluster that the sender expects
 * @param token the cluster secret
 * @param outOfOrder whether a client accepts replies in any order; servers always do
 */
public record Hello(
        Role role,
        @Nullable Sender node,
        @Nullable String to,
        @Nullable String cluster,
        @Nullable String token,
        boolean outOfOrder) {
    /** Every role but {@code CLIENT} needs the cluster secret. */
    public enum Role {
        CLIENT,
        NODE,
        COORDINATOR,
        UNKNOWN;

        private static Role of(@Nullable String word) {
            return switch (Objects.requireNonNullElse(word, "client")) {
                case "client" -> CLIENT;
                case "node" -> NODE;
                case "coordinator" -> COORDINATOR;
                default -> UNKNOWN;
            };
        }
    }

    public record Sender(
            String id, long incarnation, @Nullable String dataId) {}

    /** @param secret empty for none */
    public static Hello ofNode(Sender node, String secret) {
        return new Hello(Role.NODE, node, null, null, secret.isEmpty() ? null : secret, false);
    }

    /** @param secret empty for none */
    public static Hello ofCoordinator(String secret) {
        return new Hello(
                Role.COORDINATOR, null, null, null, secret.isEmpty() ? null : secret, false);
    }

    public static Hello of(Request hello) {
        Role role = Role.of(hello.option(Option.ROLE));
        Sender node = role == Role.NODE
                ? new Sender(
                        Objects.requireNonNullElse(hello.option(Option.NODE), ""),
                        hello.longOption(Option.INCARNATION, 0),
                        hello.option(Option.DATA_ID))
                : null;
        return new Hello(
                role,
                node,
                hello.option(Option.TO),
                hello.option(Option.CLUSTER),
                hello.option(Option.TOKEN),
                hello.has(Option.OOO));
    }

    public boolean isFromServer() {
        return role != Role.CLIENT;
    }

    public Hello to(String server) {
        return new Hello(role, node, server, cluster, token, outOfOrder);
    }

    public Hello in(String clusterId) {
        return new Hello(role, node, to, clusterId, token, outOfOrder);
    }

    public Request.Builder toBuilder() {
        OptionWriter hello = new OptionWriter(Request.builder(Verb.HELLO).argument("1"))
                .value(Option.ROLE, role.name().toLowerCase(Locale.ROOT));
        if (node != null) {
            hello.value(Option.NODE, node.id)
                    .value(Option.INCARNATION, node.incarnation)
                    .value(Option.DATA_ID, node.dataId);
        }
        return hello.value(Option.TO, to)
                .value(Option.CLUSTER, cluster)
                .value(Option.TOKEN, token)
                .flag(Option.OOO, outOfOrder)
                .builder();
    }

    /** Omits the secret. */
    @Override
    public String toString() {
        return toBuilder().build().toString();
    }
}
