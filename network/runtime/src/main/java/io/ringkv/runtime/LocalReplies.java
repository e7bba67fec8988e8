package io.ringkv.runtime;

import io.ringkv.model.actor.NodesOnly;
import io.ringkv.model.cluster.LiveCopy;
import io.ringkv.model.settings.Setting;
import io.ringkv.model.settings.Settings;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.VerbHelp;
import io.ringkv.redis.RedisCommands;
import io.ringkv.redis.command.Command;
import io.ringkv.runtime.auth.PasswordHash;
import io.ringkv.runtime.stats.Activity;
import io.ringkv.runtime.stats.ClientCounts;
import io.ringkv.runtime.stats.CommandCounts;
import io.ringkv.runtime.stats.Latencies;
import io.ringkv.runtime.stats.ProcessInfo;
import io.ringkv.runtime.stats.RequestCounts;
import io.ringkv.runtime.stats.SlowLog;

import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Handles the requests that are the same for every kind of process, without involving the actor. The replies come from
 * the verb table and from the transport's statistics.
 */
final class LocalReplies {
    private static final Reply NO_LOG_LEVELS =
            Reply.error(ErrorCode.UNSUPPORTED, "the logging library of this process has no levels");

    /** The section of INFO that generates a random password. */
    private static final String PASSWORD = "password";

    private static final int PASSWORD_BYTES = 32;

    private final SlowLog slowLog;
    private final Latencies latencies;
    private final ClientCounts clients;
    private final RequestCounts counts;
    private final CommandCounts commands;
    private final Activity activity;
    private final ConnectionLimit limit;
    private Settings settings = Settings.NONE;

    LocalReplies(
            SlowLog slowLog,
            Latencies latencies,
            ClientCounts clients,
            RequestCounts counts,
            CommandCounts commands,
            Activity activity,
            ConnectionLimit limit) {
        this.limit = limit;
        this.activity = activity;
        this.counts = counts;
        this.commands = commands;
        this.clients = clients;
        this.slowLog = slowLog;
        this.latencies = latencies;
    }

    /**
     * Returns the reply, or null for a request that the actor handles.
     *
     * @param trusted whether the sender may change this process's settings
     */
    @Nullable
    Reply replyTo(Request request, boolean trusted) {
        return switch (request.verb()) {
            case HELP -> help(request);
            case INFO -> info(request);
            case QUIT -> Reply.ok();
            case SLOWLOG -> slowLog.reply(request);
            case HISTORY -> activity.history().reply(request);
            case EVENTS -> activity.events().reply(request);
            case HOT_KEYS ->
                request.has(Option.CROSS_SLOT)
                        ? activity.prefixes().reply(System.nanoTime())
                        : activity.hotKeys().reply(System.nanoTime());
            case LOG_LEVEL -> usesLogback() ? LogLevels.set(request, trusted) : NO_LOG_LEVELS;
            case RUN_AS -> NodesOnly.refusal(Verb.RUN_AS);
            case AUTH ->
                Reply.error(
                        ErrorCode.UNSUPPORTED,
                        "servers have no users; they prove the cluster's secret with HELLO");
            default -> request.verb().supported() ? null : unsupported(request.verb());
        };
    }

    /** Returns each setting that has a value here. */
    private Reply settings() {
        Settings values = slowLog.withDefaults(settings)
                .with(Setting.MAXCLIENTS, Integer.toString(limit.clientsMax()));
        List<Item> items = new ArrayList<>();
        for (Setting setting : Setting.values()) {
            String value = values.find(setting);
            if (value != null && setting.isListed()) {
                items.add(Item.of(setting.toString(), value));
            }
        }
        return Reply.ok().withItems(items).with("section", Settings.SECTION);
    }

    void use(Settings current) {
        settings = current;
    }

    private @Nullable Reply info(Request info) {
        String section =
                info.arguments().isEmpty() ? "" : info.argument(0).toLowerCase(Locale.ROOT);
        return switch (section) {
            case ProcessInfo.SECTION -> ProcessInfo.reply(clients, limit.items());
            case Settings.SECTION -> settings();
            case LiveCopy.SECTION ->
                Reply.ok()
                        .withItems(activity.server().liveCopies().stream()
                                .map(LiveCopy::toItem)
                                .toList())
                        .with("section", LiveCopy.SECTION);
            case PASSWORD ->
                Reply.ok().withItem(Item.of(PASSWORD, PasswordHash.randomHex(PASSWORD_BYTES)));
            case CommandCounts.SECTION ->
                commands.reply().with(CommandCounts.REQUESTS_FIELD, counts.total());
            case Latencies.SECTION -> latencies.reply(System.nanoTime());
            default -> null;
        };
    }

    private static Reply unsupported(Verb verb) {
        return Reply.error(
                ErrorCode.UNSUPPORTED,
                verb + " is not supported by this version; HELP lists the supported commands");
    }

    private static Reply help(Request request) {
        if (request.arguments().isEmpty()) {
            return list();
        }
        String name = request.argument(0);
        Verb verb = Verb.named(name);
        Command command =
                verb == null || !verb.supported() ? RedisCommands.TABLE.named(name) : null;
        if (command != null) {
            return help(command);
        }
        if (verb == null) {
            Verb suggestion = Verb.nearest(name);
            return Reply.error(
                    ErrorCode.UNKNOWN_COMMAND,
                    "there is no such command"
                            + (suggestion == null
                                    ? "; HELP lists them all"
                                    : "; HELP " + suggestion + "?"));
        }
        VerbHelp help = verb.help();
        List<Item> items = new ArrayList<>();
        items.add(Item.of("SYNTAX").withText(help.syntax()));
        items.add(Item.of("DOES").withText(help.summary()));
        items.add(Item.of("EXAMPLE").withText(help.example()));
        help.reply().lines().forEach(line -> items.add(Item.of("REPLY").withText(line)));
        if (verb == Verb.CALL) {
            RedisCommands.TABLE
                    .commands()
                    .forEach(each ->
                            items.add(Item.of("COMMAND", each.title()).withText(each.summary())));
        }
        return Reply.ok().withItems(items);
    }

    private static Reply help(Command command) {
        List<Item> items = new ArrayList<>();
        for (Command each :
                command.subcommands().isEmpty() ? List.of(command) : command.subcommands()) {
            items.add(Item.of("SYNTAX").withText(each.syntax()));
            items.add(Item.of("DOES").withText(each.summary()));
        }
        return Reply.ok().withItems(items);
    }

    private static Reply list() {
        List<Item> items = new ArrayList<>();
        for (Verb verb : Verb.values()) {
            if (verb.supported() && verb.role() != Verb.Role.NODE) {
                items.add(Item.of(verb.name()).withText(verb.help().summary()));
            }
        }
        return Reply.ok().withItems(items);
    }

    /** Goes by the name, because an application that embeds a server may not have Logback's classes. */
    private static boolean usesLogback() {
        return LoggerFactory.getILoggerFactory().getClass().getName().startsWith("ch.qos.logback.");
    }
}
