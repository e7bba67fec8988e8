package io.ringkv.node.core.replication.primary;

import io.ringkv.model.cluster.SlotTerms;
import io.ringkv.node.core.cluster.peer.Peer;
import io.ringkv.node.core.storage.slot.SlotReport;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The followers that are installing a staged transfer. They receive records, but their acknowledgements do not count,
 * because the installation may fail. A replica does not report such a slot, so its first report shows that the
 * installation has ended.
 */
final class InstallingFollowers {
    private final Consumer<Follower> onEnded;
    private final Set<Follower> toQuery = new LinkedHashSet<>();

    InstallingFollowers(Consumer<Follower> onEnded) {
        this.onEnded = onEnded;
    }

    void addIfInstalling(Follower follower) {
        if (isInstalling(follower)) {
            toQuery.add(follower);
        }
    }

    private static boolean isInstalling(Follower follower) {
        return follower.isInstalling() && !follower.role().hasEnded();
    }

    /**
     * Queries followers whose last query has been answered.
     *
     * @param all false for only those whose term is not active yet, so that clients may be waiting for them
     */
    void query(boolean all) {
        if (toQuery.isEmpty()) {
            return;
        }
        toQuery.removeIf(follower -> !isInstalling(follower));
        List<Follower> due = toQuery.stream()
                .filter(follower -> all || !follower.role().active())
                .toList();
        due.forEach(toQuery::remove);
        for (Follower follower : due) {
            SlotTerms slot = new SlotTerms();
            slot.add(follower.role().slot().number(), follower.role().term());
            follower.peer()
                    .sendRequest(
                            Request.builder(Verb.DIGEST).value(slot.encode()).build(),
                            new ReportHandler(follower));
        }
    }

    private final class ReportHandler implements Peer.ReplyHandler {
        private final Follower follower;

        ReportHandler(Follower follower) {
            this.follower = follower;
        }

        @Override
        public void reply(Reply reply) {
            byte[] block = reply.block();
            if (!reply.isOk() || block == null || SlotReport.decode(block).isEmpty()) {
                addIfInstalling(follower);
            } else if (isInstalling(follower)) {
                onEnded.accept(follower);
            }
        }

        @Override
        public void lost() {
            // Without its connection the follower is out of sync, and gets queried as such.
        }
    }
}
