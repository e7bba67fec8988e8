package io.ringkv.protocol.resp;

import io.ringkv.hashing.Slots;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import java.util.ArrayList;
import java.util.List;

/** Marks the requests about keys of clients that find the node of a key themselves, or read from replicas. */
final class KeyRouting {
    static final String CROSS_SLOT = "CROSSSLOT Keys in request don't hash to the same slot";

    private static final Request BY_CLIENT =
            Request.builder(Verb.GET).argument("any").option(Option.FORWARDED).build();

    private KeyRouting() {}

    /**
     * Returns the requests of one command with their marks.
     *
     * @param byClient the client finds the node, so it is sent there instead of being served from here
     * @param fromReplicas the client takes what any replica has
     * @throws RespException if a client that finds the nodes itself names keys of several slots
     */
    static List<Request> routed(List<Request> requests, boolean byClient, boolean fromReplicas)
            throws RespException {
        if (!byClient && !fromReplicas) {
            return requests;
        }
        int slot = -1;
        List<Request> routed = new ArrayList<>(requests.size());
        for (Request request : requests) {
            if (byClient && request.verb().isData()) {
                int before = slot;
                slot = Slots.of(request.key());
                if (before >= 0 && slot != before) {
                    throw new RespException(CROSS_SLOT);
                }
            }
            routed.add(routed(request, byClient, fromReplicas));
        }
        return routed;
    }

    /** Returns the only request of a command with its marks. */
    static Request routed(Request request, boolean byClient, boolean fromReplicas) {
        boolean fromAny = fromReplicas && !request.verb().writes() && request.verb() != Verb.WATCH;
        if (!byClient && !fromAny || !request.verb().isData()) {
            return request;
        }
        if (!fromAny && request.optionCount() == 0) {
            return request.withOptionsOf(BY_CLIENT);
        }
        Request.Builder marked = request.toBuilder();
        if (byClient) {
            marked.option(Option.FORWARDED);
        }
        if (fromAny) {
            marked.option(Option.LEVEL, "one");
        }
        return marked.build();
    }
}
