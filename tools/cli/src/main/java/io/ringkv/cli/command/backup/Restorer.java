package io.ringkv.cli.command.backup;

import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.invocation.CommonOptions;
import io.ringkv.cli.command.invocation.FailureMessage;
import io.ringkv.cli.command.invocation.InterruptHook;
import io.ringkv.cli.command.output.Report;
import io.ringkv.cli.command.transfer.bulk.BackupSnapshot;
import io.ringkv.cli.command.transfer.content.ContentDigest;
import io.ringkv.client.RingKvClient;
import io.ringkv.hashing.Slots;
import io.ringkv.model.access.Catalog;
import io.ringkv.model.legacy.ImpliedRules;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Writes the keys of a backup into a cluster, and compares the two afterwards. */
final class Restorer {
    private final CommonOptions options;
    private final BackupChain backup;
    private final RestoreScope scope;
    private final String retryHint;

    Restorer(CommonOptions options, BackupChain backup, RestoreScope scope) {
        this.options = options;
        this.backup = backup;
        this.scope = scope;
        this.retryHint = "some keys may have been written; the same command"
                + (scope.isEverything() ? " with --replace" : "") + " starts over";
    }

    /** Refuses a cluster that has keys. */
    void requireEmpty(ClusterClient cluster) {
        Reply count = cluster.sendChecked(Request.of(Verb.COUNT));
        long keys = count.longField("keys", 0);
        for (int database = 1; database < Slots.DATABASES; database++) {
            keys += count.longField("db" + database, 0);
        }
        if (keys > 0) {
            throw new CommandException(
                    ExitCode.REJECTED,
                    "the cluster has " + keys
                            + " keys already; nothing was written. Restore into an empty"
                            + " cluster, or add --replace to overwrite the keys that are also in the backup");
        }
    }

    /** Returns the number of keys that the cluster has refused. Each was named, and all others are written. */
    long write() {
        try (RingKvClient client = ClusterClient.connect(options, "kv-restore");
                InterruptHook ignored = new InterruptHook(
                        () -> options.printMessage("interrupted; " + retryHint))) {
            RestoreWriter writer = new RestoreWriter(options, client, scope);
            backup.forEach(scope::hasDatabase, writer);
            return writer.finish();
        } catch (IOException e) {
            throw unreadable(e);
        } catch (CommandException e) {
            throw FailureMessage.abort(e, retryHint);
        }
    }

    private CommandException unreadable(IOException why) {
        return new CommandException(ExitCode.REJECTED, why.getMessage() + "; " + retryHint);
    }

    /** Compares the cluster's keys with the backup's unexpired keys, and reports the result per database. */
    boolean matches(Consumer<Report> onReport) {
        Map<Integer, ContentDigest> found = new TreeMap<>();
        long atMs;
        try (BackupSnapshot snapshot = BackupSnapshot.of(options)) {
            atMs = snapshot.beginReply().longField("at-ms", 0);
            for (BackupSnapshot.Page page = snapshot.next(); page != null; page = snapshot.next()) {
                ContentDigest digest =
                        found.computeIfAbsent(page.database(), any -> new ContentDigest());
                page.strings().forEach(digest::add);
                page.parts().forEach(part -> digest.add(part.content(), atMs));
            }
        }
        Map<Integer, ContentDigest> saved;
        try {
            saved = backup.digests(atMs, atMs, keys -> {});
        } catch (IOException e) {
            throw unreadable(e);
        }
        Report report = new Report("databases", List.of("database", "saved", "keys", "equal"));
        boolean allMatch = true;
        for (int database = 0; database < Slots.DATABASES; database++) {
            ContentDigest inCluster = found.getOrDefault(database, new ContentDigest());
            ContentDigest inBackup = saved.getOrDefault(database, new ContentDigest());
            boolean matches = inCluster.toString().equals(inBackup.toString());
            if (inBackup.keys() + inCluster.keys() > 0) {
                report.row(database, inBackup.keys(), inCluster.keys(), matches);
            }
            allMatch &= matches;
        }
        onReport.accept(report);
        return allMatch;
    }

    /** Returns the backup's function libraries, search indexes and settings, which are in the file of its users. */
    Catalog metadata() {
        byte[] file = catalogFile();
        return file == null ? Catalog.NONE : Catalog.decode(file);
    }

    /** Restores the backup's users, {@code default} last, since this command may be running as that user. */
    void setUsers(ClusterClient cluster) {
        byte[] file = catalogFile();
        if (file == null) {
            throw new CommandException(
                    ExitCode.REJECTED,
                    "the keys are restored, but the backup has no users; leave --users out");
        }
        List<String> users = new String(
                        ImpliedRules.addTo(Catalog.decode(file)).encode(), StandardCharsets.UTF_8)
                .lines()
                .skip(1)
                .filter(line -> !line.startsWith(" "))
                .toList();
        users.stream().filter(user -> !isDefault(user)).forEach(user -> set(cluster, user));
        users.stream().filter(Restorer::isDefault).forEach(user -> set(cluster, user));
        options.printMessage("restored " + users.size() + " users");
    }

    private byte @Nullable [] catalogFile() {
        try {
            return backup.last().users();
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    private static boolean isDefault(String user) {
        return user.startsWith("default ");
    }

    private static void set(ClusterClient cluster, String user) {
        Request.Builder request = Request.builder(Verb.SET_USER);
        int end = user.indexOf(' ');
        request.argument(user.substring(0, end)).argument("reset");
        for (String rule : user.substring(end + 1).split(" ", -1)) {
            request.argument(rule);
        }
        Reply unused = cluster.sendChecked(request.build());
    }
}
