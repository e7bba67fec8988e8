package io.ringkv.node.core.script;

import io.ringkv.hashing.Slots;
import io.ringkv.node.core.multikey.OperationStore;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.ScriptExecutor;
import io.ringkv.redis.session.InfoCommand;
import io.ringkv.redis.session.ReplyHandlers;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;

/**
 * The node, as one run of a script sees it.
 *
 * @param read null unless the client tracks the keys that it reads
 */
record ScriptNode(OperationStore store, @Nullable ReadKeys read) implements ScriptExecutor.Node {

    @Override
    public void onRead(int database, List<byte[]> keys) {
        if (read != null && database == Slots.databaseOf(store.slot())) {
            keys.forEach(read::add);
        } else if (read != null) {
            read.addUnknownKeys();
        }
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
