package io.ringkv.model.cluster;

import io.ringkv.protocol.view.Disk;

import java.util.List;
import java.util.function.Predicate;

/** More than half of the voters of a replica set. Any two majorities of one set have a voter in common. */
public final class Majority {
    private Majority() {}

    /** Returns the least number of voters that is a majority. */
    public static int of(int voters) {
        return voters / 2 + 1;
    }

    public static boolean of(List<Disk> replicaSet, Predicate<Disk> counts) {
        int counted = 0;
        for (int i = 0; i < replicaSet.size(); i++) {
            counted += counts.test(replicaSet.get(i)) ? 1 : 0;
        }
        return counted >= of(replicaSet.size());
    }
}
