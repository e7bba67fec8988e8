package io.ringkv.protocol.resp;

import io.ringkv.hashing.Slots;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The requests of one command about several keys. Those of one slot are carried out as one, and their replies are put
 * back into the order of the command.
 */
final class Together {
    private static final int REQUESTS_MAX = 4096;
    private static final Reply[] NONE = {};

    private final List<List<Integer>> places = new ArrayList<>();
    private final List<Request> asked = new ArrayList<>();
    private final Call call;
    private final Answer answer;
    private @Nullable String error;
    private Reply[] replies;
    private int answered;
    private long bytes;

    private Together(Call call, List<Request> requests, Answer answer) throws RespException {
        int database = call.client().database();
        this.call = call;
        this.answer = answer;
        this.replies = new Reply[requests.size()];
        Map<Integer, List<Integer>> ofSlots = new LinkedHashMap<>();
        for (int i = 0; i < requests.size(); i++) {
            int slot = Slots.of(database, requests.get(i).key());
            ofSlots.computeIfAbsent(slot, any -> new ArrayList<>()).add(i);
        }
        for (List<Integer> ofOne : ofSlots.values()) {
            if (ofOne.size() > REQUESTS_MAX) {
                throw new RespException("ERR one command is about up to " + REQUESTS_MAX
                        + " keys of a slot; nothing was done. Split it");
            }
            places.add(ofOne);
            asked.add(
                    ofOne.size() == 1
                            ? requests.get(ofOne.get(0))
                            : Request.builder(Verb.BATCH)
                                    .parts(ofOne.stream().map(requests::get).toList())
                                    .build());
        }
    }

    /** @param answer takes a reply to each request, in their order */
    static void ask(Call call, List<Request> requests, Answer answer) throws RespException {
        if (requests.size() == 1 || call.gathers()) {
            call.ask(requests, answer);
            return;
        }
        Together together = new Together(call, requests, answer);
        call.ask(together.asked, together::write);
    }

    private boolean write(Reply reply, RespWriter to) {
        List<Integer> of = places.get(answered++);
        long more = reply.blockBytes();
        bytes += more;
        if (bytes > GatheredReplies.BYTES_MAX) {
            error = GatheredReplies.TOO_LARGE;
        } else if (error == null && more > 0 && !call.mayKeep(more)) {
            error = RespCodec.NO_MEMORY;
        }
        if (error != null) {
            return refuse(error, to);
        }
        List<Item> items = reply.items();
        for (int i = 0; i < of.size(); i++) {
            boolean whole = of.size() == 1 || items.size() != of.size();
            replies[of.get(i)] =
                    whole ? reply : new Reply(null, List.of(), items.get(i).line());
        }
        boolean written = false;
        for (int i = 0; i < replies.length && answered == places.size() && !written; i++) {
            written = answer.write(replies[i], to);
        }
        return written;
    }

    /** Keeps no value while the other replies arrive. Only reads have values. */
    private boolean refuse(String why, RespWriter to) {
        replies = NONE;
        if (answered < places.size()) {
            return false;
        }
        to.error(why);
        return true;
    }
}
