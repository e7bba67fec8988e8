package io.ringkv.coordinator.server;

import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Coordinator;
import io.ringkv.runtime.process.ServerMain;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;

/**
 * Checks whether the others still count this coordinator as a member. The others do not contact a coordinator that they
 * removed while it was down. Without the check it would wait for a leader forever and report that there is none.
 */
final class MembershipCheck {
    /**
     * A leader that has just been deposed may not know the newest members, so the check is repeated after this time.
     */
    private static final long RECHECK_MILLIS = 2_500;

    private final Coordinator self;
    private final CoordinatorDirectory directory;
    private final Path dir;
    private final CoordinatorClient.Access access;

    /** @param dir the path of its directory */
    MembershipCheck(
            Coordinator self,
            CoordinatorDirectory directory,
            Path dir,
            CoordinatorClient.Access access) {
        this.self = self;
        this.directory = directory;
        this.dir = dir;
        this.access = access;
    }

    /**
     * Queries the leader, and does so twice before it concludes that this coordinator was removed. Without a leader
     * this coordinator counts as a member.
     *
     * @param cluster the cluster of its directory
     * @throws ServerMain.OperatorError if this coordinator is not a member
     */
    void requireMember(Collection<Coordinator> others, String cluster) throws InterruptedException {
        if (isMissing(others, cluster)) {
            Thread.sleep(RECHECK_MILLIS);
            if (isMissing(others, cluster)) {
                throw new ServerMain.OperatorError(
                        self.id() + " was removed from the coordinators of cluster " + cluster
                                + ", or another directory has replaced this one. To bring it back,"
                                + " remove " + dir + ", start it, and: kv coordinators add "
                                + self.id() + "=" + self.address(),
                        null);
            }
        }
    }

    private boolean isMissing(Collection<Coordinator> others, String cluster) {
        for (Coordinator other : others) {
            if (other.id().equals(self.id())) {
                continue;
            }
            try (CoordinatorClient connection = access.connect(other, cluster)) {
                Reply list = connection.call(Request.of(Verb.LIST_COORDINATORS));
                if (list.isOk() && other.id().equals(list.field("leader"))) {
                    return list.items().stream().noneMatch(this::isSelf);
                }
            } catch (IOException unreachable) {
                // That coordinator is unreachable; try the next one.
            }
        }
        return false;
    }

    private boolean isSelf(Item listed) {
        String disk = listed.field("disk");
        return self.id().equals(listed.word(1))
                && directory.disk().equals(disk == null ? "" : disk);
    }
}
