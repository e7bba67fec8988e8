package io.ringkv.cli.command.transfer.redis.live;

import io.ringkv.cli.command.transfer.content.LeftOut;
import io.ringkv.redis.command.Args;

import java.util.List;

/**
 * Notes the writes of a live move that the final comparison may have to repair. A command can fail here although it
 * succeeded in Redis, or have another result: a key may have expired while the command was on its way.
 */
public final class ReplicatedWrites implements CommandApplier.Listener {
    private static final int WARNINGS_MAX = 100;

    private final StreamChanges changes;
    private final LeftOut leftOut;
    private int warnings;

    public ReplicatedWrites(StreamChanges changes, LeftOut leftOut) {
        this.changes = changes;
        this.leftOut = leftOut;
    }

    @Override
    public void applied(int database, Args command) {
        changes.applied(database, command);
    }

    @Override
    public void skipped(int database, List<byte[]> words) {
        changes.skipped(database, words);
    }

    @Override
    public void failed(int database, Args command, String error) {
        String subject = LoggedCommands.describe(database, command.words());
        changes.addSuspects(database, command);
        if (command.keys().isEmpty()) {
            leftOut.refused(subject, error);
        } else if (++warnings <= WARNINGS_MAX) {
            leftOut.warn(subject + " has failed: " + error
                    + "; the final comparison repairs or reports the key"
                    + (warnings == WARNINGS_MAX ? ", and those of further failures" : ""));
        }
    }
}
