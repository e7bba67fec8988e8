package io.ringkv.protocol.resp;

import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.access.AclCommand;
import io.ringkv.protocol.access.AclTable;
import io.ringkv.protocol.access.BadRuleException;
import io.ringkv.protocol.access.Denial;
import io.ringkv.protocol.access.PasswordRule;
import io.ringkv.protocol.access.StoredPassword;
import io.ringkv.protocol.access.User;
import io.ringkv.protocol.access.Users;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** ACL: users and their rights. */
final class AclCommands {
    private static final int PASSWORD_BITS = 256;
    private static final int PASSWORD_BITS_MAX = 4096;

    private AclCommands() {}

    static void acl(Call call) throws RespException {
        switch (call.word(1)) {
            case "cat" -> cat(call);
            case "deluser" -> deleteUser(call);
            case "dryrun" -> dryRun(call);
            case "genpass" -> generatePassword(call);
            case "getuser" -> getUser(call);
            case "list" -> {
                requireCount(call, 2);
                texts(call, all(call).map(user -> "user " + user).toList());
            }
            case "setuser" -> setUser(call);
            case "users" -> {
                requireCount(call, 2);
                texts(call, all(call).map(User::name).toList());
            }
            case "whoami" -> {
                requireCount(call, 2);
                String name = call.login().user().name();
                call.answer(to -> to.bulk(name));
            }
            default -> throw RespCommand.unknownSubcommand(call);
        }
    }

    private static Stream<User> all(Call call) {
        return call.login().users().all().stream();
    }

    private static void requireCount(Call call, int count) throws RespException {
        if (call.count() != count) {
            throw wrongNumber(call);
        }
    }

    private static void requireAtLeast(Call call, int count) throws RespException {
        if (call.count() < count) {
            throw wrongNumber(call);
        }
    }

    private static RespException wrongNumber(Call call) {
        return RespCommand.wrongNumber("acl|" + call.word(1));
    }

    private static void texts(Call call, List<String> texts) {
        call.answer(to -> {
            to.array(texts.size());
            texts.forEach(to::bulk);
        });
    }

    private static void cat(Call call) throws RespException {
        if (call.count() == 2) {
            texts(call, AclTable.categories());
            return;
        }
        requireCount(call, 3);
        if (!AclTable.categories().contains(call.word(2))) {
            throw new RespException("ERR Unknown category '" + call.text(2) + "'");
        }
        texts(
                call,
                AclTable.ofCategory(call.word(2)).stream().map(AclCommand::name).toList());
    }

    private static void getUser(Call call) throws RespException {
        requireCount(call, 3);
        User user = call.login().users().find(call.text(2));
        if (user == null) {
            call.answer(RespWriter::nothing);
            return;
        }
        call.answer(to -> {
            to.map(6);
            to.bulk("flags");
            to.set(user.flags().size());
            user.flags().forEach(to::bulk);
            to.bulk("passwords");
            to.array(user.passwords().size());
            user.passwords().stream().map(StoredPassword::label).forEach(to::bulk);
            to.bulk("commands");
            to.bulk(user.commandRules());
            to.bulk("keys");
            to.bulk(user.keyRules());
            to.bulk("channels");
            to.bulk(user.channelRules());
            to.bulk("selectors");
            to.array(0);
        });
    }

    private static void setUser(Call call) throws RespException {
        requireAtLeast(call, 3);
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
            Users unused = call.login().users().with(name, PasswordRule.others(rules));
        } catch (BadRuleException e) {
            throw new RespException(
                    "ERR Error in ACL SETUSER modifier '" + e.rule() + "': " + e.why());
        }
        call.ask(request, Answers.OK);
    }

    private static void deleteUser(Call call) throws RespException {
        requireAtLeast(call, 3);
        Request.Builder request = Request.builder(Verb.DELETE_USER);
        for (int i = 2; i < call.count(); i++) {
            if (call.text(i).equals(User.DEFAULT)) {
                throw new RespException("ERR The 'default' user cannot be removed");
            }
            request.argument(call.bytes(i));
        }
        call.ask(request, Answers.number("deleted"));
    }

    private static void dryRun(Call call) throws RespException {
        requireAtLeast(call, 4);
        User user = call.login().users().find(call.text(2));
        if (user == null) {
            throw new RespException("ERR User '" + call.text(2) + "' not found");
        }
        RespCommand command = RespCommand.find(call.bytes(3));
        if (command == null) {
            throw new RespException("ERR Command '" + call.text(3) + "' not found");
        }
        if (!command.takes(call.count() - 3)) {
            throw RespCommand.wrongNumber(command.lower());
        }
        Denial denial = CommandRights.denial(user, call, command, 3);
        if (denial == null) {
            call.ok();
            return;
        }
        byte[] key = denial.key();
        call.answer(to -> to.bulk(
                key == null
                        ? "This user has no permissions to run the '"
                                + denial.command().name() + "' command"
                        : "This user has no permissions to access the '"
                                + new String(key, StandardCharsets.UTF_8)
                                + "' key"));
    }

    /** The process has the random bits, and gives 256 at a time. */
    private static void generatePassword(Call call) throws RespException {
        if (call.count() > 3) {
            throw wrongNumber(call);
        }
        long bits = call.count() == 2 ? PASSWORD_BITS : call.number(2);
        if (bits <= 0 || bits > PASSWORD_BITS_MAX) {
            throw new RespException("ERR ACL GENPASS argument must be the number of bits for the"
                    + " output password, a positive number up to " + PASSWORD_BITS_MAX);
        }
        int parts = (int) (bits + PASSWORD_BITS - 1) / PASSWORD_BITS;
        Request part = Request.builder(Verb.INFO).argument("password").build();
        List<Request> requests = Collections.nCopies(parts, part);
        call.ask(requests, Answers.gathered(requests, (all, to) -> {
            StringBuilder digits = new StringBuilder();
            all.forEach(reply -> digits.append(password(reply)));
            to.bulk(digits.substring(0, (int) (bits + 3) / 4));
        }));
    }

    private static String password(Reply reply) {
        return reply.items().get(0).line().words().get(1);
    }
}
