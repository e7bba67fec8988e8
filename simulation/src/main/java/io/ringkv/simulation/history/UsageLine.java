package io.ringkv.simulation.history;

import picocli.CommandLine;

/**
 * Creates command lines that report a usage error briefly: the command's name, the problem, and a hint to run --help.
 */
public final class UsageLine {
    private UsageLine() {}

    public static CommandLine of(Object command) {
        CommandLine line = new CommandLine(command);
        line.setParameterExceptionHandler((error, args) -> {
            line.getErr().println(line.getCommandName() + ": " + error.getMessage());
            line.getErr().println("See: " + line.getCommandName() + " --help");
            return CommandLine.ExitCode.USAGE;
        });
        return line;
    }
}
