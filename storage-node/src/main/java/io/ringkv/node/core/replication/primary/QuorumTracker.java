package io.ringkv.node.core.replication.primary;

import io.ringkv.model.cluster.Majority;

import java.util.Arrays;

/**
 * Counts acknowledgements. For each voter it keeps the highest sequence that the voter has, or {@link #NOTHING} before the voter has the
 * term's recovered state. The size of a replica set never changes within a term.
 *
 * <p>The consistency group has one tracker with a row for each slot, because an acknowledgement covers hundreds of slots, and objects for each
 * would cost several cache misses. Any other slot has a tracker with one row.
 */
final class QuorumTracker {
    static final long NOTHING = -1;
    private static final String[] ACKS_OF_THREE = {"0/3", "1/3", "2/3", "3/3"};
    private static final String[] ACKS_OF_ONE = {"0/1", "1/1"};

    private final int voters;
    /** A row has the sequence of each voter, and then 1 if a reply waits for them. */
    private final long[] cells;

    QuorumTracker(int rows, int voters) {
        this.voters = voters;
        cells = new long[rows * (voters + 1)];
        Arrays.fill(cells, NOTHING);
    }

    private int cell(int row, int column) {
        return row * (voters + 1) + column;
    }

    /** Notes that the voter has everything up to this sequence. */
    void raise(int row, int voter, long sequence) {
        cells[cell(row, voter)] = Math.max(matchSequence(row, voter), sequence);
    }

    /** Returns the voter's sequence. It stays when the voter falls out of sync, because its acknowledgements remain valid. */
    long matchSequence(int row, int voter) {
        return cells[cell(row, voter)];
    }

    boolean isAwaited(int row) {
        return cells[cell(row, voters)] == 1;
    }

    void setAwaited(int row, boolean isAwaited) {
        cells[cell(row, voters)] = isAwaited ? 1 : 0;
    }

    /** Returns the highest sequence that a majority has. Replica sets are small. */
    long majority(int row) {
        int needed = Majority.of(voters);
        long highest = NOTHING;
        for (int voter = 0; voter < voters; voter++) {
            long sequence = matchSequence(row, voter);
            if (sequence > highest && count(row, sequence) >= needed) {
                highest = sequence;
            }
        }
        return highest;
    }

    /** Returns the highest sequence that every voter has. */
    long all(int row) {
        long lowest = Long.MAX_VALUE;
        for (int voter = 0; voter < voters; voter++) {
            lowest = Math.min(lowest, matchSequence(row, voter));
        }
        return lowest;
    }

    /** Returns the number of voters that have this sequence. */
    int count(int row, long sequence) {
        int count = 0;
        for (int voter = 0; voter < voters; voter++) {
            count += matchSequence(row, voter) >= sequence ? 1 : 0;
        }
        return count;
    }

    /** Returns the {@code acks} field of a reply, such as {@code 2/3}. */
    String acks(int count) {
        return switch (voters) {
            case 1 -> ACKS_OF_ONE[count];
            case 3 -> ACKS_OF_THREE[count];
            default -> count + "/" + voters;
        };
    }

    int voters() {
        return voters;
    }
}
