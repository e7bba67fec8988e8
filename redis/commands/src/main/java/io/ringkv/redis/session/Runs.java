package io.ringkv.redis.session;

import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Flag;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.request.RunAction;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Collects the consecutive data commands of one connection in a {@link RunAction}. */
final class Runs {
    private static final int BYTES_MAX = 64 << 10;

    /** A common depth of pipelines. */
    private static final int INITIAL_CAPACITY = 16;

    /**
     * What has made the node split a run, such as an error, a slow command or spread slots, probably affects the next ones too. So this
     * many commands are sent alone for each one in that run.
     */
    private static final int ALONE_PER_SPLIT_COMMAND = 16;

    private final ClientState client;
    private int commandsAlone;

    // The open run. It gets its list with the second command, which most clients never send.
    private @Nullable Args first;
    private @Nullable List<Args> commands;
    private int commandsLeft;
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
        return first != null;
    }

    /** Adds a command to the open run, or opens one. Returns whether there is room for another. */
    boolean add(Args command) {
        if (first == null) {
            first = command;
            commandsAlone = Math.max(0, commandsAlone - 1);
            commandsLeft = commandsAlone > 0 ? 1 : client.runCommandsMax();
            keyCount = 0;
            bytes = 0;
        } else {
            if (commands == null) {
                commands = new ArrayList<>(INITIAL_CAPACITY);
                commands.add(first);
            }
            commands.add(command);
        }
        commandsLeft--;
        keyCount += command.keys().size();
        bytes += command.size();
        return commandsLeft > 0 && keyCount < RunAction.KEYS_MAX && bytes < BYTES_MAX;
    }

    /** Returns the request for the open run, or for its only command. The client's settings must not have changed meanwhile. */
    DataRequest close() {
        DataRequest request = commands == null
                ? RunAction.requestOf(
                        Objects.requireNonNull(first), client.database(), client.resp3())
                : new RunAction(commands, client.database(), client.resp3()).toRequest();
        first = null;
        commands = null;
        return request;
    }

    void wasSplit(RunAction run) {
        commandsAlone = ALONE_PER_SPLIT_COMMAND * run.commands().size();
    }
}
