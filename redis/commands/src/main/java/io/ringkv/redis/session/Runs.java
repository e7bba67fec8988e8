package io.ringkv.redis.session;

import io.ringkv.protocol.Inbound;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Run;
import io.ringkv.redis.command.Args;

import org.jspecify.annotations.Nullable;

import java.util.Deque;

/** Collects the consecutive data commands of one connection in {@link Run}s. */
final class Runs {
    /**
     * What has made the node split a run, such as an error, a slow command or spread slots, probably affects the next ones too. So this
     * many commands are sent alone for each one in that run.
     */
    private static final int ALONE_PER_SPLIT_COMMAND = 16;

    private final ClientState client;
    private final Deque<Inbound> outbox;
    private int commandsAlone;

    Runs(ClientState client, Deque<Inbound> outbox) {
        this.client = client;
        this.outbox = outbox;
    }

    /**
     * Whether a small command on keys can be a part of a run. A run has no options, and one output for all its commands. {@code OBJECT} would
     * see the accesses of a run that is split afterwards.
     */
    boolean accepts(Args command) {
        return client.sendsRuns()
                && (client.isStrict() || client.database() != 0 && !client.readOnly())
                && client.tracking() == null
                && !client.noTouch()
                && !client.isSilent()
                && !command.blocks()
                && !command.name().startsWith("object|");
    }

    /** Returns the newest run if it has not been polled, has room, and nothing follows it; otherwise null. */
    @Nullable
    Run open() {
        return outbox.peekLast() instanceof Run run && !run.isFull() ? run : null;
    }

    Run begin(Args first) {
        commandsAlone = Math.max(0, commandsAlone - 1);
        return new Run(
                first,
                commandsAlone > 0 ? 1 : client.runCommandsMax(),
                client.database(),
                client.resp3());
    }

    /** Whether the reply is the output of all commands of the run. A single command may have an error or a cursor instead. */
    static boolean isOutput(Run run, Reply reply) {
        byte[] block = reply.block();
        return block != null
                && (run.size() > 1 || reply.field("cursor") == null && block[0] != '-');
    }

    void wasSplit(Run run) {
        if (run.size() > 1) {
            commandsAlone = ALONE_PER_SPLIT_COMMAND * run.size();
        }
    }
}
