package io.ringkv.client.command.bulk;

import io.ringkv.client.Credentials;
import io.ringkv.client.KvException;
import io.ringkv.client.command.cluster.Cluster;
import io.ringkv.client.command.cluster.InspectCommand;
import io.ringkv.client.command.invocation.ExitCode;
import io.ringkv.client.command.output.OutputFormat;
import io.ringkv.client.core.ChangeSubscriber;
import io.ringkv.client.core.ClientSettings;
import io.ringkv.protocol.ErrorClass;
import io.ringkv.protocol.Push;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.View;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.PrintStream;
import java.nio.file.Path;
import java.util.SplittableRandom;

/** {@code kv follow}: prints the cluster's change feed. */
@Command(
        name = "follow",
        description = "Prints each change of a key, until Ctrl-C.",
        footer = {
            "",
            "If its node fails, it resumes at another node and misses nothing. Some changes",
            "may then be printed twice. Of rapid successive changes to a key, only the",
            "newest may be printed.",
            "GAP means that deletes may be missing. The current keys of these slots follow.",
            "",
            "Examples:",
            "  kv follow user:",
            "  kv follow --output jsonl --cursor-file here.cursor"
        })
public final class FollowCommand extends InspectCommand {
    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "PREFIX",
            description = "The key prefix (default: all keys).")
    private @Nullable String prefix;

    @Option(
            names = "--cursor-file",
            paramLabel = "FILE",
            description = "Saves the cursor in this file, and resumes from it.")
    private @Nullable Path path;

    private @Nullable CursorFile file;

    @Override
    public int inspect(Cluster cluster) {
        KeySelection.refuseEmpty("PREFIX", prefix);
        byte[] cursor = null;
        if (path != null) {
            file = new CursorFile(path);
            cursor = file.read();
        }
        // Fail with the usual connection error if no server is reachable.
        View unused = cluster.view();
        Credentials credentials = options().credentials();
        Request.Builder follow = Request.builder(Verb.FOLLOW);
        if (prefix != null) {
            follow.argument(prefix);
        }
        PrintingListener listener = new PrintingListener(cursor != null);
        ChangeSubscriber subscriber = new ChangeSubscriber(
                ClientSettings.of("kv", options().servers())
                        .withLogin(credentials == null ? null : credentials.auth()),
                cluster.network(),
                new SplittableRandom(),
                follow.build().in(options().database()),
                cursor,
                listener);
        cluster.runUntil(subscriber, () -> listener.failure != null || listener.out.checkError());
        subscriber.close();
        if (listener.failure != null) {
            throw listener.failure;
        }
        return ExitCode.OK;
    }

    /** Prints the events, and reports disconnects and reconnects. */
    private final class PrintingListener implements ChangeSubscriber.Listener {
        private final PrintStream out = options().streams().out();
        private final ChangeWriter writer =
                new ChangeWriter(format(), out, options().context().stdoutIsTerminal());
        private final long startDeadline =
                System.nanoTime() + options().requestTimeout().toNanos();
        private boolean hasCursor;
        /**
         * Whether a node has accepted the subscription and there is a cursor. Without a cursor, another node could not
         * resume it.
         */
        private boolean isEstablished;

        private boolean isDisconnected;
        private @Nullable KvException failure;

        PrintingListener(boolean hasCursor) {
            this.hasCursor = hasCursor;
        }

        @Override
        public void subscribed(String node) {
            if (isDisconnected) {
                warn("follows " + node);
            }
            isDisconnected = false;
            isEstablished = hasCursor;
        }

        @Override
        public void failed(String why) {
            if (isEstablished && !isDisconnected) {
                warn(why + "; resuming at another node");
            }
            isDisconnected = true;
            failed(new KvException(ErrorClass.RETRY, "", why + "; see the nodes with: kv status"));
        }

        @Override
        public void refused(Reply refusal) {
            try {
                Reply unused = Cluster.throwIfError(refusal);
            } catch (KvException e) {
                failed(e);
            }
        }

        /** Keeps retrying, unless the error is permanent or the subscription has not started within the timeout. */
        private void failed(KvException why) {
            boolean isFinal =
                    why.errorClass() == ErrorClass.AUTH || why.errorClass() == ErrorClass.FATAL;
            boolean isTooLate = !isEstablished && System.nanoTime() > startDeadline;
            if (isFinal || isTooLate) {
                failure = why;
            }
        }

        @Override
        public void pushed(Push push) {
            switch (push.event()) {
                case "CHANGED", "DELETED" -> writer.change(push);
                case "GAP" -> {
                    writer.gap(push);
                    if (format() == OutputFormat.raw) {
                        warn("deletes may be missing in slots " + push.field("slots"));
                    }
                }
                case "CURSOR" -> saveCursor(push.block());
                default -> {
                    // A later version may have more events.
                }
            }
        }

        /** Saves the cursor. The file may lag behind the printed output, but is never ahead of it. */
        private void saveCursor(byte @Nullable [] reached) {
            if (reached != null && !out.checkError()) {
                hasCursor = true;
                isEstablished = true;
                if (file != null) {
                    file.write(reached);
                }
            }
        }
    }
}
