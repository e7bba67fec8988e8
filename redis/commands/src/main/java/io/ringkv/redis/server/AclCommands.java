package io.ringkv.redis.server;

import static io.ringkv.redis.command.Declaration.container;
import static io.ringkv.redis.command.Flag.ADMIN;
import static io.ringkv.redis.command.Flag.LOADING;
import static io.ringkv.redis.command.Flag.NOSCRIPT;
import static io.ringkv.redis.command.Flag.SECRET;
import static io.ringkv.redis.command.Flag.STALE;
import static io.ringkv.redis.command.Flag.UNRESTRICTED;
import static io.ringkv.redis.session.SessionHandler.session;

import io.ringkv.model.access.AclCommand;
import io.ringkv.model.access.AclNames;
import io.ringkv.model.access.BadRuleException;
import io.ringkv.model.access.Catalog;
import io.ringkv.model.access.Denial;
import io.ringkv.model.access.PasswordRule;
import io.ringkv.model.access.PermissionSet;
import io.ringkv.model.access.StoredPassword;
import io.ringkv.model.access.User;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.CommandGroup;
import io.ringkv.redis.command.CommandPermissions;
import io.ringkv.redis.session.Call;
import io.ringkv.redis.session.ReplyHandlers;
import io.ringkv.redis.state.AclLog;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** {@code ACL}: users and their permissions. */
public final class AclCommands {
    public static final List<Command> ALL = CommandGroup.SERVER.of(container(
                    "ACL",
                    session("CAT [category]", -2, AclCommands::cat)
                            .flags(UNRESTRICTED)
                            .summary("Lists the categories, or the commands in one."),
                    session("DELUSER username...", -3, AclCommands::deleteUser)
                            .flags(ADMIN)
                            .summary("Deletes users."),
                    session("DRYRUN username command [argument...]", -4, AclCommands::dryRun)
                            .flags(ADMIN)
                            .summary("Checks whether a user may run a command."),
                    session("GENPASS [bits]", -2, AclCommands::generatePassword)
                            .flags(UNRESTRICTED)
                            .summary("Generates a password."),
                    session("GETUSER username", 3, AclCommands::getUser)
                            .flags(ADMIN)
                            .summary("Returns the rules of a user."),
                    session("LIST", 2, AclCommands::list)
                            .flags(ADMIN)
                            .summary("Lists the users with their rules."),
                    session("LOAD", 2, AclCommands::load)
                            .flags(ADMIN)
                            .summary(
                                    "Is refused, because a server reads its aclfile only when it starts."),
                    session("LOG [count|RESET]", -2, AclCommands::log)
                            .flags(ADMIN)
                            .summary("Lists the commands and logins that this node has denied."),
                    session("SAVE", 2, Call::ok)
                            .flags(ADMIN)
                            .summary("Has no effect, because ACL SETUSER is durable."),
                    session("SETUSER username [rule...]", -3, AclCommands::setUser)
                            .flags(ADMIN, SECRET)
                            .summary("Creates or changes a user."),
                    session(
                                    "USERS",
                                    2,
                                    call -> replyList(
                                            call, users(call).map(User::name).toList()))
                            .flags(ADMIN)
                            .summary("Lists the names of the users."),
                    session("WHOAMI", 2, AclCommands::whoAmI)
                            .flags(UNRESTRICTED)
                            .summary("Returns the user of this connection."))
            .flags(NOSCRIPT, LOADING, STALE)
            .summary("Manages users and their permissions."));

    private static final int LOG_DEFAULT_COUNT = 10;
    private static final int PASSWORD_BITS = 256;
    private static final int PASSWORD_BITS_MAX = 4096;

    private AclCommands() {}

    private static Stream<User> users(Call call) {
        return call.login().catalog().all().stream();
    }

    private static void replyList(Call call, List<String> texts) {
        call.reply(out -> {
            out.array(texts.size());
            texts.forEach(out::bulk);
        });
    }

    private static void list(Call call) {
        replyList(call, users(call).map(user -> "user " + user).toList());
    }

    private static void load(Call call) throws RespException {
        throw new RespException(
                "ERR a server reads its aclfile only when it starts; restart it, or use ACL SETUSER, which is durable");
    }

    private static void log(Call call) throws RespException {
        if (call.count() > 3) {
            throw RespException.wrongArity(call.args().name());
        }
        AclLog log = call.client().server().aclLog();
        if (call.args().is(2, "reset", 0)) {
            log.clear();
            call.ok();
            return;
        }
        long count = call.count() == 2 ? LOG_DEFAULT_COUNT : Math.max(0, call.integer(2));
        call.reply(out -> log.write(count, call.nowMs(), out));
    }

    private static void whoAmI(Call call) {
        String name = call.login().user().name();
        call.reply(out -> out.bulk(name));
    }

    private static void cat(Call call) throws RespException {
        if (call.count() == 2) {
            replyList(call, AclNames.CATEGORIES);
            return;
        }
        if (call.count() > 3) {
            throw RespException.wrongArity(call.args().name());
        }
        if (!AclNames.CATEGORIES.contains(call.option(2))) {
            throw new RespException("ERR Unknown category '" + call.text(2) + "'");
        }
        Stream<AclCommand> all = Stream.concat(
                call.table().withSubcommands().map(Command::acl), AdminPermissions.ALL.stream());
        replyList(
                call,
                all.filter(command -> command.categories().contains(call.option(2)))
                        .map(AclCommand::name)
                        .toList());
    }

