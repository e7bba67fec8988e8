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
 * The requests of one {@code EXEC}, and its reply. The commands on keys become one atomic batch, which
 * {@code PUBLISH}, {@code KEYS} and their like join. {@code SCRIPT} and {@code FUNCTION} are sent before the batch if its scripts
 * may depend on them. Other commands are sent after it has been applied, so that they see its writes.
 */
final class Exec implements ReplyHandler {
    /**
     * A queued command: its requests, and the handler for their replies.
     *
     * @param keyless the form in which a command without keys can join the batch
     */
    record Part(
            List<Request> requests,
            ReplyHandler handler,
            @Nullable Request keyless) {
        Part(List<Request> requests, ReplyHandler handler) {
            this(requests, handler, null);
        }
    }

    private final List<Part> parts;
    private final ClientState client;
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
    private boolean hasKeylessParts;
    private long replyBytes;

    /**
     * @param watches the requests that check the watched keys
     * @param sender sends the requests that follow the batch
     */
    Exec(
            List<Part> parts,
            List<Request> watches,
            ClientState client,
            long replyBytesMax,
            Consumer<Request> sender) {
        this.replyBytesMax = replyBytesMax;
        this.parts = parts;
        this.watches = watches;
        this.client = client;
        this.sender = sender;
        parts.forEach(part -> requests.addAll(part.requests()));
        this.replies = new @Nullable Reply[requests.size()];
        this.batchPending = !watches.isEmpty() || requests.stream().anyMatch(Exec::isOnKeys);
        this.hasKeylessParts =
                batchPending && parts.stream().anyMatch(part -> part.keyless() != null);
        plan();
    }

    private static boolean isOnKeys(Request request) {
        return request.verb().isData() && request.hasKey();
    }

    /** Decides when each request without a reply is sent. */
    private void plan() {
        List<Verb> verbs = requests.stream().map(Request::verb).toList();
        int firstScript = verbs.indexOf(Verb.EVAL);
        int lastScript = verbs.lastIndexOf(Verb.EVAL);
        requests.clear();
        inBatch.clear();
        afterBatch.clear();
        for (Part part : parts) {
            Request keyless = hasKeylessParts ? part.keyless() : null;
            for (Request request : part.requests()) {
                int i = requests.size();
                requests.add(keyless == null ? request : keyless);
                if (keyless != null || isOnKeys(request)) {
                    inBatch.add(i);
                } else if (replies[i] == null) {
                    (i < lastScript && goesFirst(request, i < firstScript)
                                    ? beforeBatch
                                    : afterBatch)
                            .add(i);
                }
            }
        }
    }

    /** The batch may still be refused, so nothing that deletes or replaces a library goes first. */
    private boolean goesFirst(Request request, boolean precedesAllScripts) {
        boolean addsLibrary = request.verb() == Verb.LIBRARIES
                && request.argument(0).equals("LOAD")
                && !request.argument(1).equals("REPLACE");
        return (request.verb() == Verb.SCRIPT || addsLibrary)
                        && precedesAllScripts
                        && watches.isEmpty()
                || request.verb() == Verb.SCRIPT && request.argument(0).equals("LOAD");
    }

    /** Whether later commands could overtake a part: one without keys, or a script's undeclared key. */
    boolean mustRunAlone() {
        return batchPending && !afterBatch.isEmpty() || hasKeylessParts || mayCrossSlots;
    }

    /** Returns the requests to send now; none if no command needs one. */
    List<Request> firstRequests() throws RespException {
        List<Request> first = select(beforeBatch);
        if (!batchPending) {
            first.addAll(select(afterBatch));
            return first;
        }
        List<Request> batch = new ArrayList<>(watches);
        batch.addAll(select(inBatch));
        byte[] key = batch.stream()
                .filter(request -> request.hasKey() && !isKeylessScript(request))
                .findFirst()
                .or(() -> batch.stream().filter(Request::hasKey).findFirst())
                .orElseThrow()
                .key();
        batch.replaceAll(request -> isKeylessScript(request) ? routedBy(key, request) : request);
        int slot = Slots.of(client.database(), key);
        boolean crossesSlots = batch.stream()
                .anyMatch(request -> request.has(Option.CROSS_SLOT)
                        || !request.isIn(slot)
                        || readsAllSlots(request));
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

    private boolean readsAllSlots(Request request) {
        return client.database() == 0 && !request.hasKey() && !request.writes();
    }

    /** A node refuses keyless parts until the cluster has format 4. One without a view leaves that to the older primary. */
    private boolean refusesKeylessParts(Reply reply) {
        return hasKeylessParts
                && (reply.isError(ErrorCode.STARTING)
                        || reply.isError(ErrorCode.CROSS_SLOT)
                        || reply.isError(ErrorCode.COMMAND_FAILED));
    }

    /** Returns true if the reply has been written instead. */
    private boolean resendWithoutKeylessParts(RespWriter out) {
        hasKeylessParts = false;
        plan();
        try {
            firstRequests().forEach(sender);
            return false;
        } catch (RespException e) {
            out.error(e.error());
            return true;
        }
    }

    private static boolean isKeylessScript(Request request) {
        return request.verb() == Verb.EVAL && ScriptCall.of(request).keys().isEmpty();
    }

    /** Moves a script without keys into the slot of the rest of its transaction. */
    private static Request routedBy(byte[] key, Request script) {
        return Request.builder(Verb.EVAL)
                .argument(key)
                .parsedValue(ScriptCall.of(script))
                .build()
                .withOptionsOf(script);
    }

    private List<Request> select(Collection<Integer> indexes) {
        return indexes.stream().map(requests::get).collect(Collectors.toCollection(ArrayList::new));
    }

    @Override
    public boolean accept(Reply reply, RespWriter out) {
        if (!beforeBatch.isEmpty()) {
            storeReply(beforeBatch.remove(), reply);
        } else if (batchPending && refusesKeylessParts(reply)) {
            return resendWithoutKeylessParts(out);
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
            ReplyHandler handler =
                    hasKeylessParts && part.keyless() != null ? ReplyHandlers.RAW : part.handler();
            for (int i = 0; i < part.requests().size(); i++) {
                Reply reply = Objects.requireNonNull(replies[next++]);
                written = written || handler.accept(reply, out);
            }
        }
    }
}
