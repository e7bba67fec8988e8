package io.ringkv.client;

import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Status;
import io.ringkv.protocol.keys.ListedKeys;
import io.ringkv.protocol.record.Version;
import io.ringkv.redis.call.CallReplies;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Converts replies to data requests into results and exceptions for the application. */
final class Replies {
    private Replies() {}

    static Written written(Reply reply) {
        Reply successful = applied(reply);
        String acks = successful.field("acks");
        return new Written(version(successful), acks == null ? "" : acks);
    }

    static Optional<Value> value(Reply reply) {
        Reply successful = successful(reply);
        byte[] bytes = successful.block();
        return successful.status() == Status.VALUE && bytes != null
                ? Optional.of(new Value(bytes, version(successful), timeToLive(successful)))
                : Optional.empty();
    }

    static boolean exists(Reply reply) {
        return successful(reply).status() == Status.OK;
    }

    static boolean deleted(Reply reply) {
        return "1".equals(applied(reply).field("existed"));
    }

    /** Returns true if the key's expiry changed, and false if the key is absent or had no expiry to remove. */
    static boolean expiryChanged(Reply reply) {
        Reply successful = applied(reply);
        return successful.status() == Status.OK && !"0".equals(successful.field("changed"));
    }

    /**
     * Returns the numeric result of a write.
     *
     * @param name the reply field that holds the result
     */
    static long result(Reply reply, String name) {
        String number = applied(reply).field(name);
        if (number == null) {
            throw new UnknownOutcomeException("the write was applied once, but the reply with its "
                    + "result was lost, and a retry does not return it; read the key, which other "
                    + "writes may have changed since, and do not write again");
        }
        return Long.parseLong(number);
    }

    static KeyPage page(Reply reply, ScanOptions options) {
        byte[] block = successful(reply).block();
        return new KeyPage(
                block == null ? List.of() : ListedKeys.decode(block),
                Optional.ofNullable(reply.field("cursor")).map(options::from));
    }

    static CommandReply command(Reply reply) {
        return CommandReply.parse(successful(CallReplies.withStatus(reply)).block());
    }

    static long number(Reply reply, String name) {
        return successful(reply).longField(name, 0);
    }

    /** Returns the reply, or throws if it is an error or a conflict. */
    private static Reply applied(Reply reply) {
        Reply successful = successful(reply);
        if (successful.status() == Status.CONFLICT) {
            throw new ConflictException(version(successful));
        }
        return successful;
    }

    static boolean found(Reply reply) {
        return successful(reply).status() != Status.NOT_FOUND
                && !"0".equals(reply.field("existed"));
    }

    /** Returns the results of a batch whose conditions held. */
    static BatchResults batch(Reply reply) {
        return new BatchResults(applied(reply).items().stream()
                .map(item -> new Reply(null, List.of(), item.line()))
                .toList());
    }

    private static Optional<Duration> timeToLive(Reply reply) {
        long ms = reply.longField("ttl-ms", -1);
        return ms < 0 ? Optional.empty() : Optional.of(Duration.ofMillis(ms));
    }

    private static Reply successful(Reply reply) {
        if (reply.isError()) {
            throw failure(reply);
        }
        return reply;
    }

    static KvException failure(Reply error) {
        return new KvException(
                Objects.requireNonNull(error.errorClass()),
                Objects.requireNonNullElse(error.errorCode(), ""),
                error.text());
    }

    private static Version version(Reply reply) {
        String text = reply.field("v");
        Version version = text == null ? null : Version.parse(text);
        return version == null ? Version.NONE : version;
    }
}