    private static void getUser(Call call) {
        User user = call.login().catalog().find(call.text(2));
        if (user == null) {
            call.reply(RespWriter::nil);
            return;
        }
        call.reply(out -> {
            out.map(3 + fieldCount(user.root()));
            out.bulk("flags");
            out.set(user.flags().size());
            user.flags().forEach(out::bulk);
            out.bulk("passwords");
            out.array(user.passwords().size());
            user.passwords().stream().map(StoredPassword::label).forEach(out::bulk);
            writeFields(user.root(), out);
            out.bulk("selectors");
            out.array(user.selectors().size());
            for (PermissionSet selector : user.selectors()) {
                out.map(fieldCount(selector));
                writeFields(selector, out);
            }
        });
    }

    /** Clients of Redis do not expect the field for databases. */
    private static int fieldCount(PermissionSet permissions) {
        return permissions.mayUseAllDatabases() ? 3 : 4;
    }

    private static void writeFields(PermissionSet permissions, RespWriter out) {
        out.bulk("commands");
        out.bulk(permissions.commandRules());
        out.bulk("keys");
        out.bulk(permissions.keyRules());
        out.bulk("channels");
        out.bulk(permissions.channelRules());
        if (!permissions.mayUseAllDatabases()) {
            out.bulk("databases");
            out.bulk(permissions.databases().rule());
        }
    }

    private static void setUser(Call call) throws RespException {
        String name = call.text(2);
        if (name.indexOf(' ') >= 0 || name.indexOf(0) >= 0) {
            throw new RespException("ERR Usernames can't contain spaces or null characters");
        }
        List<String> rules = new ArrayList<>();
        Request.Builder request = Request.builder(Verb.SET_USER).argument(call.bytes(2));
        for (int i = 3; i < call.count(); i++) {
            rules.add(call.text(i));
            request.argument(call.bytes(i));
        }
        try {
            Catalog unused =
                    call.login().catalog().with(name, PasswordRule.withoutPasswordRules(rules));
        } catch (BadRuleException e) {
            throw new RespException(
                    e.reason().equals(BadRuleException.UNMATCHED)
                            ? "ERR " + e.reason() + " starting at '" + e.rule() + "'."
                            : "ERR Error in ACL SETUSER modifier '" + e.rule() + "': "
                                    + e.reason());
        }
        call.send(request, ReplyHandlers.OK);
    }

    private static void deleteUser(Call call) throws RespException {
        Request.Builder request = Request.builder(Verb.DELETE_USER);
        for (int i = 2; i < call.count(); i++) {
            if (call.text(i).equals(User.DEFAULT)) {
                throw new RespException("ERR The 'default' user cannot be removed");
            }
            request.argument(call.bytes(i));
        }
        call.send(request, ReplyHandlers.integer("deleted"));
    }

    private static void dryRun(Call call) throws RespException {
        User user = call.login().catalog().find(call.text(2));
        if (user == null) {
            throw new RespException("ERR User '" + call.text(2) + "' not found");
        }
        List<byte[]> words = call.args().words().subList(3, call.count());
        Command command = call.table().find(words);
        if (command == null) {
            throw new RespException("ERR Command '" + call.text(3) + "' not found");
        }
        if (!command.accepts(words.size())) {
            throw RespException.wrongArity(command.name());
        }
        Args args = new Args(command, words);
        Denial denial = CommandPermissions.denial(user, args, call.client().database());
        if (denial == null && command.group() == CommandGroup.SEARCH) {
            denial = SearchCommands.keyDenial(user, call.login().catalog().indexes(), args);
        }
        if (denial == null) {
            call.ok();
            return;
        }
        String denied = switch (denial.kind()) {
            case COMMAND -> "run the '" + denial.name() + "' command";
            case KEY -> "access the '" + denial.name() + "' key";
            case CHANNEL -> "access the '" + denial.name() + "' channel";
            case DATABASE -> "access database " + denial.name();
        };
        call.reply(out -> out.bulk("This user has no permissions to " + denied));
    }

    /**
     * This module has no source of randomness, so it gets random bits from the server with INFO password, 256 per
     * request.
     */
    private static void generatePassword(Call call) throws RespException {
        if (call.count() > 3) {
            throw RespException.wrongArity(call.args().name());
        }
        long bits = call.count() == 2 ? PASSWORD_BITS : call.integer(2);
        if (bits <= 0 || bits > PASSWORD_BITS_MAX) {
            throw new RespException("ERR ACL GENPASS argument must be the number of bits for the"
                    + " output password, a positive number up to " + PASSWORD_BITS_MAX);
        }
        int parts = (int) (bits + PASSWORD_BITS - 1) / PASSWORD_BITS;
        Request part = Request.builder(Verb.INFO).argument("password").build();
        List<Request> requests = Collections.nCopies(parts, part);
        call.send(requests, call.gather(requests, (all, out) -> {
            StringBuilder digits = new StringBuilder();
            all.forEach(reply -> digits.append(password(reply)));
            out.bulk(digits.substring(0, (int) (bits + 3) / 4));
        }));
    }

    private static String password(Reply reply) {
        return reply.items().get(0).line().words().get(1);
    }
}
