package io.ringkv.coordinator.core.legacy;

import io.ringkv.coordinator.core.metadata.Metadata;
import io.ringkv.hashing.Shards;
import io.ringkv.model.request.Hello;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.legacy.OldFormats;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.MemberState;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Decides when a cluster that is too old for a rolling upgrade gets the current format. Until then the leader changes nothing
 * and admits no node, so that the operator can still go back to the old release. A server that is down does not count,
 * because it may have failed permanently.
 */
public final class FullStopUpgrade {
    /** A running server contacts the leader, or is queried by it, several times within this. */
    public static final long QUIET_NANOS = 10_000_000_000L;

    private final Metadata metadata;
    private final Set<String> upgradedNodes = new TreeSet<>();
    private final Map<String, Long> olderHeardAt = new TreeMap<>();
    private long waitingSince;

    public FullStopUpgrade(Metadata metadata) {
        this.metadata = metadata;
    }

    public boolean isPending() {
        return OldFormats.isTooOld(metadata.view());
    }

    public void restartWait(long now) {
        waitingSince = now;
    }

    /** Takes the {@code HELLO} of a server that has presented the secret. */
    public void onHello(long now, Hello hello) {
        Hello.Sender sender = hello.node();
        if (!isPending() || sender == null || metadata.view().member(sender.id()) == null) {
            return;
        }
        String node = Shards.nodeOf(sender.id());
        onFormat(now, "node " + node, hello.format());
        if (hello.format() >= Formats.CURRENT) {
            upgradedNodes.add(node);
        } else {
            upgradedNodes.remove(node);
        }
    }

    public void onCoordinatorFormat(long now, String id, long format) {
        onFormat(now, "coordinator " + id, format);
    }

    private void onFormat(long now, String server, long format) {
        if (format >= Formats.CURRENT) {
            olderHeardAt.remove(server);
        } else {
            olderHeardAt.put(server, now);
        }
    }

    public boolean mayRaise(long now, boolean areCoordinatorsUpgraded) {
        olderHeardAt.values().removeIf(at -> now - at >= QUIET_NANOS);
        Set<String> nodes = new TreeSet<>();
        for (Member member : metadata.view().members()) {
            if (member.state() != MemberState.REMOVED) {
                nodes.add(member.node());
            }
        }
        boolean haveAllCome = areCoordinatorsUpgraded && upgradedNodes.containsAll(nodes);
        boolean hasWaited =
                (nodes.isEmpty() || !upgradedNodes.isEmpty()) && now - waitingSince >= QUIET_NANOS;
        return olderHeardAt.isEmpty() && (haveAllCome || hasWaited);
    }

    /** Returns the reply to a registration, or to any other change. */
    public Reply refusal() {
        return Reply.error(ErrorCode.STARTING, reason());
    }

    public Reply status() {
        return Reply.ok()
                .withItem(Item.of("REASON").withText(reason()))
                .with("health", "UNAVAILABLE");
    }

    private String reason() {
        String cluster = "the cluster has data format " + metadata.view().format();
        return olderHeardAt.isEmpty()
                ? cluster + ", and waits for its servers to start with the new release"
                : cluster
                        + ", which is too old for a rolling upgrade, and an older release still runs on "
                        + String.join(", ", olderHeardAt.keySet()) + "; nothing was changed. "
                        + OldFormats.ADVICE;
    }
}
