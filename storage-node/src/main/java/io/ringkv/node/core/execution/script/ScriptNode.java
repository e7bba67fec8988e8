package io.ringkv.node.core.execution.script;

import io.ringkv.hashing.Slots;
import io.ringkv.model.access.Denial;
import io.ringkv.node.core.execution.buffer.OperationStore;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.Flag;
import io.ringkv.redis.command.ScriptExecutor;
import io.ringkv.redis.request.ScriptOptions;
import io.ringkv.redis.session.InfoCommand;
import io.ringkv.redis.session.ReplyHandlers;
import io.ringkv.redis.session.ScriptReport;

import org.jspecify.annotations.Nullable;

import java.util.Objects;

/** The node, as one run of a script sees it. */
final class ScriptNode implements ScriptExecutor.Node {
    /** The reply field from which the client's node learns of a flush. */
    static final String FLUSHED = "flushed";

    private final OperationStore store;

    /** Null unless the client tracks the keys that it reads. */
    private final @Nullable ReadKeys read;

    /** Null unless the request asks for one. */
    private final @Nullable ScriptReport report;

    private boolean hasFlushed;

    ScriptNode(ScriptOptions options, OperationStore store) {
        this.store = store;
        this.read = options.reportsReadKeys() ? new ReadKeys(store) : null;
        this.report = ScriptReport.of(options.report());
    }

    OperationStore store() {
        return store;
    }

    /** Appends what the request has asked for. The client's node removes the keys, and then its session the report. */
    Reply addTo(Reply result) {
        Reply reply = hasFlushed ? result.with(FLUSHED, 1) : result;
        Reply reported = report == null
                ? reply
                : report.addTo(
                        reply,
                        Slots.databaseOf(store.slot()),
                        store.limits().protocol().operationBytesMax());
        return read == null ? reported : read.addTo(reported);
    }

    @Override
    public void onCall(int database, Args args) {
        hasFlushed |= args.name().equals("flushdb") || args.name().equals("flushall");
        if (report != null) {
            report.addCall(database, args);
        }
        if (read == null || !args.command().has(Flag.READONLY)) {
            return;
        }
        if (database == Slots.databaseOf(store.slot())) {
            args.keys().forEach(read::add);
        } else {
            read.addUnknownKeys();
        }
    }

    @Override
    public void onDenial(Denial denial) {
        if (report != null) {
            report.addDenial(denial);
        }
    }

    @Override
    public void onRejection(Command command, String error) {
        if (report != null) {
            report.addRejection(command, error);
        }
    }

    /** Only an operation in one slot knows that in advance. */
    boolean isStoreFull() {
        return store.firstRows().isFull();
    }

    @Override
    public byte[] query(Args args, boolean resp3) {
        Request call = Request.call(args).toBuilder()
                .option(Option.RESP, resp3 ? 3 : 2)
                .build();
        Reply reply = ReplyHandlers.encode(call, out -> {
            if (args.name().equals("info")) {
                InfoCommand.run(args, store.audience()::askNode, out);
            } else {
                ReplyHandlers.RAW.accept(store.audience().askNode(call), out);
            }
        });
        return Objects.requireNonNull(reply.block());
    }
}
