package io.ringkv.coordinator.core.placement;

import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.View;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToIntFunction;

/**
 * The work needed to get from the current replica sets to those of a placement. For each node it counts the replicas
 * that it has, gains and loses, and estimates the bytes to transfer.
 */
public final class Plan {
    /** The slot counts of one node. */
    private static final class Share {
        int now;
        int then;
        int primariesThen;
        int comes;
        int goes;
    }

    private final Map<String, Share> shares = new TreeMap<>();
    private final long bytesPerSecond;
    private int slots;
    private int copies;
    private long bytes;

    /** @param slotBytes the approximate size of one replica of each slot */
    public Plan(View view, PlacedSlots placed, long bytesPerSecond, long[] slotBytes) {
        this.bytesPerSecond = bytesPerSecond;
        view.members().forEach(member -> shareOf(member.id()));
        for (View.Share share : view.shares()) {
            Assignment now = share.assignment();
            placed.of(share.slots(), Disk.nodes(now.voters())).forEach((then, alike) -> {
                int coming = add(view, now, then, alike.size());
                alike.forEach(slot -> bytes += coming * slotBytes[slot]);
            });
        }
    }

    private Share shareOf(String id) {
        return shares.computeIfAbsent(id, node -> new Share());
    }

    /** Counts slots with the same assignment. Returns how many new replicas each of them gets. */
    private int add(View view, Assignment now, List<String> then, int slotCount) {
        int coming = 0;
        for (String id : then) {
            Share share = shareOf(id);
            Member member = view.member(id);
            share.then += slotCount;
            boolean has = member != null && now.voters().contains(new Disk(id, member.dataId()));
            share.comes += has ? 0 : slotCount;
            coming += has ? 0 : 1;
        }
        if (!then.isEmpty()) {
            shareOf(then.get(0)).primariesThen += slotCount;
        }
        for (Disk voter : now.voters()) {
            Share share = shareOf(voter.node());
            share.now += slotCount;
            share.goes += then.contains(voter.node()) ? 0 : slotCount;
        }
        slots += coming > 0 ? slotCount : 0;
        copies += coming * slotCount;
        return coming;
    }

    /**
     * @param needing returns how many slots need a node, which must not be shut down permanently while there are any
     */
    public Reply addedTo(Reply reply, ToIntFunction<String> needing) {
        for (Map.Entry<String, Share> entry : shares.entrySet()) {
            Share share = entry.getValue();
            reply = reply.withItem(Item.of("NODE", entry.getKey())
                    .with("slots", share.now)
                    .with("comes", share.comes)
                    .with("goes", share.goes)
                    .with("needed", needing.applyAsInt(entry.getKey()))
                    .with("then", share.then)
                    .with("primaries-then", share.primariesThen));
        }
        Reply told = reply.with("slots", slots).with("copies", copies).with("bytes", bytes);
        return bytesPerSecond == 0 ? told : told.with("seconds", bytes / bytesPerSecond);
    }
}
