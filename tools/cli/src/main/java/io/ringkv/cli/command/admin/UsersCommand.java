package io.ringkv.cli.command.admin;

import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.cluster.InspectCommand;
import io.ringkv.cli.command.output.Report;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

import java.util.ArrayList;
import java.util.List;

/** {@code kv users}: lists the users, sets one, or deletes some. */
@Command(
        name = "users",
        description = {
            "Lists the users, creates or changes one, or deletes some.",
            "Rules are those of Redis' ACL, and apply from left to right."
        },
        footer = {
            "",
            "  list    shows the users with their rules",
            "  set     NAME [RULE ...]; a new user is off and may do nothing",
            "  delete  NAME ...; closes their connections",
            "",
            "  on off nopass resetpass         whether, and how, the user can log in",
            "  ~PATTERN %%R~PATTERN resetkeys   the keys; %%R~ may be read, %%W~ written",
            "  +get -get +@read -@dangerous    commands and categories; @admin is for",
            "                                  changes of the cluster and of users",
            "  '(~log:* +xadd)'                a selector: further, separate permissions",
            "Write -- before rules that begin with a minus: kv users set -- app -get",
            "",
            "Examples: kv users set app on ~app:* +@read +@write --new-password",
            "          kv users set default off"
        })
public final class UsersCommand extends InspectCommand {
    /** The actions, in lower case as users type them. */
    private enum Action {
        list,
        set,
        delete
    }

    @Mixin
    private final NewPassword newPassword = new NewPassword();

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "list|set|delete",
            description = "What to show, or to do.")
    private Action action = Action.list;

    @Parameters(
            index = "1..*",
            arity = "0..*",
            paramLabel = "NAME [RULE ...]",
            description = "The user, and the rules to set.")
    private @Nullable List<String> words;

    @Override
    public int inspect(ClusterClient cluster) {
        List<String> given = words == null ? List.of() : words;
        if (action == Action.set) {
            if (given.isEmpty()) {
                throw missingUser("set app on ~app:* +@read");
            }
            List<String> rules = newPassword.addedTo(given, options(), this::warn);
            printWarnings(cluster.sendChecked(request(Verb.SET_USER, rules)));
            if (options().streams().terminal()) {
                warn("user " + given.get(0) + " is set; kv users shows the rules");
            }
            return ExitCode.OK;
        }
        newPassword.rejectIfGiven();
        if (action == Action.delete) {
            if (given.isEmpty()) {
                throw missingUser("delete app");
            }
            Reply deleted = cluster.sendChecked(request(Verb.DELETE_USER, given));
            printWarnings(deleted);
            if (deleted.longField("deleted", 0) < given.size()) {
                warn("of " + given.size() + " users, " + deleted.field("deleted")
                        + " existed; kv users lists the others");
                return ExitCode.NOT_FOUND;
            }
            return ExitCode.OK;
        }
        if (!given.isEmpty()) {
            throw CommandException.usage(
                    "list takes no user, so '" + given.get(0) + "' does nothing; leave it out");
        }
        write(list(cluster.sendChecked(Request.of(Verb.LIST_USERS))));
        return ExitCode.OK;
    }

    private void printWarnings(Reply changed) {
        String missing = changed.field("missing");
        if (missing != null) {
            warn("the change is made, and these nodes have not confirmed it: " + missing
                    + ". Until they reach another server, they keep the previous users");
        }
    }

    private static CommandException missingUser(String example) {
        return CommandException.usage("no user is named; write: kv users " + example);
    }

    private static Request request(Verb verb, List<String> words) {
        Request.Builder request = Request.builder(verb);
        words.forEach(request::argument);
        return request.build();
    }

    private static Report list(Reply reply) {
        Report report = new Report("users", new ArrayList<>(List.of("user", "rules")));
        for (Item item : reply.items()) {
            report.row(item.word(1), item.line().text());
        }
        return report;
    }
}
