package io.ringkv.redis.session;

import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Flag;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.request.RunAction;

import java.util.ArrayList;
import java.util.List;

/** Collects the consecutive data commands of one connection in a {@link RunAction}. */
final class Runs {
    private static final int BYTES_MAX = 64 << 10;

    /**
     * What has made the node split a run, such as an error, a slow command or spread slots, probably affects the next ones too. So this
     * many commands are sent alone for each one in that run.
     */
    private static final int ALONE_PER_SPLIT_COMMAND = 16;

    private final ClientState client;
    private int commandsAlone;

    // The open run
    private List<Args> commands = new ArrayList<>(0);
    private int commandsMax;
    private int keyCount;
    private long bytes;

    Runs(ClientState client) {
        this.client = client;
    }

    /** Whether a small command on keys can be a part of a run. A run has no options, and one output for all its commands. */
    boolean accepts(Args command) {
        return client.sendsRuns()
                && (client.isStrict() || client.database() != 0 && !client.readOnly())
                && client.tracking() == null
                && !client.noTouch()
                && !client.isSilent()
                && !command.blocks()
                && !command.command().has(Flag.NO_RUN);
    }

    boolean isOpen() {
        return !commands.isEmpty();
    }

    /** Adds a command to the open run, or opens one. Returns whether there is room for another. */
    boolean add(Args command) {
        if (commands.isEmpty()) {
            commandsAlone = Math.max(0, commandsAlone - 1);
            commandsMax = commandsAlone > 0 ? 1 : client.runCommandsMax();
            keyCount = 0;
            bytes = 0;
        }
        commands.add(command);
        keyCount += command.keys().size();
        bytes += command.size();
        return commands.size() < commandsMax && keyCount < RunAction.KEYS_MAX && bytes < BYTES_MAX;
    }

    /** Returns the request for the open run, or for its only command. The client's settings must not have changed meanwhile. */
    DataRequest close() {
        if (commands.size() == 1) {
            return RunAction.requestOf(commands.remove(0), client.database(), client.resp3());
        }
        RunAction run = new RunAction(commands, client.database(), client.resp3());
        commands = new ArrayList<>(commands.size());
        return run.toRequest();
    }

    void wasSplit(RunAction run) {
        commandsAlone = ALONE_PER_SPLIT_COMMAND * run.commands().size();
    }
}
