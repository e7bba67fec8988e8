package io.ringkv.protocol.access;

import java.util.List;

/**
 * The commands of Redis that {@link AclTable} lacks. Rules may name them, so that rules can be copied from Redis. Such a rule
 * is kept, and takes effect once the command exists.
 */
final class MissingCommands {
    private static final List<String> NAMES = List.of("""
            acl|load acl|log acl|save bgrewriteaof bgsave bitcount bitfield bitfield_ro bitop bitpos blmove blmpop blpop
            brpop brpoplpush bzmpop bzpopmax bzpopmin client|caching client|getredir client|help client|kill client|list
            client|no-evict client|no-touch client|pause client|reply client|tracking client|trackinginfo client|unblock
            client|unpause cluster|addslots cluster|addslotsrange cluster|bumpepoch cluster|count-failure-reports
            cluster|delslots cluster|delslotsrange cluster|failover cluster|flushslots cluster|forget cluster|help
            cluster|links cluster|meet cluster|myshardid cluster|replicas cluster|replicate cluster|reset
            cluster|saveconfig cluster|set-config-epoch cluster|setslot cluster|slaves command|getkeysandflags
            command|help command|list config|help config|resetstat config|rewrite debug dump failover fcall fcall_ro
            function function|delete function|dump function|flush function|help function|kill function|list
            function|load function|restore function|stats geoadd geodist geohash geopos georadius georadius_ro
            georadiusbymember georadiusbymember_ro geosearch geosearchstore getbit hdel hexists hexpire hexpireat
            hexpiretime hget hgetall hgetdel hgetex hincrby hincrbyfloat hkeys hlen hmget hmset hpersist hpexpire
            hpexpireat hpexpiretime hpttl hrandfield hscan hset hsetex hsetnx hstrlen httl hvals lastsave latency
            latency|doctor latency|graph latency|help latency|histogram latency|history latency|latest latency|reset lcs
            lindex linsert llen lmove lmpop lolwut lpop lpos lpush lpushx lrange lrem lset ltrim memory|doctor
            memory|help memory|malloc-stats memory|purge memory|stats migrate module module|help module|list module|load
            module|loadex module|unload monitor move object|freq object|help object|idletime pfadd pfcount pfdebug
            pfmerge pfselftest psubscribe psync publish pubsub pubsub|channels pubsub|help pubsub|numpat pubsub|numsub
            pubsub|shardchannels pubsub|shardnumsub punsubscribe replconf replicaof restore restore-asking role rpop
            rpoplpush rpush rpushx sadd save scard script|debug script|help sdiff sdiffstore setbit shutdown sinter
            sintercard sinterstore sismember slaveof slowlog|help slowlog|reset smembers smismember smove sort sort_ro
            spop spublish srandmember srem sscan ssubscribe subscribe sunion sunionstore sunsubscribe swapdb sync
            unsubscribe waitaof xack xadd xautoclaim xclaim xdel xgroup xgroup|create xgroup|createconsumer
            xgroup|delconsumer xgroup|destroy xgroup|help xgroup|setid xinfo xinfo|consumers xinfo|groups xinfo|help
            xinfo|stream xlen xpending xrange xread xreadgroup xrevrange xsetid xtrim zadd zcard zcount zdiff zdiffstore
            zincrby zinter zintercard zinterstore zlexcount zmpop zmscore zpopmax zpopmin zrandmember zrange zrangebylex
            zrangebyscore zrangestore zrank zrem zremrangebylex zremrangebyrank zremrangebyscore zrevrange
            zrevrangebylex zrevrangebyscore zrevrank zscan zscore zunion zunionstore
            """.strip().split("\\s+"));

    private MissingCommands() {}

    static boolean has(String name) {
        return NAMES.contains(name);
    }
}
