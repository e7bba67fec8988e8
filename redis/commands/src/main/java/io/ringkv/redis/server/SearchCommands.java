package io.ringkv.redis.server;

import static io.ringkv.redis.command.Declaration.container;
import static io.ringkv.redis.command.Flag.DANGEROUS;
import static io.ringkv.redis.command.Flag.DENYOOM;
import static io.ringkv.redis.command.Flag.NOSCRIPT;
import static io.ringkv.redis.command.Flag.READONLY;
import static io.ringkv.redis.session.SessionHandler.session;

import io.ringkv.model.access.Databases;
import io.ringkv.model.access.Denial;
import io.ringkv.model.access.Login;
import io.ringkv.model.access.PermissionSet;
import io.ringkv.model.access.User;
import io.ringkv.model.index.IndexDefinition;
import io.ringkv.model.index.Indexes;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.CommandGroup;
import io.ringkv.redis.command.Declaration;
import io.ringkv.redis.command.Flag;
import io.ringkv.redis.session.Call;
import io.ringkv.redis.session.ReplyHandlers;
import io.ringkv.redis.session.SessionHandler;
import io.ringkv.redis.wire.RespException;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/** Declares the search commands, and checks their permissions. The client's node executes them. */
public final class SearchCommands {
    public static final List<Command> ALL = CommandGroup.SEARCH.of(
            command(
                            "FT.CREATE index [ON HASH|JSON] [PREFIX count prefix...] [option...] SCHEMA field [AS name] type [option...]...",
                            -5,
                            SearchCommands::create)
                    .flags(Flag.WRITE, DENYOOM)
                    .summary("Creates a search index of hashes or JSON documents."),
            command(
                            "FT.ALTER index SCHEMA ADD field [AS name] type [option...]...",
                            -6,
                            SearchCommands::change)
                    .flags(Flag.WRITE, DENYOOM)
                    .summary("Adds fields to an index."),
            command("FT.DROPINDEX index [DD]", -2, SearchCommands::change)
                    .flags(Flag.WRITE, DANGEROUS)
                    .summary("Deletes an index, and with DD its keys."),
            command("FT.ALIASADD alias index", 3, SearchCommands::change)
                    .flags(Flag.WRITE)
                    .summary("Gives an index another name."),
            command("FT.ALIASUPDATE alias index", 3, SearchCommands::change)
                    .flags(Flag.WRITE)
                    .summary("Adds an alias, or moves it to another index."),
            command("FT.ALIASDEL alias", 2, SearchCommands::change)
                    .flags(Flag.WRITE)
                    .summary("Deletes an alias."),
            command("FT._LIST", 1, SearchCommands::list)
                    .flags(READONLY)
                    .summary("Lists the search indexes whose keys the user may read."),
            read("FT.INFO index", 2).summary("Returns the definition and the state of an index."),
            read(
                            "FT.SEARCH index query [NOCONTENT] [RETURN count name...] [SORTBY name [ASC|DESC]] [LIMIT offset count] [PARAMS count name value...] [DIALECT number] [option...]",
                            -3)
                    .summary("Finds the keys that match a query."),
            read(
                            "FT.AGGREGATE index query [LOAD count name...] [GROUPBY count name... [REDUCE function count argument... [AS name]]...] [APPLY expression AS name] [FILTER expression] [SORTBY count name...] [LIMIT offset count] [WITHCURSOR] [option...]",
                            -3)
                    .summary("Groups and transforms the values of the keys that match a query."),
            read("FT.TAGVALS index field", 3).summary("Returns the distinct tags of a field."),
            container(
                            "FT.CURSOR",
                            read("READ index cursor [COUNT count]", -4)
                                    .summary("Returns the next rows of an aggregation."),
                            read("DEL index cursor", 4)
                                    .summary("Deletes the cursor of an aggregation."))
                    .summary("Continues an FT.AGGREGATE with WITHCURSOR."));

    private static final List<byte[]> ALL_KEYS = List.of(new byte[0]);

    private SearchCommands() {}

    /** Indexes cover database 0, whichever is selected. */
    private static Declaration command(String syntax, int arity, SessionHandler handler) {
        return session(syntax, arity, handler)
                .otherDatabases(args -> Databases.of(0))
                .flags(NOSCRIPT);
    }

    private static Declaration read(String syntax, int arity) {
        return command(syntax, arity, call -> {
                    requireNoLaterWrite(call);
                    call.send(authorized(call), ReplyHandlers.RAW);
                })
                .flags(READONLY);
    }

    /** The writes of a transaction are applied before its search commands. */
    private static void requireNoLaterWrite(Call call) throws RespException {
        if (call.isFollowedByWriteInTransaction()) {
            throw new RespException(
                    "ERR in a transaction, " + call.args().command() + " must follow all writes");
        }
    }

    private static void create(Call call) throws RespException {
        requireKeys(call);
        call.sendAndPause(List.of(call.toNode()), ReplyHandlers.RAW);
    }

