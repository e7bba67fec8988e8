package io.ringkv.node.core.service.scan;

import io.ringkv.model.request.ScanRequest;
import io.ringkv.node.core.service.rounds.Primaries;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.keys.ListedKey;
import io.ringkv.protocol.keys.ListedKeys;

import org.jspecify.annotations.Nullable;

import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.random.RandomGenerator;

/** Adds up the key counts of the primaries, and chooses a random key if the client wants a sample. */
final class ScatterGatherCount extends ScatterGatherRequest {
    private final RandomGenerator random;
    private final int slot;

    /** A random key is first sought on one random primary. */
    private boolean asksOnePrimary;

    ScatterGatherCount(
            Primaries primaries, RandomGenerator random, ScanRequest request, long deadline) {
        super(primaries, request, deadline);
        this.random = random;
        this.slot = KeyQuery.slotOf(request);
        this.asksOnePrimary =
                request.output().keyOnly() && slot < 0 && !request.scope().onlyThisNode();
    }

    /** Each sample needs a random key of its own. */
    boolean canAnswer(ScanRequest other) {
        return isReady() && !other.output().hasKey() && other.equals(request);
    }

    @Override
    List<String> targets() {
        if (slot >= 0) {
            return primaries.of(slot);
        }
        if (asksOnePrimary) {
            List<String> all = primaries.ofDatabase0();
            return all.isEmpty() ? all : List.of(all.get(random.nextInt(all.size())));
        }
        if (request.scope().onlyThisNode()) {
            return primaries.ofThisNode();
        }
        return request.mode() == ScanRequest.Mode.ATOMIC
                ? primaries.ofDatabase0()
                : primaries.all();
    }

    @Override
    @Nullable
    Reply merge(List<Reply> parts) {
        if (asksOnePrimary && parts.get(0).block() == null) {
            asksOnePrimary = false;
            return null;
        }
        if (parts.size() == 1) {
            return parts.get(0).withTag(null);
        }
        KeyCounts counts = new KeyCounts();
        parts.forEach(counts::add);
        if (request.output().packed()) {
            BitSet withKeys = new BitSet();
            parts.forEach(part -> withKeys.or(KeyCounts.slotsOf(part)));
            return counts.toReply().withBlock(withKeys.toByteArray());
        }
        long keys = 0;
        byte[] sample = null;
        for (Reply part : parts) {
            long nodeKeys = part.longField("keys", 0);
            keys += nodeKeys;
            byte[] key = part.block();
            // Reservoir sampling, weighted by each node's share of the keys so far.
            if (key != null && random.nextLong(Math.max(1, keys)) < Math.max(1, nodeKeys)) {
                sample = key;
            }
        }
        Reply count = counts.toReply();
        return sample == null ? count : count.withBlock(sample);
    }

    /** Adds the first key of a scan's page to a count that has found no sample. */
    static Reply withFirstKey(Reply count, Reply page) {
        List<ListedKey> keys = ListedKeys.decode(Objects.requireNonNull(page.block()));
        if (!keys.isEmpty()) {
            return count.withBlock(keys.get(0).key());
        }
        return page.field("cursor") == null
                ? count
                : Reply.error(
                        ErrorCode.UNAVAILABLE,
                        "timed out among keys that are being deleted; try again later");
    }
}
