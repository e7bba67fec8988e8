package io.ringkv.redis.session;

import io.ringkv.redis.command.Args;
import io.ringkv.redis.request.RunAction;

import java.util.List;

/** Learns of the commands of one connection as the client has sent them, whatever requests they became. */
public interface CommandObserver {
    /**
     * Takes a command whose reply has been written, or whose client has left. Rejected commands are omitted.
     *
     * @param queued the commands that an {@code EXEC} has executed
     */
    void ended(ClientState client, Args command, List<Args> queued, boolean failed);

    /** Takes all commands of a run that was not split. */
    void ended(ClientState client, RunAction run);
}