    /** The node checks the other options. Only these two have values that could be taken for a keyword. */
    private static List<byte[]> prefixesOf(Args args) throws RespException {
        List<byte[]> prefixes = new ArrayList<>();
        for (int i = 2; i < args.count() && !args.is(i, "schema", 0); i++) {
            boolean isPrefix = args.is(i, "prefix", 1);
            if (isPrefix || args.is(i, "stopwords", 1)) {
                int count = (int) args.integer(
                        i + 1,
                        0,
                        args.count() - i - 2L,
                        "Bad arguments for " + args.text(i) + ": the count does not fit the list");
                prefixes.addAll(args.words().subList(i + 2, i + 2 + (isPrefix ? count : 0)));
                i += 1 + count;
            }
        }
        return prefixes;
    }

    /** The next command of a pipeline may depend on which indexes there are. */
    private static void change(Call call) throws RespException {
        if (deletesKeys(call.args())) {
            requireNoLaterWrite(call);
        }
        call.sendAndPause(List.of(authorized(call).build()), ReplyHandlers.RAW);
    }

    private static void list(Call call) {
        Login login = call.login();
        if (mayRead(login.user(), ALL_KEYS)) {
            call.send(call.toNode().toBuilder(), ReplyHandlers.RAW);
            return;
        }
        // The node's reply only marks the moment, after the earlier commands of the connection.
        call.send(call.toNode().toBuilder(), ReplyHandlers.single((reply, out) -> {
            List<IndexDefinition> visible = login.catalog().indexes().all().stream()
                    .filter(index -> mayRead(login.user(), index.prefixes()))
                    .toList();
            out.set(visible.size());
            visible.forEach(index -> out.bulk(index.name()));
        }));
    }

    private static boolean mayRead(User user, List<byte[]> prefixes) {
        return user.allows(permissions -> covers(permissions, prefixes, false));
    }

    /** Returns the positions of the arguments that name an existing index. */
    private static List<Integer> indexPositions(Args args) {
        return switch (args.name()) {
            case "ft.create", "ft._list", "ft.cursor|help" -> List.of();
            case "ft.aliasupdate" -> List.of(1, 2);
            case "ft.aliasadd", "ft.cursor|read", "ft.cursor|del" -> List.of(2);
            default -> List.of(1);
        };
    }

    /** The request has the id of the last index, because its name may stand for another one by the time the node executes it. */
    private static Request.Builder authorized(Call call) throws RespException {
        Request.Builder request = call.toNode().toBuilder();
        Args args = call.args();
        if (mayUse(call.login().user(), args, ALL_KEYS)) {
            return request;
        }
        requireKeys(call);
        for (int position : indexPositions(args)) {
            IndexDefinition index = call.login().catalog().indexes().find(args.text(position));
            request.option(Option.INDEX, index == null ? 0 : index.id());
        }
        return request;
    }

    /** Returns why a user may not run a search command that its rules allow: it needs all keys of the indexes. Otherwise null. */
    static @Nullable Denial keyDenial(User user, Indexes indexes, Args args) throws RespException {
        List<List<byte[]>> needed = new ArrayList<>();
        if (args.name().equals("ft.create")) {
            List<byte[]> prefixes = prefixesOf(args);
            needed.add(prefixes.isEmpty() ? ALL_KEYS : prefixes);
        }
        for (int position : indexPositions(args)) {
            IndexDefinition index = indexes.find(args.text(position));
            if (index != null) {
                needed.add(index.prefixes());
            }
        }
        for (List<byte[]> prefixes : needed) {
            if (!mayUse(user, args, prefixes)) {
                return Denial.ofKey(prefixes.get(0));
            }
        }
        return null;
    }

    /** Whether the command is {@code FT.DROPINDEX} with {@code DD}. Instead of that, redis-py before 6 sends an empty word. */
    private static boolean deletesKeys(Args args) throws RespException {
        if (!args.name().equals("ft.dropindex") || args.count() == 2) {
            return false;
        }
        if (args.count() > 3 || !args.is(2, "dd", 0) && !args.text(2).isEmpty()) {
            throw new RespException("Unknown argument; FT.DROPINDEX takes only DD");
        }
        return args.is(2, "dd", 0);
    }

    private static void requireKeys(Call call) throws RespException {
        Login login = call.login();
        Denial denial = keyDenial(login.user(), login.catalog().indexes(), call.args());
        if (denial != null) {
            call.client().logDenial(denial, login, false);
            throw new RespException(
                    "NOPERM User does not have the required permissions to query the index");
        }
    }

    private static boolean mayUse(User user, Args args, List<byte[]> prefixes)
            throws RespException {
        boolean writes = deletesKeys(args);
        return user.allows(permissions ->
                permissions.may(args.command().acl()) && covers(permissions, prefixes, writes));
    }

    private static boolean covers(
            PermissionSet permissions, List<byte[]> prefixes, boolean writes) {
        return permissions.denialOf(Databases.of(0)) == null
                && prefixes.stream()
                        .allMatch(prefix -> permissions.mayUsePrefix(prefix, true, writes));
    }
}
