package io.ringkv.simulation.client;

import io.ringkv.hashing.Slots;
import io.ringkv.model.record.PageKeys;
import io.ringkv.model.record.Row;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.command.ScriptCall;
import io.ringkv.simulation.check.SafetyViolation;
import io.ringkv.simulation.cluster.Replicas;
import io.ringkv.simulation.history.Operation;
import io.ringkv.simulation.world.SimDisk;
import io.ringkv.simulation.world.World;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * A bank test client: reads several accounts atomically, and transfers amounts between them. The history models all
 * accounts as one register, so that a partly applied transfer or a non-atomic read is not linearizable.
 */
public final class SimTransferClient extends RequestClient implements RequestSender.Outcome {
    private static final int ACCOUNTS = 3;
    /** A compare-and-set: writes the second half of its arguments if the accounts hold the first half. */
    private static final String CAS_SCRIPT = """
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

    private static final byte[] CAS_SUCCEEDED = ":1\r\n".getBytes(StandardCharsets.UTF_8);
    private static final long PAUSE_NANOS_MAX = 300_000_000L;

    private final int id;
    private final LongScripts scripts;
    private final List<String> accounts = new ArrayList<>();
    private final String register;
    private final int database;
    private final Consumer<Operation> history;
    /** The result of the last read; null for an absent account. */
    private @Nullable String[] lastRead = new @Nullable String[ACCOUNTS];

    private @Nullable String[] newValues = new @Nullable String[ACCOUNTS];
    private String watchPosition = "";
    private boolean isTransfer;
    private boolean scripted;
    private long writeCount;
    private long invokedAt;

    /**
     * @param tag in database 0, the hash tag of the accounts
     * @param database in databases 1–15, the accounts reuse the key names of database 0
     */
    public SimTransferClient(
            int id,
            World world,
            RequestSender sender,
            String tag,
            int database,
            Consumer<Operation> history) {
        super(world, sender, world.stream("mover" + id), PAUSE_NANOS_MAX);
        this.id = id;
        this.scripts = new LongScripts(world.stream("scripts" + id));
        this.history = history;
        this.database = database;
        this.register = database == 0 ? "{" + tag + "}accounts" : "accounts of " + database;
        for (int i = 0; i < ACCOUNTS; i++) {
            accounts.add(database == 0 ? "{" + tag + "}account" + i : "key" + i);
        }
    }

    @Override
    protected void sendNext() {
        if (scripts.isScriptCommandDue()) {
            submit(scripts.killOrLoad(), false, reply -> {});
            return;
        }
        isTransfer = !watchPosition.isEmpty() && random.nextInt(3) > 0;
        invokedAt = world.now();
        if (isTransfer) {
            transfer();
        } else {
            read();
        }
    }

    private void read() {
        List<Request> parts = new ArrayList<>();
        parts.add(Request.builder(Verb.WATCH).argument(accounts.get(0)).build());
        accounts.forEach(
                name -> parts.add(Request.builder(Verb.GET).argument(name).build()));
        sendBatch(parts, false);
    }

    private void transfer() {
        int from = random.nextInt(ACCOUNTS);
        int to = (from + 1 + random.nextInt(ACCOUNTS - 1)) % ACCOUNTS;
        long amount = random.nextInt(3) == 0 ? amount(lastRead[from]) : 1 + random.nextInt(100);
        newValues = lastRead.clone();
        List<Request> parts = new ArrayList<>();
        accounts.forEach(name -> parts.add(watchUnchanged(name)));
        parts.add(setBalance(from, amount(lastRead[from]) - amount));
        parts.add(setBalance(to, amount(lastRead[to]) + amount));
        if (random.nextInt(4) == 0) {
            // Write the first account before the others are checked, so that a failed check has a
            // write to roll back.
            String account = accounts.get(from);
            parts.removeIf(part -> part.verb() == Verb.WATCH && part.argument(0).equals(account));
            parts.add(0, parts.remove(accounts.size() - 1));
            parts.add(0, watchUnchanged(account));
        }
        scripted = random.nextInt(3) == 0;
        if (scripted) {
            runScript();
        } else {
            sendBatch(parts, random.nextBoolean());
        }
    }

    private Request watchUnchanged(String account) {
        return Request.builder(Verb.WATCH)
                .option(Option.SINCE, watchPosition)
                .argument(account)
                .build();
    }

    private void runScript() {
        List<byte[]> values = new ArrayList<>();
        for (@Nullable String[] all : List.of(lastRead, newValues)) {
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
                .value(new ScriptCall(false, scripts.maybeSlowedDown(CAS_SCRIPT), keys, values)
                        .encode())
                .build();
        submit(eval.in(database), random.nextBoolean(), this);
    }

    /** An empty account is sometimes deleted. Every value that is written is unique. */
    private Request setBalance(int account, long amount) {
        String key = accounts.get(account);
        if (amount == 0 && random.nextBoolean()) {
            newValues[account] = null;
            return Request.builder(Verb.DELETE).argument(key).build();
        }
        String value = amount + "#" + id + "-" + ++writeCount;
        newValues[account] = value;
        return Request.builder(Verb.PUT)
                .argument(key)
                .value(value.getBytes(StandardCharsets.UTF_8))
                .build();
    }

    /** Throws if a replica holds half of a transfer. Clients would see that only after a failover to this replica. */
    public void audit(Replicas replicas) {
        int slot = Slots.of(database, accounts.get(0).getBytes(StandardCharsets.UTF_8));
        replicas.disksInSync(slot).forEach((node, disk) -> {
            long sum = accounts.stream()
                    .map(account -> disk.findRow(slot, account.getBytes(StandardCharsets.UTF_8)))
                    .filter(Objects::nonNull)
                    .map(Row::of)
                    .filter(row -> !row.isTombstone())
                    .mapToLong(row -> amount(new String(row.value(), StandardCharsets.UTF_8)))
                    .sum();
            if (sum != 0 && !hasDeferredRows(slot, disk)) {
                throw new SafetyViolation(
                        "the accounts on " + node + " hold " + sum + " in total instead of 0");
            }
        });
    }

    /** Such a replica has the rest of the transfer, and applies it before it serves a request. */
    private static boolean hasDeferredRows(int slot, SimDisk disk) {
        byte[] row = disk.findRow(slot, PageKeys.deferredRows(slot));
        return row != null && Row.of(row).isPage();
    }

    /** Whether the key is one of the accounts. */
    static boolean isAccount(String key, int database) {
        return database == 1 || key.contains("}account");
    }

    static long amount(@Nullable String value) {
        return value == null ? 0 : Long.parseLong(value.substring(0, value.indexOf('#')));
    }

    private void sendBatch(List<Request> parts, boolean withId) {
        Request batch = Request.builder(Verb.BATCH)
                .option(Option.TIMEOUT, "2s")
                .parts(parts)
                .build();
        submit(batch.in(database), withId, this);
    }

    @Override
    public void replied(Reply reply) {
        if (isTransfer) {
            watchPosition = "";
            boolean done = scripted ? Arrays.equals(reply.block(), CAS_SUCCEEDED) : reply.isOk();
            end(done ? Operation.Status.OK : Operation.Status.FAIL);
            return;
        }
        List<Item> items = reply.items();
        long sum = 0;
        for (int i = 0; i < ACCOUNTS; i++) {
            byte[] value = items.get(i + 1).block();
            lastRead[i] = value == null ? null : new String(value, StandardCharsets.UTF_8);
            sum += amount(lastRead[i]);
        }
        if (sum != 0) {
            throw new SafetyViolation(
                    "the accounts hold " + sum + " in total instead of 0: " + reply);
        }
        watchPosition = String.valueOf(items.get(0).field("place"));
        end(Operation.Status.OK);
    }

    @Override
    public void failed() {
        watchPosition = "";
        end(Operation.Status.FAIL);
    }

    @Override
    public void unknown() {
        watchPosition = "";
        end(Operation.Status.UNKNOWN);
    }

    /** Records the operation in flight as unknown, at the end of the run. */
    public void abandon() {
        if (!idle()) {
            unknown();
        }
    }

    private void end(Operation.Status status) {
        boolean unknown = status == Operation.Status.UNKNOWN;
        history.accept(new Operation(
                id,
                isTransfer ? Operation.Kind.CAS : Operation.Kind.GET,
                register,
                isTransfer ? text(newValues) : null,
                isTransfer ? text(lastRead) : null,
                isTransfer || status != Operation.Status.OK ? null : text(lastRead),
                status,
                invokedAt,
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
