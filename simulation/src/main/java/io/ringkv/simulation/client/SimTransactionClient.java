package io.ringkv.simulation.client;

import io.ringkv.protocol.Item;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.call.ClientCall;
import io.ringkv.redis.command.ScriptCall;
import io.ringkv.redis.wire.RespValue;
import io.ringkv.simulation.check.AppendHistory;
import io.ringkv.simulation.world.World;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Appends to and reads strings and lists in different slots, for an {@link AppendHistory}: with single commands, with
 * batches, and with scripts that declare only their first key.
 */
public final class SimTransactionClient extends RequestClient {
    /** The keys with this prefix are lists, and the others are strings. */
    public static final String LIST_PREFIX = "list";

    private static final int ID_LENGTH = 5;
    private static final long PAUSE_NANOS_MAX = 300_000_000L;

    static final String SCRIPT = """
            local replies = {}
            for i, command in ipairs(ARGV) do
              local words = {}
              for word in string.gmatch(command, '%S+') do words[#words + 1] = word end
              replies[i] = redis.call(unpack(words))
            end
            return replies
            """;

    private final List<String> keys;
    private final AppendHistory history;

    public SimTransactionClient(
            World world,
            RequestSender sender,
            SplittableRandom random,
            List<String> keys,
            AppendHistory history) {
        super(world, sender, random, PAUSE_NANOS_MAX);
        this.keys = keys;
        this.history = history;
    }

    @Override
    protected void sendNext() {
        List<String> unused = new ArrayList<>(keys);
        List<String> used = Stream.generate(() -> unused.remove(random.nextInt(unused.size())))
                .limit(random.nextInt(1, 4))
                .toList();
        List<String> appends = used.stream().filter(key -> random.nextBoolean()).toList();
        AppendHistory.Entry entry = history.begin(world.now(), appends);
        List<String> commands = used.stream()
                .map(key -> command(key, appends.contains(key) ? entry.id() : null))
                .toList();
        boolean isScript = used.size() > 1 && random.nextBoolean();
        Request request =
                isScript ? script(used.get(0), commands, appends.isEmpty()) : batch(commands);
        submit(request, request.writes() && random.nextBoolean(), new RequestSender.Outcome() {
            @Override
            public void replied(Reply reply) {
                List<RespValue> values =
                        isScript ? parse(reply.block()).elements() : valuesOf(reply);
                if (values.size() != used.size()
                        || values.stream().anyMatch(value -> value.firstError() != null)) {
                    history.violated(entry + " has the reply "
                            + values.stream().map(RespValue::text).toList());
                    return;
                }
                for (int i = 0; i < used.size(); i++) {
                    record(entry, used.get(i), appends.contains(used.get(i)), values.get(i));
                }
                entry.succeeded(world.now());
            }

            @Override
            public void failed() {
                entry.failed();
            }
        });
    }

    /** @param id null for a read */
    static String command(String key, @Nullable String id) {
        if (key.startsWith(LIST_PREFIX)) {
            return id == null ? "LINDEX " + key + " -1" : "RPUSH " + key + " " + id;
        }
        return id == null
                ? "GETRANGE " + key + " -" + ID_LENGTH + " -1"
                : "APPEND " + key + " " + id;
    }

    static void record(AppendHistory.Entry entry, String key, boolean isAppend, RespValue value) {
        if (isAppend) {
            entry.appended(
                    key,
                    Integer.parseInt(value.text()) / (key.startsWith(LIST_PREFIX) ? 1 : ID_LENGTH));
        } else {
            entry.read(key, value.text());
        }
    }

    private static Request script(String firstKey, List<String> commands, boolean readOnly) {
        List<byte[]> arguments =
                commands.stream().map(SimTransactionClient::bytes).toList();
        Request.Builder eval = Request.builder(Verb.EVAL)
                .argument(firstKey)
                .value(new ScriptCall(false, bytes(SCRIPT), List.of(bytes(firstKey)), arguments)
                        .encode());
        return (readOnly ? eval.option(Option.READ_ONLY) : eval).build();
    }

    private static Request batch(List<String> commands) {
        List<Request> calls = commands.stream().map(SimTransactionClient::call).toList();
        return calls.size() == 1
                ? calls.get(0)
                : Request.builder(Verb.BATCH)
                        .option(Option.CROSS_SLOT)
                        .parts(calls)
                        .build();
    }

    private static Request call(String command) {
        return ClientCall.request(
                Stream.of(command.split(" ")).map(SimTransactionClient::bytes).toList());
    }

    private static List<RespValue> valuesOf(Reply reply) {
        return reply.items().isEmpty()
                ? List.of(parse(reply.block()))
                : reply.items().stream()
                        .map(Item::block)
                        .map(SimTransactionClient::parse)
                        .toList();
    }

    private static RespValue parse(byte @Nullable [] block) {
        return RespValue.parse(Objects.requireNonNull(block));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** Reads all ids of a key. The consumer is not called if the request fails. */
    public void readAll(String key, Consumer<List<String>> consumer) {
        boolean isList = key.startsWith(LIST_PREFIX);
        submit(call(isList ? "LRANGE " + key + " 0 -1" : "GET " + key), false, reply -> {
            RespValue value = parse(reply.block());
            consumer.accept(
                    isList
                            ? value.elements().stream().map(RespValue::text).toList()
                            : idsIn(value.text()));
        });
    }

    /** Returns the last id in the value of a string. */
    public static String lastIdIn(String value) {
        List<String> ids = idsIn(value);
        return ids.isEmpty() ? AppendHistory.NOTHING : ids.get(ids.size() - 1);
    }

    /** Returns the ids in the value of a string. */
    public static List<String> idsIn(String value) {
        List<String> ids = new ArrayList<>();
        for (int at = 0; at < value.length(); at += ID_LENGTH) {
            ids.add(value.substring(at, at + ID_LENGTH));
        }
        return ids;
    }
}
