package io.ringkv.cli.command.help;

import io.ringkv.cli.command.invocation.Subcommand;
import io.ringkv.options.ExitCode;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.util.Objects;

/** {@code kv completion}: writes a shell completion script for the commands and options of this build. */
@Command(
        name = "completion",
        description = "Writes a completion script for bash, zsh, fish or PowerShell.",
        footer = {
            "",
            "bash:        source <(kv completion bash)",
            "zsh:         source <(kv completion zsh)",
            "fish:        kv completion fish | source",
            "PowerShell:  kv completion powershell | Out-String | Invoke-Expression"
        })
public final class CompletionCommand extends Subcommand {
    enum Target {
        bash,
        zsh,
        fish,
        powershell
    }

    @Spec
    private @Nullable CommandSpec spec;

    @Parameters(
            paramLabel = "bash|zsh|fish|powershell",
            description = "The shell that reads the script.")
    private Target target = Target.bash;

    @Override
    public Integer call() {
        CompletionTable table = CompletionTable.of(Objects.requireNonNull(spec).parent());
        String script = switch (target) {
            case bash -> CompletionScripts.bash(table);
            case zsh -> CompletionScripts.zsh(table);
            case fish -> CompletionScripts.fish(table);
            case powershell -> CompletionScripts.powershell(table);
        };
        options().streams().out().print(script);
        return ExitCode.OK;
    }
}
