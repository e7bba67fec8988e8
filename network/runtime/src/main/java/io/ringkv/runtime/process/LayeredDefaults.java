package io.ringkv.runtime.process;

import io.ringkv.model.settings.RedisParameter;
import io.ringkv.runtime.text.WhiteSpace;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.IDefaultValueProvider;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Finds the value of an option that is not on the command line. For example, {@code --data-dir} comes from the variable
 * {@code KV_DATA_DIR}, then from {@code data-dir} in the {@code --config} file, then from its default. Empty variables
 * are ignored, as are those that Kubernetes sets for a service named kv.
 */
public final class LayeredDefaults implements IDefaultValueProvider {
    /** Matches what Kubernetes sets for a service named kv: {@code KV_PORT=tcp://10.0.0.7:5000}. */
    private static final String SERVICE_LINK_PATTERN = "(?i)(tcp|udp|sctp)://.*";

    private static final String CONFIG = "--config";

    /** @param from the variable or the file, for errors */
    private record Default(String value, String from) {}

    private final Map<String, Default> values = new LinkedHashMap<>();

    private LayeredDefaults() {}

    /** Returns null if the file cannot be read, because it is then unknown which options are missing. */
    static @Nullable LayeredDefaults read(
            CommandSpec command,
            String[] args,
            Map<String, String> environment,
            Problems problems) {
        LayeredDefaults defaults = new LayeredDefaults();
        if (!isGiven(CONFIG, args)) {
            problems.recordSource(CONFIG, "KV_CONFIG");
        }
        String path = configFile(args, environment);
        if (path != null && !defaults.addFile(command, path, problems)) {
            return null;
        }
        for (OptionSpec option : command.options()) {
            String name = option.longestName();
            String variable = "KV_" + name.substring(2).toUpperCase(Locale.ROOT).replace('-', '_');
            String value = variable(environment, variable);
            if (value != null) {
                defaults.values.put(name, new Default(value, variable));
            }
        }
        for (String name : List.of("REQUIREPASS", "ACLFILE")) {
            // Ignoring it would leave the server without the password that it was meant to have.
            if (variable(environment, "KV_" + name) != null) {
                problems.add("KV_" + name
                        + " is set, but the options of Redis cannot be variables; give --"
                        + name.toLowerCase(Locale.ROOT) + " to kv server, and unset it");
            }
        }
        defaults.values.keySet().removeIf(name -> isGiven(name, args));
        defaults.values.replaceAll((name, given) -> {
            problems.recordSource(name, given.from);
            return new Default(OptionValue.read(name, given.value, problems), given.from);
        });
        return defaults;
    }

    /** Whether the option is on the command line, which takes precedence. */
    private static boolean isGiven(String option, String... args) {
        return Arrays.stream(args)
                .anyMatch(word -> word.equals(option) || word.startsWith(option + "="));
    }

    /** Returns false if the file cannot be read. */
    private boolean addFile(CommandSpec command, String path, Problems problems) {
        String file = CONFIG + "=" + path;
        try {
            ConfigFile.read(Path.of(path)).forEach((key, value) -> {
                if (command.findOption("--" + key) == null || key.equals("config")) {
                    problems.add(file + " has the key '" + key + "', which is not an option of "
                            + command.qualifiedName()
                            + (RedisParameter.exists(key)
                                    ? ", but of Redis; " + UsageProblem.adviceForRedis(key)
                                    : "; correct or remove it"));
                } else {
                    values.put("--" + key, new Default(value, file));
                }
            });
            return true;
        } catch (IOException e) {
            problems.add(file + " cannot be read: " + FileProblem.whyAndWhatToDo(e));
        } catch (IllegalArgumentException e) {
            problems.add(file + " is not a properties file: " + e.getMessage()
                    + "; write lines such as port=5001");
        }
        return false;
    }

    private static @Nullable String configFile(String[] args, Map<String, String> environment) {
        String found = variable(environment, "KV_CONFIG");
        for (int i = 0; i < args.length; i++) {
            if (args[i].startsWith(CONFIG + "=")) {
                found = args[i].substring(CONFIG.length() + 1);
            } else if (args[i].equals(CONFIG)
                    && i + 1 < args.length
                    && !args[i + 1].startsWith("-")) {
                found = args[i + 1];
            }
        }
        return found == null ? null : WhiteSpace.strip(found);
    }

    private static @Nullable String variable(Map<String, String> environment, String name) {
        String value = environment.getOrDefault(name, "");
        boolean isServiceLink = name.endsWith("_PORT") && value.matches(SERVICE_LINK_PATTERN);
        return WhiteSpace.strip(value).isEmpty() || isServiceLink ? null : value;
    }

    @Override
    public @Nullable String defaultValue(ArgSpec argument) {
        Default given = argument instanceof OptionSpec option
                        && !option.usageHelp()
                        && !option.versionHelp()
                ? values.get(option.longestName())
                : null;
        return given == null ? null : given.value;
    }
}
