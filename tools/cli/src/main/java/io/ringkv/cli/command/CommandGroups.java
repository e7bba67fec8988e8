package io.ringkv.cli.command;

import io.ringkv.cli.bench.BenchCommand;
import io.ringkv.cli.command.admin.AcceptLossCommand;
import io.ringkv.cli.command.admin.AcknowledgeLossCommand;
import io.ringkv.cli.command.admin.ConfigCommand;
import io.ringkv.cli.command.admin.CoordinatorsCommand;
import io.ringkv.cli.command.admin.DrainCommand;
import io.ringkv.cli.command.admin.RebalanceCommand;
import io.ringkv.cli.command.admin.RemoveCommand;
import io.ringkv.cli.command.admin.SafeToStopCommand;
import io.ringkv.cli.command.admin.SetReplicasCommand;
import io.ringkv.cli.command.admin.UsersCommand;
import io.ringkv.cli.command.backup.BackupCommand;
import io.ringkv.cli.command.check.DoctorCommand;
import io.ringkv.cli.command.check.RepairCommand;
import io.ringkv.cli.command.check.VerifyCommand;
import io.ringkv.cli.command.help.CompletionCommand;
import io.ringkv.cli.command.help.HelpCommand;
import io.ringkv.cli.command.inspect.ExplainCommand;
import io.ringkv.cli.command.inspect.GossipCommand;
import io.ringkv.cli.command.inspect.LiveCopyCommand;
import io.ringkv.cli.command.inspect.LogLevelCommand;
import io.ringkv.cli.command.inspect.NodesCommand;
import io.ringkv.cli.command.inspect.RingCommand;
import io.ringkv.cli.command.inspect.SlowlogCommand;
import io.ringkv.cli.command.inspect.StatsCommand;
import io.ringkv.cli.command.inspect.StatusCommand;
import io.ringkv.cli.command.inspect.TopCommand;
import io.ringkv.cli.command.keys.AppendCommand;
import io.ringkv.cli.command.keys.BatchCommand;
import io.ringkv.cli.command.keys.CallCommand;
import io.ringkv.cli.command.keys.DeleteCommand;
import io.ringkv.cli.command.keys.ExistsCommand;
import io.ringkv.cli.command.keys.ExpireCommand;
import io.ringkv.cli.command.keys.GetCommand;
import io.ringkv.cli.command.keys.IncrCommand;
import io.ringkv.cli.command.keys.PersistCommand;
import io.ringkv.cli.command.keys.PublishCommand;
import io.ringkv.cli.command.keys.PutCommand;
import io.ringkv.cli.command.keys.SubscribeCommand;
import io.ringkv.cli.command.transfer.bulk.CountCommand;
import io.ringkv.cli.command.transfer.bulk.DeleteAllCommand;
import io.ringkv.cli.command.transfer.bulk.ExportCommand;
import io.ringkv.cli.command.transfer.bulk.FollowCommand;
import io.ringkv.cli.command.transfer.bulk.LoadCommand;
import io.ringkv.cli.command.transfer.bulk.ScanCommand;

import picocli.CommandLine;
import picocli.CommandLine.Model.UsageMessageSpec;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The subcommands of {@code kv}, grouped by task, and their list in {@code kv --help}. */
final class CommandGroups {
    private record Group(String heading, List<Class<?>> commands) {}

    private static final List<Group> GROUPS = List.of(
            new Group(
                    "Get started",
                    List.of(
                            QuickstartCommand.class,
                            ShellCommand.class,
                            HelpCommand.class,
                            CompletionCommand.class)),
            new Group(
                    "Read and write keys",
                    List.of(
                            PutCommand.class,
                            GetCommand.class,
                            DeleteCommand.class,
                            ExistsCommand.class,
                            IncrCommand.class,
                            AppendCommand.class,
                            ExpireCommand.class,
                            PersistCommand.class,
                            BatchCommand.class,
                            CallCommand.class,
                            ScanCommand.class,
                            CountCommand.class,
                            DeleteAllCommand.class)),
            new Group(
                    "Send messages, and follow changes",
                    List.of(PublishCommand.class, SubscribeCommand.class, FollowCommand.class)),
            new Group(
                    "Copy and back up data",
                    List.of(
                            ExportCommand.class,
                            LoadCommand.class,
                            BackupCommand.class,
                            LiveCopyCommand.class)),
            new Group(
                    "Inspect the cluster",
                    List.of(
                            StatusCommand.class,
                            DoctorCommand.class,
                            NodesCommand.class,
                            TopCommand.class,
                            StatsCommand.class,
                            SlowlogCommand.class,
                            ExplainCommand.class,
                            RingCommand.class,
                            GossipCommand.class,
                            BenchCommand.class)),
            new Group(
                    "Change the cluster",
                    List.of(
                            SafeToStopCommand.class,
                            DrainCommand.class,
                            RemoveCommand.class,
                            SetReplicasCommand.class,
                            RebalanceCommand.class,
                            CoordinatorsCommand.class,
                            ConfigCommand.class,
                            UsersCommand.class,
                            LogLevelCommand.class)),
            new Group(
                    "Check and recover data",
                    List.of(
                            VerifyCommand.class,
                            RepairCommand.class,
                            AcceptLossCommand.class,
                            AcknowledgeLossCommand.class)));

    private CommandGroups() {}

    /** Returns the commands in help order. */
    static List<Class<?>> all() {
        return GROUPS.stream().flatMap(group -> group.commands.stream()).toList();
    }

    /** Makes the help of {@code kv} itself show the groups, and the common options after them. */
    static void showIn(UsageMessageSpec usage) {
        usage.sectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, CommandGroups::list);
        usage.sectionKeys(List.of(
                UsageMessageSpec.SECTION_KEY_SYNOPSIS_HEADING,
                UsageMessageSpec.SECTION_KEY_SYNOPSIS,
                UsageMessageSpec.SECTION_KEY_DESCRIPTION,
                UsageMessageSpec.SECTION_KEY_COMMAND_LIST,
                UsageMessageSpec.SECTION_KEY_FOOTER,
                UsageMessageSpec.SECTION_KEY_OPTION_LIST_HEADING,
                UsageMessageSpec.SECTION_KEY_OPTION_LIST));
    }

    private static String list(CommandLine.Help help) {
        StringBuilder text = new StringBuilder();
        for (Group group : GROUPS) {
            Map<String, CommandLine.Help> commands = new LinkedHashMap<>(help.subcommands());
            commands.values()
                    .removeIf(command -> !group.commands.contains(
                            command.commandSpec().userObject().getClass()));
            if (!commands.isEmpty()) {
                text.append(help.createHeading("%n%s:%n", group.heading))
                        .append(help.commandList(commands));
            }
        }
        return text.toString();
    }
}
