package io.ringkv.runtime.stats;

import io.ringkv.protocol.AnyRequest;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.request.CommandAction;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.request.RunAction;
import io.ringkv.redis.session.ClientState;
import io.ringkv.redis.session.CommandObserver;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * Feeds the {@link SlowLog} and the {@link CommandCounts} with the Redis commands of one connection. A command takes as long as
 * the slowest of its requests; the time that their replies wait for earlier ones does not count.
 */
public final class CommandTimes implements CommandObserver {
    /** One long transaction must not displace the whole log. */
    private static final int LOGGED_PER_TRANSACTION_MAX = 32;

    /** A request of a command, from its start until its reply is written. */
    private static final class Part {
        long sequence = -1;
        long tookNanos;
        int commands;

        @Nullable
        String trace;
    }

    private final SlowLog log;
    private final CommandCounts counts;

    /** By the low bits of the sequence. It grows until those differ, so the limits of the pipeline bound it. */
    private Part[] parts = {new Part()};

    private long tookNanos;
    private @Nullable String trace;
    private @Nullable Reply lastReply;
    private int commandsLeft;
    private boolean hasLeft;

    public CommandTimes(SlowLog log, CommandCounts counts) {
        this.log = log;
        this.counts = counts;
    }

    private Part at(long sequence) {
        return parts[(int) sequence & parts.length - 1];
    }

    /** Each command of a run takes as long as the whole. */
    public void started(long sequence, AnyRequest request) {
        while (at(sequence).sequence >= 0) {
            Part[] old = parts;
            parts = new Part[2 * old.length];
            Arrays.setAll(
                    parts,
                    i -> (old[i % old.length].sequence & parts.length - 1) == i
                            ? old[i % old.length]
                            : new Part());
        }
        Part part = at(sequence);
        part.sequence = sequence;
        part.tookNanos = 0;
        part.commands = request.commandCount();
        part.trace = request instanceof DataRequest onKeys
                ? onKeys.origin().trace()
                : request.toText().option(Option.TRACE);
    }

    /** Whether this request is a part of a command. */
    public boolean has(long sequence) {
        return at(sequence).sequence == sequence;
    }

    public void finished(long sequence, long nanos) {
        if (has(sequence)) {
            at(sequence).tookNanos = nanos;
        }
    }

    /** Call this before a reply goes to the codec, and {@link #written} afterwards. */
    public void writing(long sequence, Reply reply) {
        lastReply = reply;
        if (has(sequence)) {
            Part part = at(sequence);
            part.sequence = -1;
            tookNanos = Math.max(tookNanos, part.tookNanos);
            trace = part.trace;
            commandsLeft = part.commands;
        }
    }

    /** Lets go of the reply, which may be large. */
    public void written() {
        lastReply = null;
    }

    /** Logs the command that the client has waited for, if that was slow. */
    public void clientDisconnected(ClientState client, long waitedNanos) {
        if (!hasLeft && waitedNanos > 0) {
            hasLeft = true;
            tookNanos = waitedNanos;
            client.left();
        }
    }

    @Override
    public void ended(ClientState client, RunAction run) {
        run.countParts(
                !log.isSlow(tookNanos),
                (i, times) -> ended(
                        client,
                        ((CommandAction) run.parts().get(i)).args(),
                        List.of(),
                        false,
                        times));
    }

    @Override
    public void ended(ClientState client, Args command, List<Args> queued, boolean failed) {
        ended(client, command, queued, failed, 1);
    }

    private void ended(
            ClientState client, Args command, List<Args> queued, boolean failed, int times) {
        if (!hasLeft) {
            counts.record(command.name(), tookNanos, failed, times);
            for (int i = 0; i < queued.size(); i++) {
                counts.record(queued.get(i).name(), tookNanos / queued.size(), false);
            }
        }
        if (log.isSlow(tookNanos)) {
            String status =
                    lastReply == null ? SlowRequest.CLIENT_LEFT : SlowRequest.statusOf(lastReply);
            (queued.isEmpty()
                            ? Stream.of(command)
                            : queued.stream().limit(LOGGED_PER_TRANSACTION_MAX))
                    .forEach(each ->
                            log.add(SlowRequest.of(client, each, tookNanos, status, trace)));
        }
        commandsLeft -= times;
        if (commandsLeft <= 0) {
            commandsLeft = 0;
            tookNanos = 0;
            trace = null;
        }
    }
}
