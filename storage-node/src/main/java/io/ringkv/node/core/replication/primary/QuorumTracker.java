package io.ringkv.node.core.replication.primary;

import io.ringkv.model.cluster.Majority;

import java.util.Arrays;

/**
 * Counts acknowledgements. For each voter it keeps the highest sequence that the voter has, or {@link #NOTHING} before
 * the voter has the term's recovered state. It knows nothing of messages. The size of a replica set never changes
 * within a term.
 */
final class QuorumTracker {
    static final long NOTHING = -1;

    private static final String[] ACKS_OF_THREE = {"0/3", "1/3", "2/3", "3/3"};
    private static final String[] ACKS_OF_ONE = {"0/1", "1/1"};

    private final long[] matchSequence;

    QuorumTracker(int voters) {
        matchSequence = new long[voters];
        Arrays.fill(matchSequence, NOTHING);
    }

    /** Notes that the voter has everything up to this sequence. */
    void raise(int voter, long sequence) {
        matchSequence[voter] = Math.max(matchSequence[voter], sequence);
    }

    /**
     * Returns the voter's sequence. It stays when the voter falls out of sync, because its acknowledgements remain
     * valid.
     */
    long matchSequence(int voter) {
        return matchSequence[voter];
    }

    /**
     * Returns the highest sequence that a majority has. This runs for every acknowledgement, and replica sets are
     * small.
     */
    long majority() {
        int needed = Majority.of(matchSequence.length);
        long highest = NOTHING;
        for (long sequence : matchSequence) {
            if (sequence > highest && count(sequence) >= needed) {
                highest = sequence;
            }
        }
        return highest;
    }

    /** Returns the highest sequence that every voter has. */
    long all() {
        long lowest = Long.MAX_VALUE;
        for (long sequence : matchSequence) {
            lowest = Math.min(lowest, sequence);
        }
        return lowest;
    }

    /** Returns the number of voters that have this sequence. */
    int count(long sequence) {
        int count = 0;
        for (long matched : matchSequence) {
            count += matched >= sequence ? 1 : 0;
        }
        return count;
    }

    /** Returns the {@code acks} field of a reply for this sequence, such as {@code 2/3}. */
    String acks(long sequence) {
        return switch (matchSequence.length) {
            case 1 -> ACKS_OF_ONE[count(sequence)];
            case 3 -> ACKS_OF_THREE[count(sequence)];
            default -> count(sequence) + "/" + matchSequence.length;
        };
    }

    int voters() {
        return matchSequence.length;
    }
}
