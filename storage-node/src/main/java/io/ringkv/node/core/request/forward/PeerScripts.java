package io.ringkv.node.core.request.forward;

import io.ringkv.node.core.cluster.peer.Peer;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.command.ScriptCall;
import io.ringkv.redis.request.Action;
import io.ringkv.redis.request.BatchAction;
import io.ringkv.redis.request.ScriptAction;
import io.ringkv.script.Script;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Replaces the sources of forwarded scripts by their digests, once the peer has agreed to keep them for this connection.
 * Its script cache would not do: a call that missed there would be repeated behind the rest of its pipeline.
 */
public final class PeerScripts {
    private static final String PIN = "PIN";

    /** A shorter source costs little to send. */
    private static final int SOURCE_BYTES_MIN = 1_024;

    private static final int SCRIPTS_MAX = 256;

    private static final class Pin implements Peer.ReplyHandler {
        long calls;
        boolean isGranted;

        @Override
        public void reply(Reply reply) {
            isGranted = reply.isOk();
        }

        @Override
        public void lost() {
            // The next connection starts without pins.
        }
    }

    private final Peer peer;
    private final Map<String, Pin> byDigest = new LinkedHashMap<>();

    PeerScripts(Peer peer) {
        this.peer = peer;
    }

    public static boolean isPinRequest(Request script) {
        return script.argumentCount() == 1 && script.argument(0).equals(PIN);
    }

    /** Whether no more scripts can be pinned before {@link #releaseAll}. */
    boolean isFull() {
        return byDigest.size() == SCRIPTS_MAX;
    }

    /** All requests that refer to the pinned scripts must have been sent. */
    void releaseAll() {
        byDigest.clear();
        peer.sendRequest(Request.builder(Verb.SCRIPT).argument(PIN).build(), new Pin());
    }

    /** Returns the action without the sources that the peer has. */
    Action prepare(Action action) {
        if (action instanceof BatchAction batch) {
            return batch.with(batch.parts().stream().map(this::prepare).toList());
        }
        return action instanceof ScriptAction script ? prepareScript(script) : action;
    }

    private ScriptAction prepareScript(ScriptAction script) {
        ScriptCall call = script.call();
        if (call.source().isRepetition()) {
            return script.pinned(call.source().digest(Script::digest));
        }
        if (call.digest() || call.script().length < SOURCE_BYTES_MIN || isFull()) {
            return script;
        }
        String digest = call.source().digest(Script::digest);
        Pin pin = byDigest.computeIfAbsent(digest, any -> new Pin());
        // Some clients build a new script for every call.
        if (++pin.calls == 2) {
            peer.sendRequest(
                    Request.builder(Verb.SCRIPT)
                            .argument(PIN)
                            .value(call.script())
                            .build(),
                    pin);
        }
        return pin.isGranted ? script.pinned(digest) : script;
    }
}
