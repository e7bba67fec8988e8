package io.ringkv.cli.command.transfer.content;

import io.ringkv.client.RingKvClient;
import io.ringkv.model.index.IndexDefinition;
import io.ringkv.model.index.Indexes;
import io.ringkv.model.library.Library;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.Reply;
import io.ringkv.redis.call.ClientCall;
import io.ringkv.redis.rdb.IndexCommands;
import io.ringkv.redis.wire.RespValue;
import io.ringkv.search.schema.IndexEncoding;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Reads and writes the function libraries and the search indexes of a Redis or a RingKV cluster. */
public final class Definitions {
    private static final String UNKNOWN_COMMAND = "unknown command";

    /** Returns the reply, which may be an error. */
    private final Function<List<byte[]>, RespValue> server;

    public Definitions(Function<List<byte[]>, RespValue> server) {
        this.server = server;
    }

    /** Throws the errors that are not about the command, such as that of an unavailable cluster. */
    public static Definitions of(RingKvClient client, Duration timeout) {
        return new Definitions(command -> {
            Reply reply = Window.await(
                    LoadRequests.send(client.database(0), ClientCall.request(command), timeout));
            int exitCode = ExitCode.of(reply);
            return CommandServer.parse(
                    reply, exitCode == ExitCode.REJECTED || exitCode == ExitCode.NOT_ALLOWED);
        });
    }

    private RespValue call(Object... words) {
        return server.apply(KeyCalls.words(words));
    }

    private static boolean isError(RespValue reply) {
        return reply.type() == RespValue.Type.ERROR;
    }

    /** Returns nothing if the server lacks the command. */
    private List<RespValue> list(
            String what, LeftOut leftOut, String permission, Object... command) {
        RespValue reply = call(command);
        if (reply.type() != RespValue.Type.ARRAY && !reply.text().contains(UNKNOWN_COMMAND)) {
            leftOut.refused(
                    what + ", if there are any",
                    "listing them needs " + permission + ", and has failed: " + reply.text());
        }
        return reply.elements();
    }

    /** Returns the libraries without their functions. */
    public List<Library> libraries(LeftOut leftOut) {
        List<Library> libraries = new ArrayList<>();
        for (RespValue library : list(
                "the function libraries",
                leftOut,
                "+function|list",
                "FUNCTION",
                "LIST",
                "WITHCODE")) {
            // The name is the first field, and the source the last.
            List<RespValue> fields = library.elements();
            if (fields.size() < 4) {
                leftOut.refused("a function library", "the reply to FUNCTION LIST is malformed");
            } else {
                libraries.add(new Library(
                        fields.get(1).text(), fields.get(fields.size() - 1).bytes(), List.of()));
            }
        }
        return libraries;
    }

    public List<String> indexNames(LeftOut leftOut) {
        return list("the search indexes", leftOut, "+ft._list", "FT._LIST").stream()
                .map(RespValue::text)
                .toList();
    }

    /** Returns the indexes that RingKV can hold. */
    public List<IndexDefinition> indexes(LeftOut leftOut) {
        List<IndexDefinition> indexes = new ArrayList<>();
        for (String name : indexNames(leftOut)) {
            RespValue reply = call("FT.INFO", name);
            IndexInfoReply info = new IndexInfoReply(reply);
            String problem =
                    isError(reply) ? reply.text() : IndexEncoding.problem(info.arguments());
            if (!problem.isEmpty()) {
                leftOut.refused(describe(name), problem);
                continue;
            }
            List<RespValue> aliases = info.aliases();
            if (aliases == null) {
                aliases = aliasesInRedis(name, leftOut);
                if (!list(
                                "the synonyms of " + describe(name),
                                leftOut,
                                "+ft.syndump",
                                "FT.SYNDUMP",
                                name)
                        .isEmpty()) {
                    leftOut.refused("the synonyms of " + describe(name), "RingKV has none");
                }
            }
            indexes.add(new IndexDefinition(
                    name,
                    0,
                    0,
                    aliases.stream().map(RespValue::text).toList(),
                    List.of(),
                    info.arguments()));
        }
        return indexes;
    }

    private List<RespValue> aliasesInRedis(String index, LeftOut leftOut) {
        RespValue listed = call("FT.ALIASLIST", index);
        if (isError(listed) && !lacksAliases()) {
            leftOut.refused(
                    "the aliases of " + describe(index) + ", if there are any",
                    "only a snapshot has them, as with --live, or Redis 8.10 with +ft.aliaslist");
        }
        return listed.elements();
    }

    private boolean lacksAliases() {
        List<RespValue> commands = call("COMMAND", "INFO", "FT.ALIASADD").elements();
        return commands.size() == 1 && commands.get(0).elements().isEmpty();
    }

    public static String describe(String index) {
        return "the search index " + index;
    }

    public void load(Library library, LeftOut leftOut) {
        RespValue reply = call("FUNCTION", "LOAD", "REPLACE", library.source());
        if (isError(reply)) {
            leftOut.refused("the function library " + library.name(), reply.text());
        }
    }

    /**
     * Creates an index with its aliases, and returns whether it is there. An equal one is kept, so that its searches need not wait for a
     * rebuild. It may come from an earlier attempt, or from another shard of a Redis Cluster.
     */
    public boolean create(IndexDefinition index, LeftOut leftOut) {
        String error = tryCreate(index);
        if (error.equals(Indexes.NAME_IN_USE)) {
            error = difference(index);
        }
        if (!error.isEmpty()) {
            leftOut.refused(describe(index.name()), error);
            return false;
        }
        index.aliases().forEach(alias -> setAlias(alias, index, leftOut));
        return true;
    }

    /** Creates an index unless its name is in use, and returns whether it has. An alias that is in use stays where it is. */
    public boolean createIfMissing(IndexDefinition index, LeftOut leftOut) {
        List<String> freeAliases = index.aliases().stream().filter(this::isFree).toList();
        return isFree(index.name())
                && create(
                        new IndexDefinition(
                                index.name(), 0, 0, freeAliases, List.of(), index.arguments()),
                        leftOut);
    }

    private boolean isFree(String name) {
        return isError(call("FT.INFO", name));
    }

    private String tryCreate(IndexDefinition index) {
        RespValue reply = server.apply(IndexCommands.create(index).get(0));
        return isError(reply) ? reply.text() : "";
    }

    private String difference(IndexDefinition index) {
        RespValue existing = call("FT.INFO", index.name());
        if (isError(existing)) {
            return "one of that name exists, and cannot be compared: " + existing.text();
        }
        return IndexEncoding.areEqual(new IndexInfoReply(existing).arguments(), index.arguments())
                ? ""
                : "one of that name has another definition; remove it with FT.DROPINDEX";
    }

    private void setAlias(String alias, IndexDefinition index, LeftOut leftOut) {
        RespValue reply = call("FT.ALIASUPDATE", alias, index.name());
        if (isError(reply)) {
            leftOut.refused("the alias " + alias + " of " + describe(index.name()), reply.text());
        }
    }
}
