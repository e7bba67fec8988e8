package io.ringkv.protocol.resp;

import io.netty.buffer.ByteBuf;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Inbound;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Refusal;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.access.Login;
import io.ringkv.protocol.codec.ClientCodec;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongPredicate;

/**
 * RESP, the protocol of Redis clients. Each command becomes requests of this protocol, none, one or several, and their
 * replies become its one answer. A command that needs no request is answered in its place among the others.
 */
public final class RespCodec implements ClientCodec {
    private static final String POST = "post";
    private static final String HOST = "host:";

    /** The limits of a pipeline bound what smaller commands hold. */
    private static final int LARGE_BYTES = 16 << 10;

    /** A key becomes a request and a reply. */
    private static final int REQUEST_BYTES = 192;

    /** Reading pauses while the unanswered commands hold more. */
    private static final int UNANSWERED_BYTES_MAX = 2 << 20;

    private static final String TOO_MANY_KEYS = "ERR a command has up to " + RespCommand.KEYS_MAX
            + " keys; nothing was applied. Split it";

    static final String NO_MEMORY =
            "TRYAGAIN large commands take too much of this server's memory; nothing was applied."
                    + " Try again, with fewer keys at a time";

    private static final Reply PLACE = Reply.ok();

    private final Limits limits;
    private final CommandReader reader;
    private final RespClient client;
    private final Login login;
    private final boolean ofClusterNode;
    private final Deque<Inbound> found = new ArrayDeque<>();
    private final PendingAnswers due;
    private final Transaction transaction = new Transaction();
    /** The parts of a transaction, while its commands become requests; null otherwise. */
    private @Nullable List<Execution.Part> gathered;

    private final LongPredicate mayHold;
    private boolean closed;

    /**
     * @param login who uses the connection; the commands of a script are judged before they get here
     * @param mayHold whether the connection may hold so many bytes from now on
     * @param ofClusterNode whether the node behaves as one node of a Redis Cluster here
     */
    public RespCodec(
            RespClient client,
            Login login,
            Limits limits,
            LongPredicate mayHold,
            boolean ofClusterNode) {
        this.limits = limits;
        this.ofClusterNode = ofClusterNode;
        this.client = client;
        this.login = login;
        this.mayHold = mayHold;
        this.due = new PendingAnswers(client);
        reader = new CommandReader(
                limits, bytes -> mayHold.test(bytes + transaction.heldBytes() + due.heldBytes()));
    }

    /** Whether the first byte of a connection begins a command of RESP. */
    public static boolean isFirst(byte first) {
        return first == '*';
    }

    RespClient client() {
        return client;
    }

    Login login() {
        return login;
    }

    Transaction transaction() {
        return transaction;
    }

    boolean gathers() {
        return gathered != null;
    }

    List<Execution.Part> partsOf(List<Call> calls) {
        List<Execution.Part> parts = new ArrayList<>();
        gathered = parts;
        for (Call call : calls) {
            run(call);
        }
        gathered = null;
        return parts;
    }

    @Override
    public boolean waits() {
        return found.isEmpty()
                && (transaction.waits()
                        || login.waitsForUsers()
                        || due.heldBytes() > UNANSWERED_BYTES_MAX);
    }

    @Override
    public boolean isBetweenCommands() {
        return found.isEmpty();
    }

    /** Whether the client finds the node of each key itself, as in a Redis Cluster. */
    boolean ofClusterNode() {
        return ofClusterNode;
    }

    @Override
    public @Nullable Inbound next(ByteBuf in) {
        while (found.isEmpty()) {
            if (closed) {
                in.skipBytes(in.readableBytes());
                return null;
            }
            if (login.waitsForUsers()) {
                return null;
            }
            try {
                List<byte[]> command = reader.next(in);
                if (command == null) {
                    return null;
                }
                run(command);
            } catch (RespProtocolException e) {
                close();
                answer(to -> to.error("ERR Protocol error: " + e.getMessage()), true);
            }
        }
        return found.remove();
    }

    private void run(List<byte[]> arguments) {
        Call call = new Call(arguments, this);
        if (isHttp(call)) {
            // A web page may make a browser send this, so the connection ends without an answer.
            close();
            found.add(Refusal.raw(new byte[0], true));
            return;
        }
        long bytes = memoryOf(call);
        if (bytes < LARGE_BYTES) {
            run(call);
        } else {
            runLarge(call, bytes);
        }
    }

    private long memoryOf(Call call) {
        long own = call.size() + (long) REQUEST_BYTES * call.count();
        return transaction.isOpen() && call.count() == 1 && call.word(0).equals("exec")
                ? own + (long) REQUEST_BYTES * transaction.arguments()
                : own;
    }

