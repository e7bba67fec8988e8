package io.ringkv.redis.session;

import io.ringkv.hashing.Slots;
import io.ringkv.model.message.KeyEvents;
import io.ringkv.protocol.AnyRequest;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Status;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.value.WholeNumber;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Flag;
import io.ringkv.redis.request.Action;
import io.ringkv.redis.request.BatchAction;
import io.ringkv.redis.request.CommandAction;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.request.Origin;
import io.ringkv.redis.request.Route;
import io.ringkv.redis.request.ScriptAction;
import io.ringkv.redis.request.VerbAction;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The requests of one {@code EXEC}, and its reply. The commands on keys become one atomic batch, which
 * {@code PUBLISH}, {@code KEYS} and their like join. Scripts, libraries and the setting for notifications are stored before the batch if it
 * may depend on them. Other commands are sent after it has been applied, so that they see its writes. If neither has the effect of
 * their order, the transaction is discarded.
 */
final class Exec implements ReplyHandler {
    /**
     * A queued command: its requests, and the handler for their replies.
     *
     * @param keyless the form in which a command without keys can join the batch
     */
    record Part(
            List<? extends AnyRequest> requests,
            ReplyHandler handler,
            int database,
            @Nullable DataRequest keyless) {
        Part(List<? extends AnyRequest> requests, ReplyHandler handler) {
            this(requests, handler, 0, null);
        }
    }

    /** One request of a part. */
    private static final class Step {
        final AnyRequest request;
        final int database;

        @Nullable
        Reply reply;

        /** Its position in the batch. */
        int index;

        /** The position of its command in the transaction. */
        int part;

        Step(AnyRequest request, int database) {
            this.request = request;
            this.database = database;
        }
    }

    /** A batch is routed by its first key, so one without keys begins with this. */
    static final DataRequest ANCHOR =
            new DataRequest(VerbAction.exists(new byte[0]), Route.DEFAULT, Origin.DEFAULT);

    private static final int HEADER_BYTES = 16;

    private final Session session;
    private final ClientState client;
    private final long replyBytesMax;
    private final List<Part> parts;
    private final List<Step> watches;

    /** Makes a batch of a transaction that names no keys, but must list or count them at one moment. */
    private final @Nullable Step anchor;

    /** The steps of each part. */
    private final List<List<Step>> steps = new ArrayList<>();

    /** The database that the client has selected if the transaction succeeds; -1 for no change. */
    private final int lastDatabase;

    // The steps before and after the batch are removed as their replies arrive.
    private final Deque<Step> beforeBatch = new ArrayDeque<>();
    private final List<Step> inBatch = new ArrayList<>();
    private final Deque<Step> afterBatch = new ArrayDeque<>();

    private boolean batchPending;

    private final boolean hasKeylessParts;
    private long replyBytes;

    /** @param watches the requests that check the watched keys */
    Exec(Session session, List<Args> commands, List<DataRequest> watches) {
        this.session = session;
        this.client = session.client();
        this.replyBytesMax = session.limits().commandBytesMax();
        this.watches =
                watches.stream().map(watch -> new Step(watch, watch.database())).toList();
        int firstDatabase = client.database();
        this.parts = commands.stream().map(session::prepareForExec).toList();
        this.lastDatabase = client.database() == firstDatabase ? -1 : client.database();
        client.database(firstDatabase);
        boolean hasKeys = !watches.isEmpty() || lastPartWith(Exec::isOnKeys) >= 0;
        this.anchor = hasKeys
                ? null
                : parts.stream()
                        .filter(part -> part.requests().stream()
                                .anyMatch(request ->
                                        request instanceof Request scan && scan.has(Option.ATOMIC)))
                        .findFirst()
                        .map(listing -> new Step(ANCHOR, listing.database()))
                        .orElse(null);
        this.batchPending = hasKeys || anchor != null;
        this.hasKeylessParts =
                batchPending && parts.stream().anyMatch(part -> part.keyless() != null);
        parts.forEach(part -> steps.add(stepsOf(part)));
        plan();
    }

    private List<Step> stepsOf(Part part) {
        DataRequest keyless = hasKeylessParts ? part.keyless() : null;
        List<Step> all = new ArrayList<>(1);
        List<? extends AnyRequest> requests = keyless == null ? part.requests() : List.of(keyless);
        requests.forEach(request -> all.add(new Step(request, part.database())));
        return all;
    }

    private static boolean isOnKeys(AnyRequest request) {
        return request instanceof DataRequest;
    }

