package io.ringkv.simulation.client;

import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.codec.RespArray;
import io.ringkv.redis.command.ScriptCall;
import io.ringkv.redis.wire.RespValue;
import io.ringkv.simulation.check.SafetyViolation;
import io.ringkv.simulation.world.World;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Keeps a window of consecutive numbers in a hash, a list, a set, a sorted set, a stream with a consumer group, a sparse
 * bitmap and a JSON document. The odd fields have deadlines, and a Bloom filter has all numbers so far. A script moves the window, and checks before that they agree. Large moves run in the background and stage
 * their pages. Between moves, copies of the collections are made, renamed, overwritten, deleted and left to expire.
 */
public final class SimCollectionClient extends RequestClient implements RequestSender.Outcome {
    private static final int DATABASE = 2;
    private static final long PAUSE_NANOS_MAX = 1_500_000_000L;
    private static final List<String> KEYS =
            List.of("hash", "list", "set", "zset", "stream", "bits", "json", "bloom");

    /** Adds ARGV[1] numbers and keeps the last ARGV[2]. Returns the last number before the move, or -1. */
    private static final String MOVE = """
            local last = tonumber(redis.call('GET', 'last') or 0)
            local size = redis.call('LLEN', 'list')
            local list, zset = redis.call('LRANGE', 'list', 0, -1), redis.call('ZRANGE', 'zset', 0, -1)
            local stream = redis.call('XRANGE', 'stream', '-', '+')
            if #zset ~= size or #stream ~= size or redis.call('HLEN', 'hash') ~= size
                    or redis.call('SCARD', 'set') ~= size then return -1 end
            if size == 0 then redis.pcall('XGROUP', 'CREATE', 'stream', 'group', 0, 'MKSTREAM') end
            if redis.call('XPENDING', 'stream', 'group')[1] ~= size then return -1 end
            if redis.call('BITCOUNT', 'bits') ~= size
              or size > 0 and redis.call('BITPOS', 'bits', 1) ~= 301 * (last - size + 1) then return -1 end
            local fields = size > 0 and redis.call('HMGET', 'hash', unpack(list))
            local members = size > 0 and redis.call('SMISMEMBER', 'set', unpack(list))
            if size == 0 then redis.call('JSON.SET', 'json', '$', '[]') end
            local json = cjson.decode(redis.call('JSON.GET', 'json'))
            local seen = size > 0 and redis.call('BF.MEXISTS', 'bloom', unpack(list))
            local ttls = size > 0 and redis.call('HTTL', 'hash', 'FIELDS', size, unpack(list))
            if #json ~= size then return -1 end
            for i = 1, size do
                local n = tostring(last - size + i)
                if list[i] ~= n or zset[i] ~= n or stream[i][1] ~= n .. '-0' or fields[i] ~= n
                        or members[i] ~= 1 or json[i] ~= n + 0 or seen[i] ~= 1
                        or (ttls[i] > 0) ~= (n % 2 == 1) then return -1 end
            end
            local added, kept = tonumber(ARGV[1]), tonumber(ARGV[2])
            for n = last + 1, last + added do
                redis.call('HSET', 'hash', n, n)
                if n % 2 == 1 then redis.call('HEXPIRE', 'hash', 1000000, 'FIELDS', 1, n) end
                redis.call('JSON.ARRAPPEND', 'json', '$', n)
                redis.call('BF.ADD', 'bloom', n)
                redis.call('RPUSH', 'list', n)
                redis.call('SADD', 'set', n)
                redis.call('ZADD', 'zset', n, n)
                redis.call('XADD', 'stream', n, 'n', n)
                redis.call('SETBIT', 'bits', 301 * n, 1)
            end
            redis.call('XREADGROUP', 'GROUP', 'group', 'consumer', 'STREAMS', 'stream', '>')
            for n = last - size + 1, last + added - kept do
                redis.call('HDEL', 'hash', n)
                redis.call('SREM', 'set', n)
                redis.call('XACK', 'stream', 'group', n)
                redis.call('SETBIT', 'bits', 301 * n, 0)
            end
            redis.call('LTRIM', 'list', -kept, -1)
            redis.call('JSON.ARRTRIM', 'json', '$', -kept, -1)
            redis.call('ZREMRANGEBYRANK', 'zset', 0, -kept - 1)
            redis.call('XTRIM', 'stream', 'MAXLEN', kept)
            redis.call('SET', 'last', last + added)
            return last
            """;

