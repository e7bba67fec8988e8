package io.ringkv.node.core.service.search;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.ringkv.model.index.IndexChange;
import io.ringkv.model.index.IndexDefinition;
import io.ringkv.model.index.Indexes;
import io.ringkv.node.core.cluster.coordinator.CatalogSync;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.config.NodePorts;
import io.ringkv.node.core.config.StatsSource;
import io.ringkv.node.core.execution.context.ClusterLinks;
import io.ringkv.node.core.execution.serving.RequestPath;
import io.ringkv.node.core.replication.primary.RoleTable;
import io.ringkv.node.core.service.index.LocalIndex;
import io.ringkv.node.core.service.index.LocalIndexes;
import io.ringkv.node.core.service.index.StoredDocuments;
import io.ringkv.node.core.service.rounds.Primaries;
import io.ringkv.node.core.service.scan.MultiSlotReadBarrier;
import io.ringkv.node.core.service.turn.Service;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.CommandGroup;
import io.ringkv.redis.session.ReplyHandlers;
import io.ringkv.redis.wire.RespException;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/** Dispatches the search commands of this shard's clients, and the requests of other nodes for them. */
public final class Searches implements Service, StatsSource {
    static final Reply TOO_MANY = Reply.error(
                    ErrorCode.OVERLOADED,
                    "too many searches are running on this node; try again later")
            .with("retry-after", "50ms");

    private static final int COMMANDS_MAX = 4_096;

    private static final List<String> INDEX_IS_SECOND =
            List.of("ft.aliasadd", "ft.aliasupdate", "ft.cursor|read", "ft.cursor|del");

    private final SearchContext context;
    private final SearchParts parts;
    private final Cursors cursors;
    private final Primaries primaries;
    private final List<ClientCommand> commands = new ArrayList<>();
    private final List<KeyDeletion> deletions = new ArrayList<>();
    private long queries;

    public Searches(
            NodeConfig config,
            NodePorts ports,
            ClusterLinks cluster,
            RoleTable roles,
            RequestPath requests,
            MultiSlotReadBarrier barrier,
            StoredDocuments documents) {
        LocalIndexes indexes = new LocalIndexes(
                config, ports, documents, cluster.views(), cluster.clock(), requests.pauses);
        context = new SearchContext(
                config,
                ports,
                cluster.views(),
                cluster.peers(),
                roles,
                cluster.clock(),
                requests,
                barrier,
                documents,
                indexes,
                new Workers(ports.search()));
        parts = new SearchParts(context);
        cursors = new Cursors(context);
        primaries = new Primaries(config, cluster.views(), cluster.peers(), this::fromNode);
    }

    public LocalIndexes indexes() {
        return context.indexes();
    }

    /** Whether {@link #call} executes a request. A flush arrives here too, because it drops all indexes. */
    public static boolean serves(Request request) {
        return request.invocation() instanceof Args args
                && (args.command().group() == CommandGroup.SEARCH || isFlush(args));
    }

    private static boolean isFlush(Args args) {
        return !args.command().isData() && args.name().startsWith("flush");
    }

    /** Executes a client's command. */
    public void call(
            long now, long connection, Request call, CatalogSync catalog, Consumer<Reply> respond) {
        Args args = Args.of(call);
        try {
            if (isFlush(args)) {
                IndexChanges.submit(catalog, IndexChange.dropAll(), call, respond);
            } else if (args.name().equals("ft.create")) {
                IndexChanges.submit(
                        catalog, IndexChanges.create(args, call.database()), call, respond);
            } else if (args.name().equals("ft._list")) {
                List<IndexDefinition> all = catalog.catalog().indexes().all();
                respond.accept(ReplyHandlers.encode(call, out -> {
                    out.set(all.size());
                    all.forEach(index -> out.bulk(index.name()));
                }));
            } else {
                execute(now, connection, call, catalog, respond);
            }
        } catch (RespException e) {
            respond.accept(ReplyHandlers.encode(call, out -> out.error(e.error())));
        }
    }

    /** Client libraries look for the texts of these errors. */
    private static IndexDefinition resolve(Request call, CatalogSync catalog) throws RespException {
        Args args = Args.of(call);
        boolean isSecond = INDEX_IS_SECOND.contains(args.name());
        String name = args.text(isSecond ? 2 : 1);
        IndexDefinition index = catalog.catalog().indexes().find(name);
        if (index != null && call.longOption(Option.INDEX, index.id()) == index.id()) {
            return index;
        }
        if (index != null || !catalog.isCurrent()) {
            throw new RespException(
                    "TRYAGAIN this node may not have the newest indexes yet; nothing was applied");
        }
        throw new RespException(
                switch (args.name()) {
                    case "ft.search", "ft.aggregate" -> name + ": no such index";
                    case "ft.aliasdel" -> "Alias does not exist";
                    default -> Indexes.UNKNOWN_NAME;
                });
    }