    /** Decides when each request is sent. */
    private void plan() {
        List<Boolean> isScript = steps.stream()
                .map(ofPart -> !ofPart.isEmpty() && ofPart.get(0).request.verb() == Verb.EVAL)
                .toList();
        int firstScript = isScript.indexOf(true);
        int lastScript = isScript.lastIndexOf(true);

        inBatch.addAll(anchor == null ? watches : List.of(anchor));
        for (int i = 0; i < parts.size(); i++) {
            for (Step step : steps.get(i)) {
                step.part = i;
                if (step.request instanceof Request request) {
                    boolean isFirst = setsNotifications(request)
                            ? i < lastPartWith(Exec::writesKeys) && mayChangeSettingFirst()
                            : i < lastScript && goesFirst(request, i < firstScript);
                    (isFirst ? beforeBatch : afterBatch).add(step);
                } else {
                    inBatch.add(step);
                }
            }
        }
    }

    /** The batch may still be refused, so nothing that deletes or replaces a library goes first. */
    private boolean goesFirst(Request request, boolean precedesAllScripts) {
        boolean addsLibrary = request.verb() == Verb.LIBRARIES
                && request.argument(0).equals("LOAD")
                && !request.argument(1).equals("REPLACE")
                && !isDeferred(Verb.LIBRARIES);
        return (request.verb() == Verb.SCRIPT || addsLibrary)
                        && precedesAllScripts
                        && watches.isEmpty()
                || request.verb() == Verb.SCRIPT && request.argument(0).equals("LOAD");
    }

    private boolean mayChangeSettingFirst() {
        return watches.isEmpty()
                && inBatch.stream().noneMatch(step -> step.request.writes())
                && !isDeferred(Verb.SET_CONFIG)
                && !isDeferred(Verb.INFO);
    }

    private boolean isDeferred(Verb verb) {
        return afterBatch.stream().anyMatch(step -> step.request.verb() == verb);
    }

    private static boolean setsNotifications(Request request) {
        return request.verb() == Verb.SET_CONFIG
                && IntStream.range(0, request.argumentCount())
                        .anyMatch(i -> i % 2 == 0 && request.argument(i).equals(KeyEvents.NAME));
    }

    /** Returns the position of the last part with a request of this kind; -1 if there is none. */
    private int lastPartWith(Predicate<AnyRequest> kind) {
        int last = parts.size() - 1;
        while (last >= 0 && parts.get(last).requests().stream().noneMatch(kind)) {
            last--;
        }
        return last;
    }

    private static boolean writesKeys(AnyRequest request) {
        return isOnKeys(request) && request.writes();
    }

    private static boolean callsFunction(AnyRequest request) {
        return request instanceof DataRequest onKeys
                && onKeys.action() instanceof ScriptAction script
                && script.call().function() != null;
    }

    private void requireOrder() throws RespException {
        if (afterBatch.isEmpty()) {
            return;
        }
        int lastCall = lastPartWith(Exec::callsFunction);
        int lastWrite = lastPartWith(Exec::writesKeys);
        for (Step step : afterBatch) {
            Request request = (Request) step.request;
            if (step.part < lastCall && request.verb() == Verb.LIBRARIES && request.changes()) {
                throw new RespException(
                        "EXECABORT Transaction discarded: its FCALL would not see its change of a library."
                                + " Change the library before MULTI");
            }
            if (step.part < lastWrite && setsNotifications(request)) {
                throw new RespException(
                        "EXECABORT Transaction discarded: its writes would not see its change of "
                                + KeyEvents.NAME + ". Change the setting before MULTI");
            }
        }
    }

    /** Whether later commands could overtake a part without keys. */
    boolean mustRunAlone() {
        return batchPending && !afterBatch.isEmpty() || hasKeylessParts;
    }

