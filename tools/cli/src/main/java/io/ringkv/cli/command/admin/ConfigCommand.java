package io.ringkv.cli.command.admin;

import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.cluster.InspectCommand;
import io.ringkv.cli.command.cluster.Servers;
import io.ringkv.cli.command.invocation.FailureMessage;
import io.ringkv.cli.command.keys.CallCommand;
import io.ringkv.cli.command.output.Report;
import io.ringkv.client.KvException;
import io.ringkv.model.keys.Glob;
import io.ringkv.model.settings.Setting;
import io.ringkv.model.settings.Settings;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** {@code kv config}: shows and changes the settings of the cluster. */
@Command(
        name = "config",
        description = {
            "Shows the settings of the cluster, or changes them without a restart.",
            "A setting overrides the corresponding option of every node."
        },
        footer = {
            "",
            "  list   [PATTERN ...]; shows the values that each node uses",
            "  set    NAME VALUE [NAME VALUE ...]; changes all of them or none",
            "  reset  NAME; returns to the default, or to each node's option",
            "set, get and resetstat are the subcommands of Redis' CONFIG.",
            "",
            "Examples: kv config",
            "          kv config set maxmemory 2gb maxmemory-policy allkeys-lfu",
            "          kv config reset maxmemory"
        })
public final class ConfigCommand extends InspectCommand {
    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "list|set|reset",
            description = "What to show, or to do.")
    private String action = "list";

    @Parameters(
            index = "1..*",
            arity = "0..*",
            paramLabel = "NAME [VALUE ...]",
            description = "The settings, with their new values.")
    private List<String> words = new ArrayList<>();

    @Override
    public int inspect(ClusterClient cluster) {
        if (action.equalsIgnoreCase("list")) {
            return show(cluster, words);
        }
        if (!action.matches("(?i)reset|set|get|resetstat|rewrite|help")) {
            throw CommandException.usage(
                    "'" + action + "' is none of list, set, reset; see: kv config --help");
        }
        if (!action.equalsIgnoreCase("reset")) {
            List<byte[]> command = Stream.concat(Stream.of("CONFIG", action), words.stream())
                    .map(ConfigCommand::bytes)
                    .toList();
            return CallCommand.run(options(), cluster, CallCommand.request(command));
        }
        if (words.size() != 1) {
            throw CommandException.usage(
                    "reset takes one name; nothing was changed; write: kv config reset NAME");
        }
        Reply unused = cluster.sendChecked(
                Request.builder(Verb.SET_CONFIG).argument(words.get(0)).build());
        return ExitCode.OK;
    }

    /** Asks the nodes, because their options are the defaults of some settings. */
    private int show(ClusterClient cluster, List<String> patterns) {
        Map<Setting, Map<String, List<String>>> nodesByValue = new EnumMap<>(Setting.class);
        KvException failure = null;
        for (Servers.Server node : Servers.nodes(cluster)) {
            try {
                Request request =
                        Request.builder(Verb.INFO).argument(Settings.SECTION).build();
                for (Item item : cluster.sendChecked(request, node.address()).items()) {
                    Setting setting = Setting.named(item.word(0));
                    if (setting != null && isSelected(setting, patterns)) {
                        nodesByValue
                                .computeIfAbsent(setting, any -> new TreeMap<>())
                                .computeIfAbsent(item.word(1), any -> new ArrayList<>())
                                .add(node.name());
                    }
                }
            } catch (KvException e) {
                warn(FailureMessage.text(e, node.name() + " is left out"));
                failure = e;
            }
        }
        Report report = new Report("settings", List.of("setting", "value", "nodes"));
        nodesByValue.forEach((setting, values) -> values.forEach((value, nodes) -> report.row(
                setting.toString(), value, values.size() == 1 ? "all" : String.join(",", nodes))));
        write(report);
        if (nodesByValue.isEmpty()) {
            return failure == null ? ExitCode.NOT_FOUND : ExitCode.of(failure);
        }
        return ExitCode.OK;
    }

    /** The settings without an effect are shown only on request. */
    private static boolean isSelected(Setting setting, List<String> patterns) {
        return patterns.isEmpty()
                ? setting.hasEffect()
                : patterns.stream()
                        .map(pattern -> new Glob(bytes(pattern.toLowerCase(Locale.ROOT))))
                        .anyMatch(glob -> setting.names().stream()
                                .anyMatch(name -> glob.matches(bytes(name))));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
