package io.ringkv.simulation.settings;

import java.util.SplittableRandom;

/**
 * The clients' operations.
 *
 * @param hotPercent the percentage of clients that use the same key in a round
 */
public record WorkloadSettings(
        int clients, int keys, int perSecond, int hotPercent, Mix mix, Ids ids, LevelAll levelAll) {
    /** The shares of the operations. The rest are deletes. */
    public record Mix(int getPercent, int putPercent, int casPercent) {}

    /**
     * @param percent the percentage of writes with a request id; these are retried after an unknown outcome
     * @param duplicatePercent the percentage of those writes that are delivered once more after their reply
     */
    public record Ids(int percent, int duplicatePercent) {}

    /** The percentages of gets and of writes at level {@code all}. */
    public record LevelAll(int getPercent, int writePercent) {}

    static WorkloadSettings draw(SplittableRandom random) {
        int get = 20 + random.nextInt(40);
        int put = 10 + random.nextInt(70 - get);
        return new WorkloadSettings(
                4 + random.nextInt(3),
                2 + random.nextInt(5),
                10 + random.nextInt(30),
                50 + random.nextInt(50),
                new Mix(get, put, 5 + random.nextInt(100 - get - put - 10)),
                new Ids(random.nextInt(101), random.nextInt(60)),
                new LevelAll(random.nextInt(20), 5));
    }

    WorkloadSettings clients(int count) {
        return new WorkloadSettings(count, keys, perSecond, hotPercent, mix, ids, levelAll);
    }

    WorkloadSettings mix(int getPercent, int putPercent, int casPercent) {
        Mix newMix = new Mix(getPercent, putPercent, casPercent);
        return new WorkloadSettings(clients, keys, perSecond, hotPercent, newMix, ids, levelAll);
    }

    /** Sets the percentage of writes with a request id. */
    WorkloadSettings withIdPercent(int percent) {
        Ids newIds = new Ids(percent, ids.duplicatePercent);
        return new WorkloadSettings(clients, keys, perSecond, hotPercent, mix, newIds, levelAll);
    }

    /** Returns settings without reads at level {@code all}, which make the primary compare the slot's replicas. */
    WorkloadSettings withoutReadsAtLevelAll() {
        return atLevelAll(0, levelAll.writePercent);
    }

    WorkloadSettings atLevelAll(int readPercent, int writePercent) {
        LevelAll newLevelAll = new LevelAll(readPercent, writePercent);
        return new WorkloadSettings(clients, keys, perSecond, hotPercent, mix, ids, newLevelAll);
    }

    int deletePercent() {
        return 100 - mix.getPercent - mix.putPercent - mix.casPercent;
    }

    @Override
    public String toString() {
        return clients + " clients, " + keys + " keys, " + perSecond + " operations/s, "
                + hotPercent + " % on one key at a time; get " + mix.getPercent + " %, put "
                + mix.putPercent + " %, cas " + mix.casPercent + " %, delete " + deletePercent()
                + " %; " + ids.percent + " % of writes with a request id, " + ids.duplicatePercent
                + " % of those delivered again; " + levelAll.getPercent + " % of gets and "
                + levelAll.writePercent + " % of writes at level all";
    }
}
