package io.ringkv.redis.session;

import io.ringkv.protocol.AnyRequest;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.record.Version;
import io.ringkv.redis.clients.Tracking;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.CommandGroup;
import io.ringkv.redis.command.Flag;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.request.Route;
import io.ringkv.redis.request.VerbAction;
import io.ringkv.redis.wire.RespException;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** The commands that a client has queued since {@code MULTI}, and the keys that it watches. */
public final class Transaction {
    /** The memory of an argument besides its bytes. */
    private static final int ARGUMENT_BYTES = 32;

    private static final int COMMAND_BYTES = 256;

    /** The memory of a watched key besides its name. */
    private static final long WATCH_BYTES = 256;

    private static final int FEW_KEYS = 100;

    private final List<Args> queued = new ArrayList<>();

    /** For each watched key, the request that checks that it has not changed. */
    private final List<DataRequest> watches = new ArrayList<>();

    /** The commands that {@code EXEC} is preparing. */
    private List<Args> executing = List.of();

    private int watchedDatabase;

    /** The database of the last queued SELECT, or -1. */
    private int selected = -1;

    private boolean open;
    private boolean failed;
    private boolean executesReads;
    private long queuedBytes;
    private long watchedBytes;

    static long memoryOf(Args args) {
        return COMMAND_BYTES + args.size() + (long) ARGUMENT_BYTES * args.count();
    }

    public boolean isOpen() {
        return open;
    }

    /** Whether another key of this database can be watched at little cost. */
    public boolean watchesFewKeysIn(int database) {
        return watches.isEmpty() || watchedDatabase == database && watches.size() < FEW_KEYS;
    }

    /** Returns the database in which the next command will run. */
    public int databaseOfNext(int current) {
        return selected < 0 ? current : selected;
    }

    /** Whether the last {@code EXEC} has commands whose results a client may cache. */
    boolean executesReads() {
        return executesReads;
    }

    @SuppressWarnings("ReferenceEquality") // The same command may be queued twice.
    boolean hasWriteAfter(Args command) {
        return executing.stream()
                .dropWhile(each -> each != command)
                .anyMatch(each -> each.writes() && each.command().group() != CommandGroup.SEARCH);
    }

    long heldBytes() {
        return (queued.isEmpty() ? 0 : queuedBytes) + watchedBytes;
    }

    int commandCount() {
        return queued.size();
    }

    List<Args> commands() {
        return List.copyOf(queued);
    }

    int watchCount() {
        return watches.size();
    }

    void begin() throws RespException {
        if (open) {
            throw new RespException("ERR MULTI calls can not be nested");
        }
        open = true;
    }

    /** Records that a command was rejected, so that {@code EXEC} runs none of the others. */
    public void markFailed() {
        failed |= open;
    }

    void queue(Args args, long bytesMax, boolean isInServer) throws RespException {
        queuedBytes += memoryOf(args);
        if (queuedBytes > bytesMax) {
            queued.clear();
            throw fail("ERR the commands of a transaction may total at most " + (bytesMax >> 20)
                    + " MiB. Split it, or "
                    + (isInServer
                            ? Limits.RAISE_HEAP
                            : "give kv a larger heap with -Xmx in KV_JAVA_OPTS"));
        }
        // Each would be checked against the options from before the transaction.
        if (args.name().equals("client|tracking")
                && queued.stream().anyMatch(earlier -> earlier.name().equals(args.name()))) {
            throw fail("ERR a transaction may have only one CLIENT TRACKING");
        }
        selected = args.selectedDatabase() < 0 ? selected : args.selectedDatabase();
        queued.add(args);
    }

    private RespException fail(String error) {
        markFailed();
        return new RespException(error);
    }

    /** Drops the queued commands and the watched keys. */
    public void discard() {
        open = false;
        failed = false;
        queuedBytes = 0;
        watchedBytes = 0;
        selected = -1;
        queued.clear();
        watches.clear();
    }

    /** Gets the log position of each key's slot. {@code EXEC} fails if the key has changed after that position. */
    void watch(Call call) throws RespException {
        if (open) {
            throw new RespException("ERR WATCH inside MULTI is not allowed");
        }
        requireWatchedDatabase(call);
        ClientState client = call.client();
        if (client.clusterMode() && !call.args().isInOneSlot(client.database())) {
            throw new RespException(KeyRouting.CROSS_SLOT);
        }
        watchedDatabase = client.database();
        List<byte[]> keys = call.args().keys();
        List<DataRequest> requests = keys.stream()
                .map(key ->
                        KeyRouting.requestOf(VerbAction.watch(key, null), Route.Scope.SLOT, client))
                .toList();
        call.sendAndPause(requests, call.gather(requests, (replies, out) -> {
            for (int i = 0; i < keys.size(); i++) {
                Version place = Version.parse(String.valueOf(replies.get(i).field("place")));
                watches.add(requests.get(i)
                        .with(VerbAction.watch(keys.get(i), Objects.requireNonNull(place))));
            }

            out.ok();
        }));
        watchedBytes += memoryOf(call.args()) + WATCH_BYTES * keys.size();
    }

    private void requireWatchedDatabase(Call call) throws RespException {
        if (!watches.isEmpty() && watchedDatabase != call.client().database()) {
            throw new RespException("CROSSSLOT the watched keys are in database " + watchedDatabase
                    + "; nothing was applied. SELECT it, or UNWATCH them");
        }
    }

    void execute(Call call) throws RespException {
        if (!open) {
            throw new RespException("ERR EXEC without MULTI");
        }
        List<DataRequest> watched = List.copyOf(watches);
        List<Args> commands = List.copyOf(queued);
        boolean hasFailed = failed;
        discard();
        if (hasFailed) {
            throw new RespException("EXECABORT Transaction discarded because of previous errors.");
        }
        Session session = call.session();
        requireSelectsAllowed(commands, session);
        executesReads = commands.stream().anyMatch(Tracking::reads);
        executing = commands;
        Exec exec = new Exec(session, commands, watched);
        executing = List.of();
        List<AnyRequest> requests = exec.firstRequests();
        if (requests.isEmpty()) {
            call.reply(out -> exec.accept(Reply.ok(), out));
        } else if (exec.mustRunAlone()
                || commands.stream().anyMatch(args -> args.command().has(Flag.STATEFUL))) {
            call.sendAndPause(requests, exec);
        } else {
            call.send(requests, exec);
        }
    }

    /** Permissions may have changed since MULTI. After a denied SELECT, the commands would run in the wrong database. */
    private static void requireSelectsAllowed(List<Args> commands, Session session)
            throws RespException {
        for (Args args : commands) {
            String denied =
                    args.selectedDatabase() < 0 ? null : CommandGuard.refusal(args, session);
            if (denied != null) {
                throw new RespException("EXECABORT Transaction discarded because of: " + denied);
            }
        }
    }
}
