package io.ringkv.redis;

import io.ringkv.redis.bits.BitCommands;
import io.ringkv.redis.bits.BitFields;
import io.ringkv.redis.bits.HyperLogLogCommands;
import io.ringkv.redis.bloom.BloomCommands;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.CommandTable;
import io.ringkv.redis.geo.GeoCommands;
import io.ringkv.redis.json.ArrayCommands;
import io.ringkv.redis.json.DocumentCommands;
import io.ringkv.redis.json.MemberCommands;
import io.ringkv.redis.rdb.DumpCommands;
import io.ringkv.redis.server.AclCommands;
import io.ringkv.redis.server.ClientCommands;
import io.ringkv.redis.server.ClusterCommands;
import io.ringkv.redis.server.ConfigCommands;
import io.ringkv.redis.server.ConnectionCommands;
import io.ringkv.redis.server.FunctionCommands;
import io.ringkv.redis.server.IntrospectionCommands;
import io.ringkv.redis.server.LatencyCommands;
import io.ringkv.redis.server.MemoryCommands;
import io.ringkv.redis.server.PubSubCommands;
import io.ringkv.redis.server.ScanCommands;
import io.ringkv.redis.server.ScriptCommands;
import io.ringkv.redis.server.SearchCommands;
import io.ringkv.redis.server.ServerCommands;
import io.ringkv.redis.server.SyncCommands;
import io.ringkv.redis.session.TransactionCommands;
import io.ringkv.redis.stream.GroupCommands;
import io.ringkv.redis.stream.PendingCommands;
import io.ringkv.redis.stream.ReadCommands;
import io.ringkv.redis.stream.StreamCommands;
import io.ringkv.redis.stream.StreamInfo;
import io.ringkv.redis.types.CounterCommands;
import io.ringkv.redis.types.ExpiryCommands;
import io.ringkv.redis.types.FieldExpiryCommands;
import io.ringkv.redis.types.HashCommands;
import io.ringkv.redis.types.KeyCommands;
import io.ringkv.redis.types.LcsCommand;
import io.ringkv.redis.types.ListCommands;
import io.ringkv.redis.types.ListPopCommands;
import io.ringkv.redis.types.SetCommands;
import io.ringkv.redis.types.SortCommand;
import io.ringkv.redis.types.StringCommands;
import io.ringkv.redis.zset.CombineCommands;
import io.ringkv.redis.zset.RangeCommands;
import io.ringkv.redis.zset.SortedSetCommands;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** The table of all Redis commands in this build. Building it takes a moment, so the text protocol loads it only on demand. */
public final class RedisCommands {
    public static final CommandTable TABLE = new CommandTable(Stream.of(
                    StringCommands.ALL,
                    CounterCommands.ALL,
                    HashCommands.ALL,
                    FieldExpiryCommands.ALL,
                    ListCommands.ALL,
                    ListPopCommands.ALL,
                    SetCommands.ALL,
                    SortedSetCommands.ALL,
                    RangeCommands.ALL,
                    CombineCommands.ALL,
                    StreamCommands.ALL,
                    ReadCommands.ALL,
                    GroupCommands.ALL,
                    PendingCommands.ALL,
                    StreamInfo.ALL,
                    BitCommands.ALL,
                    BitFields.ALL,
                    HyperLogLogCommands.ALL,
                    GeoCommands.ALL,
                    DocumentCommands.ALL,
                    MemberCommands.ALL,
                    ArrayCommands.ALL,
                    BloomCommands.ALL,
                    SearchCommands.ALL,
                    SortCommand.ALL,
                    LcsCommand.ALL,
                    KeyCommands.ALL,
                    DumpCommands.ALL,
                    ExpiryCommands.ALL,
                    ScanCommands.ALL,
                    TransactionCommands.ALL,
                    ScriptCommands.ALL,
                    FunctionCommands.ALL,
                    ConnectionCommands.ALL,
                    ClientCommands.ALL,
                    PubSubCommands.ALL,
                    new IntrospectionCommands(() -> RedisCommands.TABLE).all(),
                    ClusterCommands.ALL,
                    AclCommands.ALL,
                    MemoryCommands.ALL,
                    ConfigCommands.ALL,
                    LatencyCommands.ALL,
                    ServerCommands.ALL,
                    SyncCommands.ALL)
            .flatMap(List::stream)
            .toList());

    private RedisCommands() {}

    /** Returns a command that removes some expired fields of a hash, and changes nothing else: its condition never holds. */
    public static Args removalOfExpiredFields(byte[] key) {
        List<byte[]> words = new ArrayList<>();
        for (String word : "HPEXPIREAT 0 GT FIELDS 1 any".split(" ", -1)) {
            words.add(word.getBytes(StandardCharsets.US_ASCII));
        }
        words.add(1, key);
        return new Args(Objects.requireNonNull(TABLE.find(words)), words);
    }

    /** Whether a command has this name, in any case. */
    public static boolean has(String name) {
        return name.indexOf('|') < 0 && TABLE.named(name) != null;
    }
}
