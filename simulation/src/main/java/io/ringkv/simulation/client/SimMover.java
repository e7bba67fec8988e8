package io.ringkv.simulation.client;

import io.ringkv.redis.command.ScriptCall;

import io.ringkv.protocol.Item;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.simulation.history.Operation;
import io.ringkv.simulation.world.World;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/**
 * A bank test client: reads several accounts atomically, and transfers amounts between them. The history models all
 * accounts as one register, so that a partly applied transfer or a non-atomic read is not linearizable.
 */
public final class SimMover implements Asker.Outcome {
    private static final int ACCOUNTS = 3;
    /** A compare-and-set: writes the second half of its arguments if the accounts hold the first half. */
    private static final String EXCHANGE = """
            for i, key in ipairs(KEYS) do
              if (redis.call('get', key) or '') ~= ARGV[i] then return 0 end
            end
            for i, key in ipairs(KEYS) do
              local value = ARGV[#KEYS + i]
              if value == '' then
                redis.call('del', key)
              elseif value ~= ARGV[i] then
                redis.call('set', key, value)
              end
            end
            return 1
            """;

    private static final byte[] EXCHANGED = ":1\r\n".getBytes(StandardCharsets.UTF_8);
    private static final long PAUSE_NANOS_MAX = 300_000_000L;

    private final int id;
    private final World world;
    private final Asker asker;
    private final SplittableRandom random;
    private final LongScripts scripts;
    private final List<String> accounts = new ArrayList<>();
    private final String register;
    private final int database;
    private final Consumer<Operation> history;
    /** The result of the last read; null for an absent account. */
    private @Nullable String[] seen = new @Nullable String[ACCOUNTS];

    private @Nullable String[] next = new @Nullable String[ACCOUNTS];
    private String place = "";
    private boolean moves;
    private boolean scripted;
    private long moved;
    private long called;
    private boolean open;

    /**
     * @param tag in database 0, the hash tag of the accounts
     * @param database in databases 1–15, the accounts reuse the key names of database 0
     */
    public SimMover(
            int id,
            World world,
            Asker asker,
            String tag,
            int database,
            Consumer<Operation> history) {
        this.id = id;
        this.world = world;
        this.asker = asker;
        this.random = world.stream("mover" + id);
        this.scripts = new LongScripts(world.stream("scripts" + id));
        this.history = history;
        this.database = database;
        this.register = database == 0 ? "{" + tag + "}accounts" : "accounts of " + database;
        for (int i = 0; i < ACCOUNTS; i++) {
            accounts.add(database == 0 ? "{" + tag + "}account" + i : "key" + i);
        }
    }

    /** Runs reads and transfers repeatedly until this time. */
    public void moveUntil(long end) {
        if (world.now() >= end) {
            return;
        }
        if (!open && scripts.needKeeping()) {
            keepScripts();
        } else if (!open) {
            moves = !place.isEmpty() && random.nextInt(3) > 0;
            called = world.now();
            open = true;
            if (moves) {
                move();
            } else {
                read();
            }
        }
        world.after(random.nextLong(PAUSE_NANOS_MAX), () -> moveUntil(end));
    }

    public boolean idle() {
        return !open;
    }

    private void keepScripts() {
        open = true;
        asker.ask(scripts.killOrLoad(), false, new Asker.Outcome() {
            @Override
            public void answered(Reply reply) {
                open = false;
            }

            @Override
            public void failed() {
                open = false;
            }

            @Override
            public void unknown() {
                open = false;
            }
        });
    }

    private void read() {
        List<Request> parts = new ArrayList<>();
        parts.add(Request.builder(Verb.WATCH).argument(accounts.get(0)).build());
        accounts.forEach(
                one -> parts.add(Request.builder(Verb.GET).argument(one).build()));
        ask(parts, false);
    }

    private void move() {
        int from = random.nextInt(ACCOUNTS);
        int to = (from + 1 + random.nextInt(ACCOUNTS - 1)) % ACCOUNTS;
        long amount = random.nextInt(3) == 0 ? amount(seen[from]) : 1 + random.nextInt(100);
        next = seen.clone();
        List<Request> parts = new ArrayList<>();
        accounts.forEach(one -> parts.add(unchanged(one)));
        parts.add(change(from, amount(seen[from]) - amount));
        parts.add(change(to, amount(seen[to]) + amount));
        if (random.nextInt(4) == 0) {
            // Write the first account before the others are checked, so that a failed check has a
            // write to roll back.
            String account = accounts.get(from);
            parts.removeIf(part -> part.verb() == Verb.WATCH && part.argument(0).equals(account));
            parts.add(0, parts.remove(accounts.size() - 1));
            parts.add(0, unchanged(account));
        }
        scripted = random.nextInt(3) == 0;
        if (scripted) {
            runScript();
        } else {
            ask(parts, random.nextBoolean());
        }
    }

