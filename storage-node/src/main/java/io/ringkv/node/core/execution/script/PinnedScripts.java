package io.ringkv.node.core.execution.script;

import io.ringkv.model.memory.Reservation;
import io.ringkv.node.core.request.forward.PeerScripts;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.redis.command.ScriptSource;
import io.ringkv.redis.request.InvalidRequestException;
import io.ringkv.script.Script;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * The sources that other nodes refer to by digest; see {@link PeerScripts}. Unlike those in the script cache, they stay
 * until their connection releases them or closes.
 */
public final class PinnedScripts {
    private static final int PIN_BYTES = 128;

    private static final class Entry {
        final ScriptSource source;
        final Set<Long> connections = new LinkedHashSet<>();

        Entry(ScriptSource source) {
            this.source = source;
        }
    }

    private final Map<String, Entry> byDigest = new LinkedHashMap<>();
    private final Reservation memory;
    private final long bytesMax;

    PinnedScripts(Reservation memory, long bytesMax) {
        this.memory = memory;
        this.bytesMax = bytesMax;
    }

    /** Pins the source in the request, or releases all of the connection if it has none. */
    public Reply request(long connection, Request request) {
        byte[] source = request.value();
        if (source == null) {
            release(connection);
            return Reply.ok();
        }
        String digest = Script.digest(source);
        Entry known = byDigest.get(digest);
        if (known != null && known.connections.contains(connection)) {
            return Reply.ok();
        }
        long bytes = PIN_BYTES + (known == null ? source.length : 0L);
        if (memory.bytes() + bytes > bytesMax || !memory.tryAdd(bytes)) {
            return Reply.error(
                    ErrorCode.OVERLOADED,
                    "there is no memory for the script; send it with each call");
        }
        byDigest.computeIfAbsent(digest, any -> new Entry(new ScriptSource(source)))
                .connections
                .add(connection);
        return Reply.ok();
    }

    ScriptSource get(long connection, String digest) throws InvalidRequestException {
        Entry entry = byDigest.get(digest);
        if (entry == null || !entry.connections.contains(connection)) {
            throw InvalidRequestException.badArgument("this connection has not pinned the script");
        }
        return entry.source;
    }

    public void release(long connection) {
        for (Iterator<Entry> all = byDigest.values().iterator(); all.hasNext(); ) {
            Entry entry = all.next();
            if (entry.connections.remove(connection)) {
                memory.release(PIN_BYTES);
            }
            if (entry.connections.isEmpty()) {
                memory.release(entry.source.bytes().length);
                all.remove();
            }
        }
    }
}
