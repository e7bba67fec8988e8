package io.ringkv.node.core.service.search;

import io.ringkv.node.core.execution.serving.RequestPath;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.request.Action;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.request.Origin;
import io.ringkv.redis.request.Route;
import io.ringkv.redis.request.VerbAction;
import io.ringkv.redis.request.VerbOptions;
import io.ringkv.redis.session.ReplyHandlers;
import io.ringkv.redis.wire.RespException;
import io.ringkv.search.command.SearchCommand;
import io.ringkv.search.ranking.Hit;
import io.ringkv.search.ranking.Ranking;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.List;

/** Deletes the keys of an index for {@code FT.DROPINDEX DD}, in one pass in the order of the keys. */
final class KeyDeletion {
    private static final int KEYS_PER_PAGE = 20_000;
    private static final int DELETES_IN_FLIGHT_MAX = 500;
    private static final List<byte[]> ALL_KEYS =
            List.of(new byte[] {'*'}, "NOCONTENT".getBytes(StandardCharsets.US_ASCII));

    private final ClientCommand command;
    private final RequestPath requests;
    private final Ranking ranking;
    private @Nullable MergedHits page;
    private @Nullable Hit last;
    private int inFlight;

    KeyDeletion(ClientCommand command, RequestPath requests) throws RespException {
        this.command = command;
        this.requests = requests;
        this.ranking =
                new SearchCommand(command.index().schema(), ALL_KEYS).plan().ranking();
    }

    void findKeys(long now) {
        command.setTimeout(now, 0);
        command.gather(
                now,
                new PartRequest(
                        PartRequest.Kind.HITS, false, ALL_KEYS, KEYS_PER_PAGE, false, null, last),
                (parts, at) -> {
                    MergedHits keys = new MergedHits(parts, ranking, KEYS_PER_PAGE);
                    if (keys.hasNext()) {
                        page = keys;
                    } else {
                        command.end(Reply.ok());
                    }
                });
    }

    boolean hasEnded() {
        return command.hasEnded();
    }

    boolean hasPendingWork() {
        return page != null && inFlight == 0;
    }

    void step(long now) {
        MergedHits keys = page;
        if (keys == null || inFlight > 0) {
            return;
        }
        if (!keys.hasNext()) {
            page = null;
            findKeys(now);
            return;
        }
        command.setTimeout(now, 0);
        for (int i = 0; i < DELETES_IN_FLIGHT_MAX && keys.hasNext(); i++) {
            Hit hit = keys.next();
            last = hit;
            inFlight++;
            Action delete = new VerbAction(
                    Verb.DELETE, hit.id().key(), VerbAction.NO_OPERAND, VerbOptions.NONE);
            requests.data.enqueue(
                    now, new DataRequest(delete, Route.DEFAULT, Origin.MAINTENANCE), this::deleted);
        }
        requests.slots.retryWaiting(now);
    }

    private void deleted(Reply reply) {
        inFlight--;
        if (reply.isError()) {
            command.end(reply);
        }
    }

    /** Returns the error of a command that may have deleted keys. */
    static Reply partlyApplied(Reply error) {
        return SearchContext.error(
                "UNKNOWN some keys of the index may have been deleted; repeat the command. The cause: "
                        + ReplyHandlers.error(error));
    }
}