    private Request unchanged(String account) {
        return Request.builder(Verb.WATCH)
                .option(Option.SINCE, place)
                .argument(account)
                .build();
    }

    private void runScript() {
        List<byte[]> values = new ArrayList<>();
        for (@Nullable String[] all : List.of(seen, next)) {
            for (String value : all) {
                values.add((value == null ? "" : value).getBytes(StandardCharsets.UTF_8));
            }
        }
        List<byte[]> keys = accounts.stream()
                .map(account -> account.getBytes(StandardCharsets.UTF_8))
                .toList();
        Request eval = Request.builder(Verb.EVAL)
                .option(Option.TIMEOUT, "2s")
                .argument(accounts.get(0))
                .value(new ScriptCall(false, scripts.sometimesLong(EXCHANGE), keys, values)
                        .encode())
                .build();
        asker.ask(eval.in(database), random.nextBoolean(), this);
    }

    /** An empty account is sometimes deleted. Every value that is written is unique. */
    private Request change(int account, long amount) {
        String key = accounts.get(account);
        if (amount == 0 && random.nextBoolean()) {
            next[account] = null;
            return Request.builder(Verb.DELETE).argument(key).build();
        }
        String value = amount + "#" + id + "-" + ++moved;
        next[account] = value;
        return Request.builder(Verb.PUT)
                .argument(key)
                .value(value.getBytes(StandardCharsets.UTF_8))
                .build();
    }

    /** Whether the key is one of the accounts. */
    static boolean isAccount(String key, int database) {
        return database > 0 || key.contains("}account");
    }

    static long amount(@Nullable String value) {
        return value == null ? 0 : Long.parseLong(value.substring(0, value.indexOf('#')));
    }

    private void ask(List<Request> parts, boolean identified) {
        Request batch = Request.builder(Verb.BATCH)
                .option(Option.TIMEOUT, "2s")
                .parts(parts)
                .build();
        asker.ask(batch.in(database), identified, this);
    }

    @Override
    public void answered(Reply reply) {
        if (moves) {
            place = "";
            boolean done = scripted ? Arrays.equals(reply.block(), EXCHANGED) : reply.isOk();
            end(done ? Operation.Status.OK : Operation.Status.FAIL);
            return;
        }
        List<Item> items = reply.items();
        long sum = 0;
        for (int i = 0; i < ACCOUNTS; i++) {
            byte[] value = items.get(i + 1).block();
            seen[i] = value == null ? null : new String(value, StandardCharsets.UTF_8);
            sum += amount(seen[i]);
        }
        if (sum != 0) {
            throw new IllegalStateException("the accounts hold " + sum + " too much: " + reply);
        }
        place = String.valueOf(items.get(0).field("place"));
        end(Operation.Status.OK);
    }

    @Override
    public void failed() {
        place = "";
        end(Operation.Status.FAIL);
    }

    @Override
    public void unknown() {
        place = "";
        end(Operation.Status.UNKNOWN);
    }

    /** Records the operation in flight as unknown, at the end of the run. */
    public void abandon() {
        if (open) {
            unknown();
        }
    }

    private void end(Operation.Status status) {
        open = false;
        boolean unknown = status == Operation.Status.UNKNOWN;
        history.accept(new Operation(
                id,
                moves ? Operation.Kind.CAS : Operation.Kind.GET,
                register,
                moves ? text(next) : null,
                moves ? text(seen) : null,
                moves || status != Operation.Status.OK ? null : text(seen),
                status,
                called,
                unknown ? Long.MAX_VALUE : world.now()));
    }

    private static @Nullable String text(@Nullable String[] values) {
        StringBuilder text = new StringBuilder();
        for (String value : values) {
            text.append(value == null ? "" : value).append('|');
        }
        return text.length() == ACCOUNTS ? null : text.toString();
    }
}
