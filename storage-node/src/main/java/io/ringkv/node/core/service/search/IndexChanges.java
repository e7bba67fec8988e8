package io.ringkv.node.core.service.search;

import io.ringkv.model.index.IndexChange;
import io.ringkv.model.index.IndexDefinition;
import io.ringkv.model.index.Indexes;
import io.ringkv.node.core.cluster.coordinator.CatalogSync;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.session.ReplyHandlers;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;
import io.ringkv.search.schema.Schema;
import io.ringkv.search.schema.Words;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Validates the commands that change definitions, and passes them to the coordinator. */
final class IndexChanges {
    private IndexChanges() {}

    static IndexChange create(Args args, int database) throws RespException {
        if (database != 0) {
            throw new RespException("Cannot create index on db != 0");
        }
        requireText(args, 1);
        requireShort(args);
        return IndexChange.create(
                args.text(1), Schema.parse(args.from(2)).prefixes(), args.from(2));
    }

    /** Returns null for a command that does more than change the definition of this index. */
    static @Nullable IndexChange of(Args args, IndexDefinition index) throws RespException {
        return switch (args.name()) {
            case "ft.alter" -> alter(args, index);
            case "ft.aliasadd" -> alias(IndexChange.Kind.ADD_ALIAS, args, index);
            case "ft.aliasupdate" -> alias(IndexChange.Kind.MOVE_ALIAS, args, index);
            case "ft.aliasdel" -> alias(IndexChange.Kind.DELETE_ALIAS, args, index);
            case "ft.dropindex" -> args.is(2, "dd", 0) ? null : IndexChange.drop(index);
            default -> null;
        };
    }

    private static IndexChange alter(Args args, IndexDefinition index) throws RespException {
        requireShort(args);
        Words words = new Words(args.from(2));
        if (words.take("SKIPINITIALSCAN")) {
            throw Words.unsupported("SKIPINITIALSCAN in FT.ALTER");
        }
        if (!words.take("SCHEMA") || !words.take("ADD")) {
            throw new RespException("ALTER must be followed by SCHEMA ADD");
        }
        List<byte[]> arguments = new ArrayList<>(index.arguments());
        arguments.addAll(args.from(4));
        Schema unused = Schema.parse(arguments);
        return IndexChange.alter(index, arguments);
    }

    private static IndexChange alias(IndexChange.Kind kind, Args args, IndexDefinition index)
            throws RespException {
        requireText(args, 1);
        return IndexChange.ofAlias(kind, index, args.text(1));
    }

    private static void requireText(Args args, int i) throws RespException {
        if (args.text(i).indexOf('\ufffd') >= 0) {
            throw new RespException("ERR the name of an index must be UTF-8; nothing was changed");
        }
    }

    private static void requireShort(Args args) throws RespException {
        if (args.size() + args.count() > Indexes.BYTES_MAX) {
            throw new RespException(String.valueOf(Indexes.tooLarge().getMessage()));
        }
    }

    static void submit(
            CatalogSync catalog, IndexChange change, Request call, Consumer<Reply> respond) {
        Request request;
        try {
            request = change.toRequest();
        } catch (IllegalArgumentException e) {
            respond.accept(SearchContext.error(String.valueOf(e.getMessage())));
            return;
        }
        catalog.change(
                request,
                reply -> respond.accept(
                        reply.isError() ? reply : ReplyHandlers.encode(call, RespWriter::ok)));
    }
}
