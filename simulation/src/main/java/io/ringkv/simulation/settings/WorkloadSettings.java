package io.ringkv.simulation.settings;

import java.util.SplittableRandom;

/**
 * The clients' operations.
 *
 * @param hotPercent the percentage of clients that use the same key in a round
 * @param idPercent the percentage of writes with a request id; these are retried after an unknown outcome
 * @param duplicatePercent the percentage of those writes that are delivered once more after their reply
 * @param levelAllPercent the percentage of gets at level {@code all}
 * @param writeAllPercent the percentage of writes at level {@code all}
 */
public record WorkloadSettings(
        int clients,
        int keys,
        int perSecond,
        int hotPercent,
        int getPercent,
        int putPercent,
        int casPercent,
        int idPercent,
        int duplicatePercent,
        int levelAllPercent,
        int writeAllPercent) {
    static WorkloadSettings draw(SplittableRandom random) {
        int get = 20 + random.nextInt(40);
        int put = 10 + random.nextInt(70 - get);
        return new WorkloadSettings(
                4 + random.nextInt(3),
                2 + random.nextInt(5),
                10 + random.nextInt(30),
                50 + random.nextInt(50),
                get,
                put,
                5 + random.nextInt(100 - get - put - 10),
                random.nextInt(101),
                random.nextInt(60),
                random.nextInt(20),
                5);
    }

    WorkloadSettings clients(int newClients) {
        return new WorkloadSettings(
                newClients,
                keys,
                perSecond,
                hotPercent,
                getPercent,
                putPercent,
                casPercent,
                idPercent,
                duplicatePercent,
                levelAllPercent,
                writeAllPercent);
    }

    /** Sets the shares of the operations. The rest are deletes. */
    WorkloadSettings mix(int newGetPercent, int newPutPercent, int newCasPercent) {
        return new WorkloadSettings(
                clients,
                keys,
                perSecond,
                hotPercent,
                newGetPercent,
                newPutPercent,
                newCasPercent,
                idPercent,
                duplicatePercent,
                levelAllPercent,
                writeAllPercent);
    }

    /** Sets the percentage of writes with a request id. */
    WorkloadSettings withIdPercent(int newIdPercent) {
        return new WorkloadSettings(
                clients,
                keys,
                perSecond,
                hotPercent,
                getPercent,
                putPercent,
                casPercent,
                newIdPercent,
                duplicatePercent,
                levelAllPercent,
                writeAllPercent);
    }

    /** Returns settings without reads at level {@code all}, which make the primary compare the slot's replicas. */
    WorkloadSettings withoutReadsAtLevelAll() {
        return atLevelAll(0, writeAllPercent);
    }

    WorkloadSettings atLevelAll(int readPercent, int writePercent) {
        return new WorkloadSettings(
                clients,
                keys,
                perSecond,
                hotPercent,
                getPercent,
                putPercent,
                casPercent,
                idPercent,
                duplicatePercent,
                readPercent,
                writePercent);
    }

    int deletePercent() {
        return 100 - getPercent - putPercent - casPercent;
    }

    @Override
    public String toString() {
        return clients + " clients, " + keys + " keys, " + perSecond + " operations/s, "
                + hotPercent
                + " % on one key at a time; get " + getPercent + " %, put " + putPercent
                + " %, cas "
                + casPercent + " %, delete " + deletePercent() + " %; " + idPercent
                + " % of writes with a request id, " + duplicatePercent
                + " % of those delivered again; "
                + levelAllPercent + " % of gets and " + writeAllPercent
                + " % of writes at level all";
    }
}
