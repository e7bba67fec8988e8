package io.ringkv.simulation.history;

import io.ringkv.simulation.history.Operation.Kind;
import io.ringkv.simulation.history.Operation.Status;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;

/**
 * Generates histories from a correct register: each operation takes effect at one moment between its call and its
 * return, so they are linearizable. It can also change one result of a history.
 *
 * @param values how many different values are written; 0 for a new one each time
 * @param unknownPercent the percentage of operations whose reply is lost; half of those took effect
 */
record RandomHistories(int clients, int values, int unknownPercent, int writePercent) {

    List<Operation> draw(Random random, String key, int operations) {
        List<Operation> history = new ArrayList<>();
        long[] free = new long[clients];
        long now = 0;
        String value = null;
        for (int i = 0; i < operations; i++) {
            // The linearization points increase. Each call and return is placed around its point,
            // without overlapping the client's other operations.
            now += 2 + random.nextInt(3);
            int client = random.nextInt(clients);
            while (free[client] >= now) {
                client = (client + 1) % clients;
                now += client == 0 ? 1 : 0;
            }
            long called = Math.max(free[client] + 1, now - random.nextInt(3 * clients));
            long returned = now + random.nextInt(3 * clients);
            free[client] = returned;
            Operation operation = operation(random, client, key, value, i, called, returned);
            history.add(operation);
            boolean happens = operation.status() == Status.OK
                    || operation.status() == Status.UNKNOWN
                            && random.nextBoolean()
                            && (operation.kind() != Kind.CAS
                                    || Objects.equals(operation.expect(), value));
            value = happens && operation.kind() != Kind.GET ? operation.input() : value;
        }
        return history;
    }

    private Operation operation(
            Random random,
            int client,
            String key,
            String value,
            int number,
            long called,
            long returned) {
        boolean writes = random.nextInt(100) < writePercent;
        int dice = random.nextInt(10);
        Kind kind = !writes ? Kind.GET : dice < 5 ? Kind.PUT : dice < 6 ? Kind.DELETE : Kind.CAS;
        String input = kind == Kind.PUT || kind == Kind.CAS ? written(random, number) : null;
        boolean unknown = random.nextInt(100) < unknownPercent;
        String expect = null;
        Status status = Status.OK;
        if (kind == Kind.CAS) {
            expect = random.nextInt(3) > 0 ? value : written(random, random.nextInt(number + 1));
            status = Objects.equals(expect, value) ? Status.OK : Status.CONFLICT;
        }
        return new Operation(
                client,
                kind,
                key,
                input,
                expect,
                kind == Kind.GET && !unknown ? value : null,
                unknown ? Status.UNKNOWN : status,
                called,
                unknown ? Long.MAX_VALUE : returned);
    }

    private String written(Random random, int number) {
        return "v" + (values == 0 ? number : random.nextInt(values));
    }

    /** Changes one result or one condition, which usually, but not always, makes the history non-linearizable. */
    static List<Operation> mutated(Random random, List<Operation> history) {
        List<Operation> changed = new ArrayList<>(history);
        int at = random.nextInt(history.size());
        Operation operation = history.get(at);
        String other = history.get(random.nextInt(history.size())).input();
        boolean refused = operation.status() == Status.CONFLICT;
        Status status = operation.kind() == Kind.CAS
                        && operation.status() != Status.UNKNOWN
                        && random.nextBoolean()
                ? refused ? Status.OK : Status.CONFLICT
                : operation.status();
        changed.set(
                at,
                new Operation(
                        operation.client(),
                        operation.kind(),
                        operation.key(),
                        operation.kind() == Kind.PUT && other != null ? other : operation.input(),
                        operation.kind() == Kind.CAS && status == operation.status()
                                ? other
                                : operation.expect(),
                        operation.kind() == Kind.GET ? other : null,
                        status,
                        operation.called(),
                        operation.returned()));
        return changed;
    }
}
