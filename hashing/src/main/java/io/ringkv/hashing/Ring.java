package io.ringkv.hashing;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The hash ring of 2^64 positions. Node {@code n} puts virtual node {@code i}, from 0, at the first 8 bytes, big-endian
 * and unsigned, of SHA-256("n:virtual:i"). Slot {@code s} is at {@code s << 50}.
 *
 * <p>The ring defines the order of nodes as seen from a slot; {@link Placement} handles their load. Members are ordered
 * by id, and inside this package a member is identified by its index in that order.
 */
public final class Ring {
    private static final int SLOT_SHIFT = 64 - Integer.numberOfTrailingZeros(Slots.COUNT);

    private final List<RingMember> members;
    private final long[] tokens;
    private final int[] owners;
    private final int[] ordinals;

    private Ring(List<RingMember> members, List<Point> points) {
        this.members = members;
        tokens = new long[points.size()];
        owners = new int[points.size()];
        ordinals = new int[points.size()];
        for (int i = 0; i < tokens.length; i++) {
            Point point = points.get(i);
            tokens[i] = point.token;
            owners[i] = point.owner;
            ordinals[i] = point.ordinal;
        }
    }

    /**
     * Builds the ring of these members, in any order. The shards of one node are one member of the ring.
     *
     * @throws IllegalArgumentException if two members have the same id
     */
    public static Ring of(List<RingMember> members, RingSettings settings) {
        List<RingMember> sorted = RingMember.nodesOf(sorted(members));
        List<Point> points = new ArrayList<>();
        MessageDigest sha256 = Digests.sha256();
        for (int owner = 0; owner < sorted.size(); owner++) {
            RingMember member = sorted.get(owner);
            int count = Math.multiplyExact(member.weight(), settings.virtualNodesPerWeight());
            for (int i = 0; i < count; i++) {
                points.add(new Point(token(sha256, member.id(), i), owner, i));
            }
        }
        points.sort(Point.CLOCKWISE);
        return new Ring(sorted, points);
    }

    /** Returns the position of virtual node {@code i} of node {@code id}, to be read as unsigned. */
    public static long token(String id, int i) {
        return token(Digests.sha256(), id, i);
    }

    /** Returns the members, ordered by id. */
    public List<RingMember> members() {
        return members;
    }

    /**
     * Returns all nodes in the order in which a clockwise walk from a slot meets their first virtual nodes; empty for
     * the slots of databases 1–15, which have no position on the ring.
     */
    public List<VirtualNode> walk(int slot) {
        if (Slots.databaseOf(slot) > 0) {
            return List.of();
        }
        List<VirtualNode> met = new ArrayList<>(members.size());
        Walk walk = new Walk();
        walk.from(slot);
        while (walk.next() >= 0) {
            int at = walk.at();
            met.add(new VirtualNode(members.get(owners[at]).id(), ordinals[at], tokens[at]));
        }
        return List.copyOf(met);
    }

    static long positionOf(int slot) {
        return (long) Slots.check(slot, Slots.COUNT) << SLOT_SHIFT;
    }

    /** A virtual node on the ring; {@code token} is unsigned. */
    public record VirtualNode(String node, int index, long token) {}

    /**
     * A clockwise walk that meets every member once. One walk serves many slots, so a whole placement allocates one.
     * Its state is separate from the ring, which is immutable.
     */
    final class Walk {
        private final int[] metInRound = new int[members.size()];
        private int round;
        private int start;
        private int step;
        private int met;

        void from(int slot) {
            round++;
            start = firstFrom(positionOf(slot));
            step = 0;
            met = 0;
        }

        /** Returns the index of the next member that the walk has not met yet, or -1 once it has met all. */
        int next() {
            while (met < metInRound.length) {
                step++;
                int owner = owners[at()];
                if (metInRound[owner] != round) {
                    metInRound[owner] = round;
                    met++;
                    return owner;
                }
            }
            return -1;
        }

        private int at() {
            return (start + step - 1) % tokens.length;
        }
    }

    private int firstFrom(long position) {
        int low = 0;
        int high = tokens.length;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (Long.compareUnsigned(tokens[middle], position) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private static List<RingMember> sorted(List<RingMember> members) {
        List<RingMember> sorted = new ArrayList<>(members);
        sorted.sort(Comparator.comparing(RingMember::id));
        for (int i = 1; i < sorted.size(); i++) {
            if (sorted.get(i).id().equals(sorted.get(i - 1).id())) {
                throw new IllegalArgumentException(
                        "two ring members have the id " + sorted.get(i).id());
            }
        }
        return List.copyOf(sorted);
    }

    private static long token(MessageDigest sha256, String id, int i) {
        byte[] hash = sha256.digest((id + ":virtual:" + i).getBytes(StandardCharsets.UTF_8));
        return ByteBuffer.wrap(hash).getLong();
    }

    /** Equal tokens are possible, though unlikely. The member with the smaller id then comes first. */
    private record Point(long token, int owner, int ordinal) {
        static final Comparator<Point> CLOCKWISE = (a, b) -> {
            int byToken = Long.compareUnsigned(a.token, b.token);
            if (byToken != 0) {
                return byToken;
            }
            return a.owner != b.owner
                    ? Integer.compare(a.owner, b.owner)
                    : Integer.compare(a.ordinal, b.ordinal);
        };
    }
}
