package io.ringkv.server.redis;

import io.ringkv.protocol.access.RedisParameter;
import io.ringkv.protocol.access.Setting;
import io.ringkv.runtime.process.Problems;

import picocli.CommandLine.Model.CommandSpec;

import java.nio.file.Files;
import java.nio.file.Path;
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
 * @param snapshot the one of the data files that is an RDB file
 * @param dataFiles where Redis may have left its data, in the order of preference
 * @param partial whether data that cannot be loaded is left out
 * @param allowsTruncation whether an append-only file may end in the middle of a command
 * @param notes lines for the log, about directives that have no effect
 */
public record RedisConfig(
        Map<String, List<String>> users,
        boolean admitsAnonymous,
        Map<Setting, String> settings,
        Path snapshot,
        List<Path> dataFiles,
        boolean partial,
        boolean allowsTruncation,
        List<String> notes) {
    /** Applies each directive, notes that it has no effect, or adds a problem. */
    static RedisConfig of(
            Directives directives,
            CommandSpec command,
            String dataDirName,
            boolean partial,
            Problems problems) {
        List<String> notes = new ArrayList<>();
        OptionDefaults options = new OptionDefaults(command, problems, notes::add);
        new ListenerDirectives(directives, options, notes::add).apply();
        UserDirectives users = new UserDirectives(directives, problems, notes::add);
        Map<String, List<String>> rules = users.read();
        Path dir = Path.of(directives.takeValue("dir", "")).normalize();
        if (!Files.isDirectory(dir.toAbsolutePath())) {
            notes.add("the directory " + dir
                    + " does not exist, so there is no data of Redis to load");
        }
        options.set("--data-dir", dir.resolve(dataDirName).toString(), null);
        Path snapshot = dir.resolve(directives.takeValue("dbfilename", "dump.rdb"));
        List<Path> dataFiles = dataFiles(directives, dir, snapshot);
        boolean allowsTruncation =
                directives.takeChoice("aof-load-truncated", "yes", "no").equals("yes");
        durability(directives, options, notes);
        List<String> unused = new ArrayList<>();
        Map<Setting, String> settings = settings(directives, unused);
        reportOthers(directives, unused, notes);
        return new RedisConfig(
                rules,
                users.admitsAnonymous(),
                settings,
                snapshot,
                dataFiles,
                partial,
                allowsTruncation,
                notes);
    }

    private static List<Path> dataFiles(Directives directives, Path dir, Path snapshot) {
        Path logs = dir.resolve(directives.takeValue("appenddirname", "appendonlydir"));
        String logName = directives.takeValue("appendfilename", "appendonly.aof");
        Path manifest = logs.resolve(logName + ".manifest");
        Path logOfRedis6 = dir.resolve(logName);
        return directives.has("appendonly", "yes")
                ? List.of(manifest, logOfRedis6, snapshot)
                : List.of(snapshot, manifest, logOfRedis6);
    }

    private static void durability(
            Directives directives, OptionDefaults options, List<String> notes) {
        if (directives.has("appendfsync", "always")) {
            options.set("--durability", "fsync", directives.takeLast("appendfsync"));
        } else if (directives.takeChoice("appendfsync", "everysec", "no").equals("no")) {
            notes.add("appendfsync no has no effect here: see --durability");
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
