package io.ringkv.model.request;

import io.ringkv.model.actor.ClusterSecret;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.legacy.OldFormats;
import io.ringkv.protocol.view.View;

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
 * @param format the newest that a server supports; 0 for a release before 0.6.0, and for a client
 * @param outOfOrder whether a client accepts replies in any order; servers always do
 */
public record Hello(
        Role role,
        @Nullable Sender node,
        @Nullable String to,
        @Nullable String cluster,
        @Nullable String token,
        int format,
        boolean outOfOrder) {

    /** The format travels as the name of the program, because release 0.5.0 refuses options that it does not know. */
    private static final String PROGRAM = "ringkv/";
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
        return new Hello(
                Role.NODE,
                node,
                null,
                null,
                secret.isEmpty() ? null : secret,
                Formats.CURRENT,
                false);
    }

    /** @param secret empty for none */
    public static Hello ofCoordinator(String secret) {
        return new Hello(
                Role.COORDINATOR,
                null,
                null,
                null,
                secret.isEmpty() ? null : secret,
                Formats.CURRENT,
                false);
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
                formatIn(hello.option(Option.CLIENT)),
                hello.has(Option.OOO));
    }

    private static int formatIn(@Nullable String program) {
        return program != null && program.matches(PROGRAM + "[0-9]{1,9}")
                ? Integer.parseInt(program.substring(PROGRAM.length()))
                : 0;
    }

    /** Returns the error for a server that lacks the secret, or is too old for a cluster with this view; otherwise null. */
    public @Nullable Reply refusal(ClusterSecret secret, View view) {
        String tooOld = whyTooOld(view);
        if (secret.admits(token)) {
            return tooOld == null ? null : Reply.error(ErrorCode.WRONG_CLUSTER, tooOld);
        }
        // An old release may have no secret, and giving it one would not help.
        return tooOld == null
                ? ClusterSecret.REFUSAL
                : Reply.error(
                        ErrorCode.NOT_AUTHORIZED,
                        tooOld + ". Also, " + ClusterSecret.REFUSAL.text());
    }

    private @Nullable String whyTooOld(View view) {
        if (format >= Formats.CURRENT || view.isNone() || view.format() == Formats.PREVIOUS) {
            return null;
        }
        return "the cluster has data format " + view.format()
                + (OldFormats.isTooOld(view)
                        ? ", which is too old for a rolling upgrade to the release that another server runs. "
                                + OldFormats.ADVICE
                        : ", which this server does not support. Start it with the release that the others run");
    }

    public boolean isFromServer() {
        return role != Role.CLIENT;
    }

    public Hello to(String server) {
        return new Hello(role, node, server, cluster, token, format, outOfOrder);
    }

    public Hello in(String clusterId) {
        return new Hello(role, node, to, clusterId, token, format, outOfOrder);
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
                .value(Option.CLIENT, format == 0 ? null : PROGRAM + format)
                .flag(Option.OOO, outOfOrder)
                .builder();
    }

    /** Omits the secret. */
    @Override
    public String toString() {
        return toBuilder().build().toString();
    }
}
