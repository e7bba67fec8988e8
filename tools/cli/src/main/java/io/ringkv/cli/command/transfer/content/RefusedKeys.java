package io.ringkv.cli.command.transfer.content;

import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.client.ProtocolAccess;
import io.ringkv.client.RingKvClient;
import io.ringkv.model.keys.CollectionPart;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.keys.KeyText;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/** Keeps a collection from being written in part, after the cluster has refused one of its parts. */
public final class RefusedKeys {
    /** @param key one character for each byte */
    public record Name(int database, String key) {
        public Name(int database, byte[] key) {
            this(database, new String(key, StandardCharsets.ISO_8859_1));
        }

        public byte[] bytes() {
            return key.getBytes(StandardCharsets.ISO_8859_1);
        }

        @Override
        public String toString() {
            return KeyText.forMessage(database, bytes());
        }
    }

    /** The write of a key, or of one of its parts. */
    public record Write(Name name, boolean isFirst, boolean isLast) {
        public static Write of(int database, byte[] key) {
            return new Write(new Name(database, key), true, true);
        }

        public static Write of(int database, CollectionPart part) {
            return new Write(new Name(database, part.key()), part.isFirst(), !part.more());
        }
    }

    /** The refused keys of several parts, each with whether some are written. */
    private final Map<Name, Boolean> abandoned = new LinkedHashMap<>();

    /** Waits for the reply to the key's previous part, and returns whether this one must not be sent. */
    public boolean skips(Write write, RequestPipeline pipeline) {
        if (write.isFirst) {
            return false;
        }
        pipeline.await(write.name.bytes());
        return abandoned.containsKey(write.name);
    }

    /** A file may have a key twice. */
    public void accepted(Write write) {
        abandoned.remove(write.name);
    }

    public void refused(Write write) {
        if (!write.isFirst || !write.isLast) {
            abandoned.merge(write.name, !write.isFirst, Boolean::logicalOr);
        }
    }

    /** Deletes what was written of the refused keys. No request may be in flight. */
    public void deleteIncomplete(RingKvClient client, Duration timeout) {
        abandoned.forEach((name, isWritten) -> {
            if (isWritten) {
                Reply unused = ClusterClient.throwIfError(Window.await(ProtocolAccess.send(
                        client.database(name.database),
                        Request.of(Verb.DELETE, name.bytes(), null),
                        timeout)));
            }
        });
        abandoned.clear();
    }
}
