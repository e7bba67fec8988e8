package io.ringkv.runtime;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.util.concurrent.Future;
import io.ringkv.model.access.AnonymousAccess;
import io.ringkv.model.access.Catalog;
import io.ringkv.model.access.Login;
import io.ringkv.model.access.User;
import io.ringkv.protocol.AnyRequest;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Inbound;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Refusal;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.actor.Actor;
import io.ringkv.protocol.codec.ReplyEncoder;
import io.ringkv.redis.TextCodec;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Flag;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Executes the lines of the text protocol that an HTTP client has sent, one per turn. The actor sees a connection
 * from another machine, which closes after the last line. Must be used only on the event loop thread.
 */
final class TypedRequests {
    private static final int CONNECTIONS_MAX = 16;
    private static final int TIMEOUT_SECONDS = 15;
    private static final int OUTPUT_BYTES_MAX = 2 << 20;

    private final Connections owner;
    private final Limits limits;
    private final Map<Long, Lines> byConnection = new HashMap<>();

    TypedRequests(Connections owner, Limits limits) {
        this.owner = owner;
        this.limits = limits;
    }

    /** @param done gets all replies, concatenated */
    void start(long connection, Request runAs, Consumer<Reply> done) {
        Catalog catalog = owner.catalog();
        // A server with older users may have accepted a password that is no longer valid.
        boolean isCurrent =
                catalog.isKnown() && runAs.longOption(Option.POS, -1) >= catalog.version();
        User user = isCurrent ? catalog.find(runAs.argument(0)) : null;
        if (user == null || !user.on()) {
            done.accept(
                    Reply.error(
                            ErrorCode.STARTING,
                            "a change of the users has not reached every server yet; nothing was applied. Try again"));
            return;
        }
        if (byConnection.size() == CONNECTIONS_MAX) {
            done.accept(Reply.error(
                            ErrorCode.OVERLOADED,
                            CONNECTIONS_MAX + " requests with commands are running; try again soon")
                    .with("retry-after", "1s"));
            return;
        }
        // Only this user was admitted. RESET or AUTH must not lead to one without a password.
        Login login = new Login(catalog, AnonymousAccess.NOBODY, false);
        login.logInAs(user);
        Lines lines = new Lines(
                connection, login, runAs.argument(1), Objects.requireNonNull(runAs.value()), done);
        byConnection.put(connection, lines);
        owner.later(lines::next);
    }

    /** The remaining lines of a deleted user are refused, because its login is no longer authenticated. */
    void updateCatalog(Catalog changed) {
        byConnection.values().forEach(lines -> lines.login.updateCatalog(changed));
    }

    void onReply(long connection, long sequence, Reply reply) {
        Lines lines = byConnection.get(connection);
        if (lines != null) {
            lines.requests.onReply(connection, sequence, reply);
        }
    }

    /** A blocking command could pop an element after its client has left. Without {@code HELLO}, the actor also refuses
     * the verbs of servers. */
    private static boolean needsOwnConnection(AnyRequest request) {
        return request.verb() == Verb.HELLO
                || request.verb() == Verb.FOLLOW
                || request.invocation() instanceof Args args
                        && (args.blocks() || args.command().has(Flag.STATEFUL));
    }

    private final class Lines {
        private final long connection;
        private final Login login;
        private final String address;
        private final ByteBuf in;
        private final ByteBuf out = Unpooled.buffer();
        private final Consumer<Reply> done;
        private final TextCodec codec;
        private final InProcessRequests requests;
        private final Future<?> timeout;

        Lines(long connection, Login login, String address, byte[] input, Consumer<Reply> done) {
            this.connection = connection;
            this.login = login;
            this.address = address;
            this.done = done;
            in = Unpooled.wrappedBuffer(input, new byte[] {'\n'});
            long heldBytesMax = 2L * input.length + OUTPUT_BYTES_MAX;
            codec = new TextCodec(
                    owner.newClient(connection, address + ":0", "", false),
                    login,
                    limits,
                    bytes -> bytes <= heldBytesMax,
                    System::currentTimeMillis);
            requests = new InProcessRequests(owner, limits, connection);
            timeout = owner.loop()
                    .schedule(() -> owner.later(this::timeOut), TIMEOUT_SECONDS, TimeUnit.SECONDS);
        }

        private boolean isOpen() {
            return byConnection.containsKey(connection);
        }

        void next(Actor actor) {
            if (!isOpen()) {
                return;
            }
            int before = in.readerIndex();
            Inbound found = codec.next(in);
            if (found == null && in.readerIndex() > before) {
                owner.later(this::next);
            } else if (found instanceof AnyRequest request) {
                CompletableFuture<Reply> reply = new CompletableFuture<>();
                var unused = reply.thenAccept(given -> owner.later(again ->
                        write(again, given.withTag(request.tag()), request.verb() == Verb.QUIT)));
                execute(actor, request, reply);
            } else {
                Refusal refusal = found == null ? codec.onEndOfInput(in) : (Refusal) found;
                if (refusal == null || refusal.reply() == null) {
                    close(actor);
                } else {
                    write(actor, refusal.reply(), found == null || refusal.closes());
                }
            }
        }

        private void execute(Actor actor, AnyRequest request, CompletableFuture<Reply> reply) {
            if (needsOwnConnection(request)) {
                reply.complete(
                        Reply.error(
                                ErrorCode.UNSUPPORTED,
                                "this command needs a connection that stays open; nothing was applied. Use netcat or kv"));
            } else if (request instanceof Request secret && secret.verb().secret()) {
                owner.passwordRequests().handle(login, secret, address, next -> {
                    if (next instanceof Request hashed && isOpen()) {
                        owner.later(again -> requests.submit(again, hashed, reply));
                    } else if (next instanceof Refusal refusal && refusal.reply() != null) {
                        reply.complete(refusal.reply());
                    }
                });
            } else {
                requests.submit(actor, request, reply);
            }
        }

        private void write(Actor actor, Reply reply, boolean isLast) {
            if (!isOpen()) {
                return;
            }
            int before = out.writerIndex();
            codec.write(reply, out);
            if (out.writerIndex() > OUTPUT_BYTES_MAX) {
                out.writerIndex(before);
                fail(
                        actor,
                        ErrorCode.TOO_LARGE,
                        "this command was executed, but the replies exceed "
                                + (OUTPUT_BYTES_MAX >> 20) + " MiB");
            } else if (isLast) {
                close(actor);
            } else {
                owner.later(this::next);
            }
        }

        private void timeOut(Actor actor) {
            if (isOpen()) {
                fail(
                        actor,
                        ErrorCode.TIMEOUT,
                        "this command may have been executed, but " + TIMEOUT_SECONDS
                                + " s have passed");
            }
        }

        private void fail(Actor actor, ErrorCode code, String text) {
            ReplyEncoder.encode(Reply.error(code, text + "; no later one was executed"), out);
            close(actor);
        }

        private void close(Actor actor) {
            byConnection.remove(connection);
            timeout.cancel(false);
            codec.close();
            requests.close(actor);
            done.accept(Reply.ok().withBlock(ByteBufUtil.getBytes(out)));
        }
    }
}
