package io.ringkv.cli.command.transfer.bulk;

import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.cluster.Feed;
import io.ringkv.cli.command.cluster.InspectCommand;
import io.ringkv.cli.command.output.OutputFormat;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.Push;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.PrintStream;
import java.nio.file.Path;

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
    public int inspect(ClusterClient cluster) {
        KeySelection.refuseEmpty("PREFIX", prefix);
        byte[] cursor = null;
        if (path != null) {
            file = new CursorFile(path);
            cursor = file.read();
        }
        Request.Builder follow = Request.builder(Verb.FOLLOW);
        if (prefix != null) {
            follow.argument(prefix);
        }
        new PrintingFeed(cursor != null).run(cluster, follow.build(), cursor);
        return ExitCode.OK;
    }

    /** Prints the events, and reports reconnects. */
    private final class PrintingFeed extends Feed {
        private final PrintStream out = options().streams().out();
        private final ChangeWriter writer =
                new ChangeWriter(format(), out, options().context().stdoutIsTerminal());
        private boolean hasCursor;

        /** Without a cursor, another node could not resume the subscription. */
        private boolean isEstablished;

        PrintingFeed(boolean hasCursor) {
            super(FollowCommand.this::warn);
            this.hasCursor = hasCursor;
        }

        @Override
        protected boolean isEstablished() {
            return isEstablished;
        }

        @Override
        protected boolean isDone() {
            return out.checkError();
        }

        @Override
        protected void subscribed(String node, boolean afterFailure) {
            if (afterFailure) {
                warn("follows " + node);
            }
            isEstablished = hasCursor;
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
