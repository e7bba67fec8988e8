package io.ringkv.redis.server;

import static io.ringkv.redis.command.Declaration.container;
import static io.ringkv.redis.command.Declaration.local;
import static io.ringkv.redis.command.Flag.ADMIN;
import static io.ringkv.redis.command.Flag.LOADING;
import static io.ringkv.redis.command.Flag.NOSCRIPT;
import static io.ringkv.redis.command.Flag.SECRET;
import static io.ringkv.redis.command.Flag.STALE;
import static io.ringkv.redis.session.SessionHandler.session;

import io.ringkv.hashing.Slots;
import io.ringkv.model.access.Catalog;
import io.ringkv.model.access.Login;
import io.ringkv.model.access.PasswordRule;
import io.ringkv.model.access.PermissionSet;
import io.ringkv.model.access.User;
import io.ringkv.model.keys.Glob;
import io.ringkv.model.settings.RedisParameter;
import io.ringkv.model.settings.Setting;
import io.ringkv.model.settings.Settings;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.CommandGroup;
import io.ringkv.redis.session.Call;
import io.ringkv.redis.session.ClientState;
import io.ringkv.redis.session.ReplyHandlers;
import io.ringkv.redis.state.NodeReport;
import io.ringkv.redis.state.SavePoints;
import io.ringkv.redis.wire.RespException;

import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** {@code CONFIG}. */
public final class ConfigCommands {
    public static final List<Command> ALL = CommandGroup.SERVER.of(container(
                    "CONFIG",
                    session("GET pattern...", -3, ConfigCommands::get)
                            .flags(ADMIN)
                            .summary("Returns the settings that this node uses."),
                    session("SET (parameter value)...", -4, ConfigCommands::set)
                            .flags(ADMIN, SECRET)
                            .summary("Changes settings of the whole cluster, durably."),
                    session("RESETSTAT", 2, ConfigCommands::resetStatistics)
                            .flags(ADMIN)
                            .summary("Resets the counters that INFO reports for this node."),
                    local("REWRITE", 2, (args, nowMs, out) -> out.ok())
                            .flags(ADMIN)
                            .summary("Has no effect. CONFIG SET is durable, except for save."))
            .flags(NOSCRIPT, LOADING, STALE)
            .summary("Reads and changes settings."));

    private static final int PATTERN_BYTES_MAX = 256;

    private static final Pattern PATH =
            Pattern.compile(".*(file|filename|dir|dirname)|unixsocket|loadmodule|include");

    /** The values of {@code appendonly} and {@code appendfsync}, from the weakest. */
    private static final List<String> DURABILITIES = List.of("no", "everysec", "always", "yes");

    private ConfigCommands() {}

    /** Returns the parameters of Redis that are no settings of the cluster. Some clients set them to these values when they connect. */
    private static Map<String, String> fixedParameters(ClientState client) {
        Map<String, String> parameters = new TreeMap<>(client.server().startParameters());
        parameters.putAll(client.server().snapshotSaves().parameters());
        parameters.put("cluster-enabled", client.clusterMode() ? "yes" : "no");
        parameters.put("databases", Integer.toString(Slots.DATABASES));
        return parameters;
    }

    private static void get(Call call) throws RespException {
        if (call.count() > Verb.SET_CONFIG.shape().max()
                || call.args().from(2).stream()
                        .anyMatch(pattern -> pattern.length > PATTERN_BYTES_MAX)) {
            throw new RespException("ERR there are too many patterns, or one is too long");
        }
        List<Glob> patterns = IntStream.range(2, call.count())
                .mapToObj(i -> new Glob(call.option(i).getBytes(StandardCharsets.UTF_8)))
                .toList();
        ClientState client = call.client();
        call.send(
                Request.builder(Verb.INFO).argument(Settings.SECTION),
                ReplyHandlers.single((settings, out) -> {
                    Map<String, String> matching = fixedParameters(client);
                    for (Item item : settings.items()) {
                        Setting setting = Setting.named(item.word(0));
                        if (setting != null) {
                            setting.names().forEach(name -> matching.put(name, item.word(1)));
                        }
                    }
                    matching.keySet()
                            .removeIf(name -> patterns.stream()
                                    .noneMatch(glob ->
                                            glob.matches(name.getBytes(StandardCharsets.UTF_8))));
                    out.map(matching.size());
                    matching.forEach((name, value) -> {
                        out.bulk(name);
                        out.bulk(value);
                    });
                }));
    }