    private final boolean isBusy;

    /** The bounds of the last number. The upper one includes moves with an unknown outcome. */
    private long lastAtLeast;

    private long lastAtMost;

    /** How many numbers the request in flight adds; -1 if it is not a move. */
    private int adding;

    private long checks;

    /** @param isBusy whether to send one large command after the other, so that faults hit their staging */
    public SimCollectionClient(World world, RequestSender sender, boolean isBusy) {
        super(world, sender, world.stream("collections"), PAUSE_NANOS_MAX / (isBusy ? 10 : 1));
        this.isBusy = isBusy;
    }

    @Override
    protected void sendNext() {
        if (isBusy) {
            sendLargeBatch();
        } else if (random.nextBoolean()) {
            move(random.nextInt(8) == 0 ? 80 : random.nextInt(6));
        } else {
            changeCopies();
        }
    }

    private void sendLargeBatch() {
        adding = -1;
        String members = IntStream.range(0, 1_500)
                .mapToObj(i -> " " + i + " " + random.nextInt(2_000))
                .collect(Collectors.joining());
        String pairs = IntStream.range(0, 100)
                .mapToObj(i -> " text" + i + " " + i)
                .collect(Collectors.joining());
        send(Request.builder(Verb.BATCH)
                .parts(List.of(
                        call("ZADD copy0" + members).build(),
                        call("MSET" + pairs).build())));
    }

    /** With a count of 0, this checks the collections. */
    public void move(int count) {
        adding = count;
        lastAtMost += count;
        ScriptCall call = new ScriptCall(
                false, bytes(MOVE), words("last"), words(count + " " + random.nextInt(1, 100)));
        send(Request.builder(Verb.EVAL).argument("last").value(call.encode()));
    }

    private void changeCopies() {
        adding = -1;
        String source = KEYS.get(random.nextInt(KEYS.size()));
        String copy = "copy" + random.nextInt(2);
        send(
                switch (random.nextInt(13)) {
                    case 0 -> Request.builder(Verb.PUT).argument(copy).value(bytes("text"));
                    case 1 -> Request.builder(Verb.DELETE).argument(copy);
                    case 2 -> call("PEXPIRE " + copy + " 500");
                    case 3 -> call("RENAME copy0 copy1");
                    case 4 -> call("ZUNIONSTORE " + copy + " 2 zset set");
                    case 5 ->
                        Request.builder(Verb.PUT)
                                .argument("text")
                                .value(bytes("paged".repeat(14_000)));
                    case 6 ->
                        Request.builder(Verb.APPEND)
                                .argument("text")
                                .value(bytes("paged".repeat(200)));
                    case 7 -> call("BITOP NOT " + copy + " bits");
                    case 8 ->
                        call("HSETEX " + copy + " PX 700 FIELDS 40"
                                + IntStream.range(0, 40)
                                        .mapToObj(i -> " short" + i + " lived")
                                        .collect(Collectors.joining()));
                    default -> call("COPY " + source + " " + copy + " REPLACE");
                });
    }

    private void send(Request.Builder request) {
        submit(request.option(Option.DB, DATABASE).build(), random.nextBoolean(), this);
    }

    private static Request.Builder call(String command) {
        return Request.builder(Verb.CALL).value(RespArray.encode(words(command)));
    }

    private static List<byte[]> words(String text) {
        return Stream.of(text.split(" ")).map(SimCollectionClient::bytes).toList();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public void replied(Reply reply) {
        if (adding < 0) {
            return;
        }
        RespValue before = RespValue.parse(Objects.requireNonNull(reply.block()));
        long last = before.type() == RespValue.Type.INTEGER ? Long.parseLong(before.text()) : -1;
        if (last < lastAtLeast || last + adding > lastAtMost) {
            throw new SafetyViolation("the collections are damaged: a move found " + before.text()
                    + " instead of " + lastAtLeast + " to " + (lastAtMost - adding));
        }
        lastAtLeast = last + adding;
        checks++;
    }

    /** Returns how many replies have shown that the collections are intact. */
    public long checks() {
        return checks;
    }

    @Override
    public void failed() {
        lastAtMost -= Math.max(0, adding);
    }
}
