package io.ringkv.redis.session;

import io.ringkv.hashing.Slots;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Status;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.command.ScriptCall;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The requests of one {@code EXEC}, and its reply. The commands on keys become one atomic batch. {@code SCRIPT LOAD} is sent
 * before the batch, so that the batch can run the script. Other commands, such as {@code PUBLISH}, are sent after the batch
 * has been applied, so that they see its writes.
 */
final class Exec implements ReplyHandler {
    /** A queued command: its requests, and the handler for their replies. */
    record Part(List<Request> requests, ReplyHandler handler) {}

    private final List<Part> parts;
    private final long replyBytesMax;
    private final List<Request> watches;
    private final Consumer<Request> sender;
    private final List<Request> requests = new ArrayList<>();
    private final @Nullable Reply[] replies;

    // Indexes into requests. Those before and after the batch are removed as their replies arrive.
    private final Deque<Integer> beforeBatch = new ArrayDeque<>();
    private final List<Integer> inBatch = new ArrayList<>();
    private final Deque<Integer> afterBatch = new ArrayDeque<>();

    private boolean batchPending;
    private boolean mayCrossSlots;
    private long replyBytes;

    /**
     * @param watches the requests that check the watched keys
     * @param sender sends the requests that follow the batch
     */
    Exec(List<Part> parts, List<Request> watches, long replyBytesMax, Consumer<Request> sender) {
        this.replyBytesMax = replyBytesMax;
        this.parts = parts;
        this.watches = watches;
        this.sender = sender;
        parts.forEach(part -> requests.addAll(part.requests()));
        this.replies = new @Nullable Reply[requests.size()];
        for (int i = 0; i < requests.size(); i++) {
            Request request = requests.get(i);
            boolean loadsScript =
                    request.verb() == Verb.SCRIPT && request.argument(0).equals("LOAD");
            (request.verb().isData() && request.hasKey()
                            ? inBatch
                            : loadsScript ? beforeBatch : afterBatch)
                    .add(i);
        }
        this.batchPending = !inBatch.isEmpty() || !watches.isEmpty();
    }

    /** Whether later commands could overtake a part: a request after the batch, or a script's undeclared key. */
    boolean mustRunAlone() {
        return batchPending && !afterBatch.isEmpty() || mayCrossSlots;
    }

    /** Returns the requests to send now; none if no command needs one. */
    List<Request> firstRequests(ClientState client) throws RespException {
        List<Request> first = select(beforeBatch);
        if (!batchPending) {
            first.addAll(select(afterBatch));
            return first;
        }
        List<Request> batch = new ArrayList<>(watches);
        batch.addAll(select(inBatch));
        byte[] key = batch.stream()
                .filter(request -> !isKeylessScript(request))
                .findFirst()
                .orElse(batch.get(0))
                .key();
        batch.replaceAll(request -> isKeylessScript(request) ? routedBy(key, request) : request);
        int slot = Slots.of(client.database(), key);
        boolean crossesSlots = batch.stream()
                .anyMatch(request -> request.has(Option.CROSS_SLOT) || !request.isIn(slot));
        if (select(afterBatch).stream().anyMatch(request -> request.verb() == Verb.DELETE_ALL)) {
            throw new RespException(
                    "EXECABORT Transaction discarded: FLUSHDB and FLUSHALL cannot be"
                            + " executed atomically with commands on keys");
        }
        Request atomic =
                Request.builder(Verb.BATCH).option(Option.EACH).parts(batch).build();
        first.add(crossesSlots ? KeyRouting.acrossSlots(atomic, client) : atomic);
        mayCrossSlots = !crossesSlots
                && ScriptRoutes.appliesTo(client)
                && batch.stream().anyMatch(request -> request.verb() == Verb.EVAL);
        return first;
    }

    private static boolean isKeylessScript(Request request) {
        return request.verb() == Verb.EVAL
                && ScriptCall.of(request).keys().isEmpty();
    }

    /** Moves a script without keys into the slot of the rest of its transaction. */
    private static Request routedBy(byte[] key, Request script) {
        return Request.builder(Verb.EVAL).argument(key).parsedValue(ScriptCall.of(script)).build().withOptionsOf(script);
    }

    private List<Request> select(Collection<Integer> indexes) {
        return indexes.stream().map(requests::get).collect(Collectors.toCollection(ArrayList::new));
    }

    @Override
    public boolean accept(Reply reply, RespWriter out) {
        if (!beforeBatch.isEmpty()) {
            storeReply(beforeBatch.remove(), reply);
        } else if (batchPending) {
            batchPending = false;
            if (reply.isError()) {
                out.error(ReplyHandlers.error(reply));
                return true;
            }
            if (reply.status() == Status.CONFLICT) {
                out.nilArray();
                return true;
            }
            for (int i = 0; i < inBatch.size(); i++) {
                replies[inBatch.get(i)] = new Reply(
                        null, List.of(), reply.items().get(watches.size() + i).line());
            }
            select(afterBatch).forEach(sender);
        } else if (!afterBatch.isEmpty()) {
            storeReply(afterBatch.remove(), reply);
        }
        if (!beforeBatch.isEmpty() || batchPending || !afterBatch.isEmpty()) {
            return false;
        }
        writeReplies(out);
        return true;
    }

    private void storeReply(int index, Reply reply) {
        replyBytes += reply.blockBytes();
        replies[index] = replyBytes > replyBytesMax ? tooLong() : reply;
    }

    private Reply tooLong() {
        return Reply.error(
                ErrorCode.TOO_LARGE,
                "the replies are longer than " + (replyBytesMax >> 20)
                        + " MiB in total; ask for less in one transaction");
    }

    private void writeReplies(RespWriter out) {
        out.array(parts.size());
        int start = out.position();
        int next = 0;
        for (Part part : parts) {
            // Some commands, such as COMMAND, have a long reply without any request.
            boolean written = out.position() - start > replyBytesMax
                    && part.requests().stream().noneMatch(Request::changes);
            if (written) {
                out.error(ReplyHandlers.error(tooLong()));
            } else if (part.requests().isEmpty()) {
                written = part.handler().accept(Reply.ok(), out);
            }
            for (int i = 0; i < part.requests().size(); i++) {
                Reply reply = Objects.requireNonNull(replies[next++]);
                written = written || part.handler().accept(reply, out);
            }
        }
    }
}