    /** Returns the requests to send now; none if no command needs one. */
    List<AnyRequest> firstRequests() throws RespException {
        requireOrder();
        List<AnyRequest> first = requestsOf(beforeBatch);
        if (!batchPending) {
            applySelect();
            first.addAll(requestsOf(afterBatch));
            return first;
        }
        int database = inBatch.get(0).database;
        List<Action> batch = batchFrom(database);
        byte[] key = batch.stream()
                .filter(part -> part.keyCount() > 0 && !isKeylessScript(part))
                .findFirst()
                .or(() -> batch.stream().filter(Exec::isKeylessScript).findFirst())
                .orElseThrow()
                .key();
        // A script without keys moves into the slot of the rest of its transaction.
        batch.replaceAll(part -> isKeylessScript(part) ? ((ScriptAction) part).withKey(key) : part);
        int slot = Slots.of(database, key);
        boolean crossesSlots = batch.size() > inBatch.size()
                || inBatch.stream().anyMatch(step -> ((DataRequest) step.request).isCrossSlot())
                || batch.stream()
                        .anyMatch(part -> !part.isIn(slot) || database == 0 && usesAllSlots(part));
        if (isDeferred(Verb.DELETE_ALL)) {
            throw new RespException(
                    "EXECABORT Transaction discarded: FLUSHDB and FLUSHALL beside commands on keys need"
                            + " the main port");
        }
        first.add(KeyRouting.requestOf(
                new BatchAction(batch, BatchAction.Mode.EACH),
                database,
                KeyRouting.scope(crossesSlots, client),
                client));
        return first;
    }

    /** Returns the parts of the batch, with a SELECT wherever the database changes. */
    private List<Action> batchFrom(int firstDatabase) throws RespException {
        List<Action> batch = new ArrayList<>(inBatch.size());
        int database = firstDatabase;
        for (Step step : inBatch) {
            if (step.database != database) {
                database = step.database;
                Args select = session.table()
                        .parse(List.of(
                                "select".getBytes(StandardCharsets.US_ASCII),
                                WholeNumber.text(database)));
                batch.add(new CommandAction(select, false));
            }
            step.index = batch.size();
            batch.add(((DataRequest) step.request).action());
        }
        return batch;
    }

    private static boolean usesAllSlots(Action part) {
        return part instanceof CommandAction command
                && command.keyCount() == 0
                && !command.args().command().has(Flag.PUBSUB);
    }

    /** The session adds the client's own database. */
    private Request in(int database, Request request) {
        return database == client.database()
                        || !request.verb().supports(Option.DB)
                        || request.has(Option.DB)
                ? request
                : request.toBuilder().option(Option.DB, database).build();
    }

    private static boolean isKeylessScript(Action part) {
        return part instanceof ScriptAction script && script.call().keys().isEmpty();
    }

    private List<AnyRequest> requestsOf(Collection<Step> some) {
        return some.stream()
                .map(step -> in(step.database, (Request) step.request))
                .collect(Collectors.toCollection(ArrayList::new));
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
            inBatch.forEach(step -> step.reply =
                    new Reply(null, List.of(), reply.items().get(step.index).line()));
            applySelect();
            requestsOf(afterBatch).forEach(session::enqueue);
        } else if (!afterBatch.isEmpty()) {
            storeReply(afterBatch.remove(), reply);
        }
        if (!beforeBatch.isEmpty() || batchPending || !afterBatch.isEmpty()) {
            return false;
        }
        writeReplies(out);
        return true;
    }

    private void applySelect() {
        if (lastDatabase >= 0) {
            client.database(lastDatabase);
        }
    }

    private void storeReply(Step step, Reply reply) {
        replyBytes += reply.blockBytes();
        step.reply = replyBytes > replyBytesMax ? tooLong() : reply;
    }

    private Reply tooLong() {
        return Reply.error(
                ErrorCode.TOO_LARGE,
                "the replies are longer than " + (replyBytesMax >> 20) + " MiB in total. "
                        + Limits.READ_FEWER);
    }

    private void writeReplies(RespWriter out) {
        out.reserve(inBatch.stream()
                        .mapToLong(step -> Objects.requireNonNull(step.reply).blockBytes())
                        .sum()
                + HEADER_BYTES);
        out.array(parts.size());
        int start = out.position();
        for (int i = 0; i < parts.size(); i++) {
            Part part = parts.get(i);
            // Some commands, such as COMMAND, have a long reply without any request. The replies of
            // the batch are in memory already.
            boolean written = out.position() - start > replyBytesMax
                    && part.requests().stream()
                            .noneMatch(request -> request.changes() || isOnKeys(request));
            if (written) {
                out.error(ReplyHandlers.error(tooLong()));
            } else if (part.requests().isEmpty()) {
                written = part.handler().accept(Reply.ok(), out);
            }
            ReplyHandler handler =
                    hasKeylessParts && part.keyless() != null ? ReplyHandlers.RAW : part.handler();
            for (Step step : steps.get(i)) {
                Reply reply = Objects.requireNonNull(step.reply);
                written = written || handler.accept(reply, out);
            }
        }
    }
}
