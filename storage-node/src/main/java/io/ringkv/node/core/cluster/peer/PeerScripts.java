package io.ringkv.node.core.cluster.peer;

import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.command.ScriptCall;
import io.ringkv.redis.command.ScriptSource;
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
    private static final ScriptSource OMITTED = new ScriptSource(new byte[0]);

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

    /** Returns the form of the request for this peer. It must be sent before the next call of this method. */
    public Request prepare(Request request, int format) {
        if (!request.hasScript()) {
            return request;
        }
        if (byDigest.size() == SCRIPTS_MAX) {
            forget();
            peer.sendRequest(Request.builder(Verb.SCRIPT).argument(PIN).build(), new Pin());
        }
        return request.verb() == Verb.EVAL
                ? prepareScript(request, format)
                : request.toBuilder()
                        .parts(request.parts().stream()
                                .map(part -> part.verb() == Verb.EVAL
                                        ? prepareScript(part, format)
                                        : part)
                                .toList())
                        .build();
    }

    private Request prepareScript(Request eval, int format) {
        if (format < Formats.PINNED_SCRIPTS) {
            return eval.toBuilder().without(Option.READ_KEYS).build();
        }
        ScriptCall call = ScriptCall.of(eval);
        if (call.source().isRepetition()) {
            return withoutSource(eval, call);
        }
        if (call.digest()
                || call.script().length < SOURCE_BYTES_MIN
                || byDigest.size() == SCRIPTS_MAX) {
            return eval;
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
        return pin.isGranted ? withoutSource(eval, call) : eval;
    }

    private static Request withoutSource(Request eval, ScriptCall call) {
        return eval.toBuilder()
                .option(Option.PINNED, call.source().digest(Script::digest))
                .parsedValue(call.with(OMITTED))
                .build();
    }

    void forget() {
        byDigest.clear();
    }
}
