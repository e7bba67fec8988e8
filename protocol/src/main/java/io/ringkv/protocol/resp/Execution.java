package io.ringkv.protocol.resp;

import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Status;
import io.ringkv.protocol.Verb;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;

/**
 * What EXEC asks, and its answer. The commands about keys become one batch. Others, such as DBSIZE, are asked once that
 * is applied, so that they show what it wrote. Scripts are loaded before it, so that it can run them.
 */
final class Execution implements Answer {
    /** A command, as the requests that it becomes and the answer to their replies. */
    record Part(List<Request> requests, Answer answer) {}

    private static final long REPLY_BYTES_MAX = 16 << 20;

    private static final Reply TOO_LONG = Reply.error(
            ErrorCode.TOO_LARGE,
            "the answers are longer than " + (REPLY_BYTES_MAX >> 20)
                    + " MiB together; ask for less in one transaction");

    private final List<Part> parts;
    private final List<Request> watches;
    private final List<Request> all = new ArrayList<>();
    private final @Nullable Reply[] replies;
    /** The numbers of the requests that have no reply yet, in the order of their replies. */
    private final List<Integer> before = new ArrayList<>();

    private final List<Integer> inBatch = new ArrayList<>();
    private final List<Integer> behind = new ArrayList<>();
    private final Consumer<List<Request>> next;
    private boolean batchOpen;
    private long bytes;

    /**
     * @param watches the requests that compare the watched keys
     * @param next sends the requests that follow the batch
     */
    Execution(List<Part> parts, List<Request> watches, Consumer<List<Request>> next) {
        this.parts = parts;
        this.watches = watches;
        this.next = next;
        parts.forEach(part -> all.addAll(part.requests()));
        this.replies = new @Nullable Reply[all.size()];
        for (int i = 0; i < all.size(); i++) {
            Request request = all.get(i);
            boolean loads = request.verb() == Verb.SCRIPT && request.argument(0).equals("LOAD");
            (request.verb().isData() ? inBatch : loads ? before : behind).add(i);
        }
        this.batchOpen = !inBatch.isEmpty() || !watches.isEmpty();
    }

    /** Whether requests follow whose replies the next commands of the client must wait for. */
    boolean hasMore() {
        return batchOpen && !behind.isEmpty();
    }

    /** Returns what is sent first; nothing if no command needs a request. */
    List<Request> first(Call call) throws RespException {
        List<Request> first = of(before);
        if (!batchOpen) {
            first.addAll(of(behind));
            return first;
        }
        List<Request> batch = new ArrayList<>(watches);
        batch.addAll(of(inBatch));
        batch = ScriptCommands.besidesOthers(batch);
        Transaction.requireOneSlot(call, batch);
        if (behind.stream().anyMatch(i -> all.get(i).verb() == Verb.DELETE_ALL)) {
            throw new RespException(
                    "EXECABORT Transaction discarded: FLUSHDB and FLUSHALL cannot be"
                            + " carried out as one with commands about keys");
        }
        first.add(Request.builder(Verb.BATCH).option(Option.EACH).parts(batch).build());
        return first;
    }

    private List<Request> of(List<Integer> numbers) {
        List<Request> requests = new ArrayList<>();
        numbers.forEach(i -> requests.add(all.get(i)));
        return requests;
    }

    @Override
    public boolean write(Reply reply, RespWriter to) {
        if (!before.isEmpty()) {
            keep(before.remove(0), reply);
        } else if (batchOpen) {
            batchOpen = false;
            if (reply.isError()) {
                to.error(Answers.error(reply));
                return true;
            }
            if (reply.status() == Status.CONFLICT) {
                to.noArray();
                return true;
            }
            List<Item> items = reply.items();
            for (int i = 0; i < inBatch.size(); i++) {
                replies[inBatch.get(i)] =
                        new Reply(null, List.of(), items.get(watches.size() + i).line());
            }
            next.accept(of(behind));
        } else if (!behind.isEmpty()) {
            keep(behind.remove(0), reply);
        }
        if (!before.isEmpty() || batchOpen || !behind.isEmpty()) {
            return false;
        }
        write(Arrays.asList(replies).iterator(), to);
        return true;
    }

    private void keep(int number, Reply reply) {
        byte[] block = reply.block();
        bytes += block == null ? 0 : block.length;
        replies[number] = bytes > REPLY_BYTES_MAX ? TOO_LONG : reply;
    }

    private void write(Iterator<@Nullable Reply> all, RespWriter to) {
        to.array(parts.size());
        int start = to.position();
        for (Part part : parts) {
            // Some commands, such as COMMAND, have a long answer that no reply has counted.
            boolean written = to.position() - start > REPLY_BYTES_MAX
                    && part.requests().stream().noneMatch(Request::changes);
            if (written) {
                to.error(Answers.error(TOO_LONG));
            } else if (part.requests().isEmpty()) {
                written = part.answer().write(Reply.ok(), to);
            }
            for (int i = 0; i < part.requests().size(); i++) {
                Reply reply = all.next();
                written = written || part.answer().write(reply, to);
            }
        }
    }
}
