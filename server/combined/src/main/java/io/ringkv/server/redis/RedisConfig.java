package io.ringkv.server.redis;

import io.ringkv.model.settings.RedisParameter;
import io.ringkv.model.settings.Setting;
import io.ringkv.redis.state.SavePoints;
import io.ringkv.runtime.process.Problems;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Model.CommandSpec;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;

/**
 * What remains to be done for the directives of Redis once the server runs.
 *
 * @param users the rules of each declared user, with their passwords
 * @param admitsAnonymous whether those leave the default user without a password
 * @param savePoints null without a {@code save} directive
 * @param notes lines for the log, about directives that have no effect
 */
public record RedisConfig(
        Map<String, List<String>> users,
        boolean admitsAnonymous,
        Map<Setting, String> settings,
        RedisFiles files,
        @Nullable SavePoints savePoints,
        List<String> notes) {
    /** Applies each directive, notes that it has no effect, or adds a problem. */
    static RedisConfig of(
            Directives directives,
            RedisFiles files,
            CommandSpec command,
            String dataDirName,
            Problems problems) {
        List<String> notes = new ArrayList<>();
        OptionDefaults options = new OptionDefaults(command, problems, notes::add);
        new ListenerDirectives(directives, options, notes::add).apply();
        UserDirectives users = new UserDirectives(directives, problems, notes::add);
        Map<String, List<String>> rules = users.read();
        if (files.missingDir() != null) {
            notes.add("the directory " + files.missingDir() + " does not exist");
        }
        options.set("--data-dir", files.dir().resolve(dataDirName).toString(), null);
        durability(directives, options);
        List<String> unused = new ArrayList<>();
        Map<Setting, String> settings = settings(directives, unused);
        SavePoints savePoints = savePoints(directives);
        reportOthers(directives, unused, notes);
        return new RedisConfig(rules, users.admitsAnonymous(), settings, files, savePoints, notes);
    }

    private static @Nullable SavePoints savePoints(Directives directives) {
        SavePoints all = null;
        for (Directive line : directives.takeAll(each -> each.name().equals("save"))) {
            try {
                SavePoints more = SavePoints.parse(line.value());
                all = all == null || more.isEmpty() ? more : all.plus(more);
            } catch (IllegalArgumentException e) {
                directives.refuse(line, String.valueOf(e.getMessage()));
            }
        }
        return all;
    }

    /**
     * Only a line that asks for less lowers the durability. The lowest is {@code interval}: it is as fast as {@code os}, and
     * RingKV logs every write in any case.
     */
    private static void durability(Directives directives, OptionDefaults options) {
        Directive sync = directives.peek("appendfsync");
        Directive log = directives.peek("appendonly");
        boolean syncsAlways =
                directives.takeChoice("appendfsync", "always", "everysec", "no").equals("always");
        boolean logs = directives.takeChoice("appendonly", "yes", "no").equals("yes");
        if (sync != null) {
            options.set("--durability", syncsAlways ? "fsync" : "interval", sync);
        } else if (!logs) {
            options.set("--durability", "interval", log);
        }
    }

    private static Map<Setting, String> settings(Directives directives, List<String> unused) {
        Map<Setting, String> settings = new EnumMap<>(Setting.class);
        for (Directive directive : directives.takeAll(
                each -> RedisParameter.exists(each.name()) && Setting.named(each.name()) != null)) {
            Setting setting = Objects.requireNonNull(Setting.named(directive.name()));
            try {
                settings.put(setting, setting.parse(directive.value()));
            } catch (IllegalArgumentException e) {
                directives.refuse(directive, "is invalid: " + e.getMessage());
            }
            if (!setting.hasEffect()) {
                unused.add(directive.name());
            }
        }
        return settings;
    }

    private static void reportOthers(
            Directives directives, List<String> unused, List<String> notes) {
        for (Directive directive : directives.takeAll(any -> true)) {
            RedisParameter parameter = RedisParameter.named(directive.name());
            if (parameter == null) {
                directives.refuse(
                        directive,
                        "is not a directive of Redis or Valkey; correct it, or write RingKV's options into --config");
            } else if (parameter.refusal(directive.value()) != null) {
                directives.refuse(
                        directive, "cannot be applied: " + parameter.refusal(directive.value()));
            } else if (parameter.advice().isEmpty() || !parameter.isAlwaysHarmless()) {
                unused.add(directive.name());
            } else {
                notes.add(directive.name() + " has no effect here: " + parameter.advice());
            }
        }
        if (!unused.isEmpty()) {
            notes.add("these directives have no effect here: "
                    + String.join(", ", new TreeSet<>(unused)));
        }
    }

    @Override
    public String toString() {
        return "the configuration of Redis";
    }
}
