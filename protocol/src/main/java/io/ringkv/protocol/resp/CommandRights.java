package io.ringkv.protocol.resp;

import io.ringkv.protocol.access.AclCommand;
import io.ringkv.protocol.access.AclTable;
import io.ringkv.protocol.access.Denial;
import io.ringkv.protocol.access.Login;
import io.ringkv.protocol.access.User;
import io.ringkv.protocol.value.WholeNumber;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Judges the commands of Redis clients, and of their scripts, by the rights of their user. */
final class CommandRights {
    static final String LOGIN_NEEDED = "NOAUTH Authentication required.";

    private CommandRights() {}

    /** @throws RespException if the user of the connection may not run the command */
    static void require(Call call, RespCommand command) throws RespException {
        if (!call.login().users().areKnown() && command != RespCommand.QUIT) {
            throw new RespException("LOADING " + Login.USERS_UNKNOWN);
        }
        if (!call.login().isKnown()) {
            if (!command.flags().contains("no_auth")) {
                call.transaction().spoil();
                throw new RespException(LOGIN_NEEDED);
            }
            return;
        }
        Denial denial = denial(call.login().user(), call, command, 0);
        if (denial != null) {
            call.transaction().spoil();
            throw new RespException(
                    denial.key() == null
                            ? "NOPERM this user has no permissions to run the '"
                                    + denial.command().name() + "' command"
                            : "NOPERM this user has no permissions to access one of the keys used as"
                                    + " arguments");
        }
    }

    /**
     * Returns why a user may not run a command, or null.
     *
     * @param from the place of the command's name among the arguments
     */
    static @Nullable Denial denial(User user, Call call, RespCommand command, int from) {
        return user.denial(
                right(call, command, from),
                keys(call, command, from),
                isSetWithGet(call, command, from));
    }

    private static AclCommand right(Call call, RespCommand command, int from) {
        AclCommand part = call.count() > from + 1
                ? AclTable.find(command.lower() + "|" + call.word(from + 1))
                : null;
        return part == null ? AclTable.get(command.lower()) : part;
    }

    private static List<byte[]> keys(Call call, RespCommand command, int from) {
        return switch (command) {
            case EVAL, EVALSHA, EVAL_RO, EVALSHA_RO -> keysOfScript(call, from);
            default -> command.keysIn(call, from);
        };
    }

    /** A wrong number of keys is refused by the command itself. */
    private static List<byte[]> keysOfScript(Call call, int from) {
        byte[] number = call.bytes(from + 2);
        long count = WholeNumber.isNumber(number) ? WholeNumber.parse(number) : 0;
        List<byte[]> keys = new ArrayList<>();
        for (int i = from + 3; i < call.count() && keys.size() < count; i++) {
            keys.add(call.bytes(i));
        }
        return keys;
    }

    /** With this option SET answers with the old value. */
    private static boolean isSetWithGet(Call call, RespCommand command, int from) {
        boolean found = false;
        for (int i = from + 3; i < call.count() && command == RespCommand.SET; i++) {
            found |= call.word(i).equals("get");
        }
        return found;
    }

    /** Returns the words that refuse a command of a script, or null. */
    static @Nullable String refusalInScript(User user, Call call) {
        RespCommand command = Objects.requireNonNull(RespCommand.find(call.bytes(0)));
        Denial denial = denial(user, call, command, 0);
        if (denial == null) {
            return null;
        }
        return denial.key() == null
                ? "ERR The user executing the script can't run this command or subcommand"
                : "ERR The user executing the script can't access at least one of the keys mentioned"
                        + " in the command arguments";
    }
}