    private void execute(
            long now, long connection, Request call, CatalogSync catalog, Consumer<Reply> respond)
            throws RespException {
        Args args = Args.of(call);
        IndexDefinition index = resolve(call, catalog);
        IndexChange change = IndexChanges.of(args, index);
        if (change != null) {
            IndexChanges.submit(catalog, change, call, respond);
        } else if (args.name().equals("ft.cursor|read") || args.name().equals("ft.cursor|del")) {
            cursors.forward(now, call, index, primaries, respond);
        } else if (commands.size() >= COMMANDS_MAX) {
            respond.accept(TOO_MANY);
        } else {
            start(now, connection, call, index, catalog, respond);
        }
    }

    /** Starts a command that asks the primaries. */
    private void start(
            long now,
            long connection,
            Request call,
            IndexDefinition definition,
            CatalogSync catalog,
            Consumer<Reply> respond)
            throws RespException {
        Args args = Args.of(call);
        boolean deletes = args.name().equals("ft.dropindex");
        LocalIndex index = Objects.requireNonNull(context.indexes().find(definition.revision()));
        Consumer<Reply> onEnd = !deletes
                ? respond
                : reply -> {
                    if (reply.isError()) {
                        respond.accept(KeyDeletion.partlyApplied(reply));
                    } else {
                        IndexChanges.submit(
                                catalog,
                                IndexChange.drop(definition),
                                call,
                                dropped -> respond.accept(
                                        dropped.isError()
                                                ? KeyDeletion.partlyApplied(dropped)
                                                : dropped));
                    }
                };
        ClientCommand command = new ClientCommand(
                context,
                primaries,
                connection,
                call,
                index,
                onEnd,
                at -> call(at, connection, call, catalog, respond));
        command.setTimeout(now, 0);
        switch (args.name()) {
            case "ft.search" -> Queries.search(now, command);
            case "ft.aggregate" -> Queries.aggregate(now, command, cursors);
            case "ft.info" -> IndexReports.info(now, command, definition.aliases());
            case "ft.tagvals" -> IndexReports.tags(now, command);
            default -> {
                KeyDeletion deletion = new KeyDeletion(command, context.requests());
                deletions.add(deletion);
                deletion.findKeys(now);
            }
        }
        queries++;
        commands.add(command);
    }

    /** Executes the verb {@code SEARCH}. */
    public void fromNode(long now, Request request, Consumer<Reply> respond) {
        ByteBuf in = Unpooled.wrappedBuffer(request.requiredValue());
        Runnable execution;
        try {
            if (request.argument(0).equals(Cursors.NAME)) {
                Cursors.Read read = Cursors.Read.of(in);
                execution = () -> cursors.read(now, read, respond);
            } else if (request.argument(0).equals(PartRequest.CANCEL)) {
                long id = in.readLong();
                execution = () -> {
                    parts.cancel(id);
                    respond.accept(Reply.ok());
                };
            } else {
                PartRequest.Header header = PartRequest.Header.read(in);
                PartRequest part = PartRequest.read(in);
                execution = () -> parts.request(now, header, part, respond);
            }
        } catch (IndexOutOfBoundsException | IllegalArgumentException e) {
            execution = () ->
                    respond.accept(Reply.error(ErrorCode.BAD_ARGUMENT, "the block is malformed"));
        }
        execution.run();
    }

    @Override
    public void abandoned(long connection) {
        commands.forEach(command -> command.abandon(connection));
    }

    @Override
    public void tick(long now) {
        context.indexes().tick(now);
        commands.forEach(command -> command.tick(now));
        cursors.tick(now);
    }

    @Override
    public boolean hasPendingWork() {
        return context.indexes().hasPendingWork()
                || parts.hasPendingWork()
                || !deletions.isEmpty() && deletions.stream().anyMatch(KeyDeletion::hasPendingWork);
    }

    @Override
    public void beginTurnEnd(long now) {
        if (!deletions.isEmpty()) {
            deletions.removeIf(KeyDeletion::hasEnded);
            deletions.forEach(deletion -> deletion.step(now));
        }
        context.indexes().beginTurnEnd(now);
        parts.beginTurnEnd(now);
    }

    /** Call this after the read barrier's. */
    @Override
    public void endTurn(long now) {
        parts.endTurn(now);
        if (!commands.isEmpty()) {
            // A reply may start another command.
            for (ClientCommand command : List.copyOf(commands)) {
                if (!command.hasEnded()) {
                    command.advance(now);
                }
            }
            commands.stream()
                    .filter(ClientCommand::hasEnded)
                    .forEach(command -> command.cancelParts(now));
            commands.removeIf(ClientCommand::hasEnded);
        }
    }

    @Override
    public Reply addStats(Reply stats) {
        return context.indexes()
                .addStats(stats)
                .withItem(StatsSource.count("search-queries", queries))
                .withItem(StatsSource.count("search-parts", parts.count()))
                .withItem(StatsSource.count("search-cursors", cursors.count()));
    }
}