    /** Asks for the memory before the command takes it, and holds it until the command is answered. */
    private void runLarge(Call call, long bytes) {
        boolean isFew = bytes - call.size() < LARGE_BYTES;
        boolean isTooMany = RespCommand.hasTooManyKeys(call);
        if (isTooMany || !isFew && !mayHold.test(heldBytes() + bytes)) {
            transaction.abort(call);
            answer(to -> to.error(isTooMany ? TOO_MANY_KEYS : NO_MEMORY), false);
            return;
        }
        long queued = transaction.heldBytes();
        run(call);
        // The pipeline and the node count a single request themselves.
        boolean isOneRequest = isFew && found.size() == 1 && found.peek() instanceof Request;
        long held = isOneRequest ? 0 : bytes + queued - transaction.heldBytes();
        if (held > 0) {
            due.newestHolds(held);
        }
    }

    /** Whether the command that is being answered may keep so many more bytes of replies. */
    boolean mayKeep(long bytes) {
        if (due.heldBytes() + bytes >= LARGE_BYTES && !mayHold.test(heldBytes() + bytes)) {
            return false;
        }
        due.oldestHolds(bytes);
        return true;
    }

    private void run(Call call) {
        try {
            if (reader.wasTooLarge()) {
                transaction.spoil();
                throw new RespException(
                        "ERR string exceeds maximum allowed size (proto-max-bulk-len)");
            }
            RespCommand.run(call);
        } catch (RespException e) {
            answer(to -> to.error(e.words()), false);
        }
    }

    private static boolean isHttp(Call call) {
        int length = call.bytes(0).length;
        // Most commands need no text of their name.
        return length == POST.length() && call.word(0).equals(POST)
                || length == HOST.length() && call.word(0).equals(HOST);
    }

    void ask(Request request, Answer answer) throws RespException {
        if (gathered != null) {
            ask(List.of(request), answer);
            return;
        }
        requireKeys(request);
        due.add(answer);
        send(KeyRouting.routed(request, ofClusterNode, client.readOnly()));
    }

    void ask(List<Request> requests, Answer answer) throws RespException {
        for (Request request : requests) {
            requireKeys(request);
        }
        if (gathered != null) {
            gathered.add(new Execution.Part(requests, answer));
            return;
        }
        List<Request> routed = KeyRouting.routed(requests, ofClusterNode, client.readOnly());
        due.add(answer);
        routed.forEach(this::send);
    }

    private void send(Request request) {
        found.add(login.withRights(request).in(client.database()));
    }

    /** Sends more requests for the answer that is due. No later command may have been read. */
    void askMore(List<Request> requests) {
        requests.forEach(request -> found.add(request.in(client.database())));
    }

    private void requireKeys(Request request) throws RespException {
        for (int i = 0; i < request.parts().size(); i++) {
            requireKeys(request.parts().get(i));
        }
        int keys = request.hasKey() ? request.argumentCount() : 0;
        for (int i = 0; i < keys; i++) {
            int length = request.argumentBytes(i);
            if (length < 1 || length > limits.keyBytesMax()) {
                throw new RespException(
                        "ERR a key has 1 to " + limits.keyBytesMax() + " bytes, not " + length);
            }
        }
    }

    void answer(Consumer<RespWriter> writing, boolean closes) {
        answer(Answers.immediate(writing), closes);
    }

    void answer(Answer answer, boolean closes) {
        if (gathered != null) {
            gathered.add(new Execution.Part(List.of(), answer));
            return;
        }
        due.add(answer);
        found.add(Refusal.of(PLACE, closes));
    }

    @Override
    public void write(Reply reply, ByteBuf out) {
        client.answered(reply);
        if (due.write(reply, out)) {
            // Holding less is always allowed.
            boolean unused = mayHold.test(heldBytes());
        }
    }

    @Override
    public @Nullable Refusal ended(ByteBuf in) {
        // Redis does not answer a command that broke off, and its clients expect nothing.
        return null;
    }

    @Override
    public long heldBytes() {
        return reader.heldBytes() + transaction.heldBytes() + due.heldBytes();
    }

    @Override
    public Refusal closeForWantOfRoom() {
        close();
        due.add(
                Answers.immediate(
                        to -> to.error(
                                "ERR too many incomplete requests and open transactions on this server; nothing was applied")));
        return Refusal.of(Reply.error(ErrorCode.OVERLOADED, ""), true);
    }

    @Override
    public void close() {
        closed = true;
        reader.close();
        transaction.end();
    }
}