    private static void set(Call call) throws RespException {
        if (call.count() % 2 != 0) {
            throw RespException.wrongArity(call.args().name());
        }
        Map<Setting, String> changes = new EnumMap<>(Setting.class);
        String password = null;
        SavePoints savePoints = null;
        for (int i = 2; i < call.count(); i += 2) {
            Setting setting = Setting.named(call.text(i));
            try {
                if (call.option(i).equals("requirepass")) {
                    password = call.text(i + 1);
                } else if (call.option(i).equals("save")) {
                    savePoints = SavePoints.parse(call.text(i + 1));
                } else if (setting == null || !setting.isListed()) {
                    requireNoEffect(call, i);
                } else if (changes.put(setting, setting.parse(call.text(i + 1))) != null) {
                    throw new IllegalArgumentException("duplicate parameter");
                }
            } catch (IllegalArgumentException e) {
                throw new RespException("ERR CONFIG SET failed (possibly related to argument '"
                        + call.text(i) + "') - " + e.getMessage());
            }
        }
        if (password != null && !changes.isEmpty()) {
            throw new RespException(
                    "ERR requirepass cannot change atomically with other settings; nothing was changed. Send it in a CONFIG SET of its own");
        }
        if (password != null) {
            setPassword(call, password);
        } else if (changes.isEmpty()) {
            call.ok();
        } else {
            change(call, changes);
        }
        if (savePoints != null) {
            call.client().server().snapshotSaves().choose(savePoints);
        }
    }

    private static boolean mayAlso(Call call, Predicate<PermissionSet> other) {
        return call.login()
                .user()
                .allows(permissions ->
                        permissions.may(call.args().command().acl()) && other.test(permissions));
    }

    private static void setPassword(Call call, String password) throws RespException {
        Login login = call.login();
        if (!mayAlso(call, permissions -> permissions.may(Catalog.CHANGE_USERS))) {
            throw new RespException("NOPERM requirepass needs the permission +acl|setuser");
        }
        // As in Redis, the connection that sets the password does not have to send it.
        login.logInAs(login.user());
        Request.Builder request = Request.builder(Verb.SET_USER).argument(User.DEFAULT);
        PasswordRule.ofRequirepass(password).forEach(request::argument);
        call.send(request, ReplyHandlers.OK);
    }

    private static void change(Call call, Map<Setting, String> changes) throws RespException {
        if (changes.keySet().stream().anyMatch(Setting::concernsBackups)
                && !mayAlso(
                        call, permissions -> AdminPermissions.backupDenial(permissions) == null)) {
            throw new RespException(
                    "NOPERM the settings of backups need the permission +backup, and read access to all keys");
        }
        Request.Builder request = Request.builder(Verb.SET_CONFIG);
        changes.forEach((setting, value) -> {
            request.argument(setting.toString());
            request.argument(value);
        });
        call.send(request, ReplyHandlers.OK);
    }

    private static void requireNoEffect(Call call, int i) throws RespException {
        String name = call.option(i);
        String value = call.text(i + 1);
        RedisParameter parameter = RedisParameter.named(name);
        if (parameter == null) {
            throw new RespException("ERR Unknown option or number of arguments for CONFIG SET - '"
                    + call.text(i) + "'");
        }
        if (PATH.matcher(name).matches()) {
            throw new IllegalArgumentException("can't set protected config");
        }
        String refusal = parameter.refusal(value);
        String actual = fixedParameters(call.client()).get(name);
        if (refusal == null
                && (name.equals("appendonly") || name.equals("appendfsync"))
                && DURABILITIES.indexOf(call.option(i + 1))
                        > DURABILITIES.indexOf(Objects.requireNonNullElse(actual, "no"))) {
            throw new IllegalArgumentException(
                    "can't set immutable config: this server is less durable; start it with --durability fsync and a store on disk");
        }
        if (refusal != null && !value.equalsIgnoreCase(actual)) {
            throw new IllegalArgumentException(
                    parameter.isAlwaysHarmless()
                            ? refusal
                            : "can't set immutable config: " + refusal);
        }
    }

    private static void resetStatistics(Call call) throws RespException {
        call.sendAndPause(NodeReport.REQUESTS, call.gather(NodeReport.REQUESTS, (replies, out) -> {
            call.client().server().resetStatistics(new NodeReport(replies));
            out.ok();
        }));
    }
}
