package io.ringkv.redis.call;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * The signatures of all commands in this build. They are an extract of the server's declarations, which a client cannot
 * load without the functions that they refer to. {@code SignaturesTest} fails if the two differ.
 */
public final class Signatures {
    private static final int NAME_BYTES_MAX = 32;

    /**
     * One command on each line: its name and its arity, then whichever of these apply.
     *
     * <ul>
     *   <li>{@code writes}, {@code stateful}: see {@link Signature}
     *   <li>{@code timeout=WHERE}: see {@link BlockTimeout}
     *   <li>{@code key=INDEX}, or {@code keys=FIRST,LAST,STEP[,KEYWORD]}: see {@link KeyPositions}
     * </ul>
     */
    private static final String LINES = """
            acl -2
            acl|cat -2
            acl|deluser -3
            acl|dryrun -4
            acl|genpass -2
            acl|getuser 3
            acl|help 2
            acl|list 2
            acl|load 2
            acl|log -2
            acl|save 2
            acl|setuser -3
            acl|users 2
            acl|whoami 2
            append 3 writes key=1
            asking 1
            auth -2 stateful
            bf.add 3 writes key=1
            bf.card 2 key=1
            bf.debug 2 key=1
            bf.exists 3 key=1
            bf.info -2 key=1
            bf.insert -4 writes key=1
            bf.loadchunk 4 writes key=1
            bf.madd -3 writes key=1
            bf.mexists -3 key=1
            bf.reserve -4 writes key=1
            bf.scandump 3 key=1
            bgsave -1
            bitcount -2 key=1
            bitfield -2 writes key=1
            bitfield_ro -2 key=1
            bitop -4 writes key=2 keys=3,end,1
            bitpos -3 key=1
            blmove 6 writes timeout=last key=1 key=2
            blmpop -5 writes timeout=first keys=3,counted,1
            blpop -3 writes timeout=last keys=1,before-last,1
            brpop -3 writes timeout=last keys=1,before-last,1
            brpoplpush 4 writes timeout=last key=1 key=2
            bzmpop -5 writes timeout=first keys=3,counted,1
            bzpopmax -3 writes timeout=last keys=1,before-last,1
            bzpopmin -3 writes timeout=last keys=1,before-last,1
            client -2
            client|caching 3 stateful
            client|getname 2
            client|getredir 2
            client|help 2
            client|id 2
            client|info 2
            client|kill -3
            client|list -2
            client|no-evict 3 stateful
            client|no-touch 3 stateful
            client|pause -3
            client|reply 3 stateful
            client|setinfo 4 stateful
            client|setname 3 stateful
            client|tracking -3 stateful
            client|trackinginfo 2
            client|unblock -3
            client|unpause 2
            cluster -2
            cluster|countkeysinslot 3
            cluster|getkeysinslot 4
            cluster|help 2
            cluster|info 2
            cluster|keyslot 3
            cluster|myid 2
            cluster|nodes 2
            cluster|shards 2
            cluster|slots 2
            command -1
            command|count 2
            command|docs -2
            command|getkeys -4
            command|getkeysandflags -4
            command|help 2
            command|info -2
            command|list -2
            config -2
            config|get -3
            config|help 2
            config|resetstat 2
            config|rewrite 2
            config|set -4
            copy -3 writes key=1 key=2
            dbsize 1
            decr 2 writes key=1
            decrby 3 writes key=1
            del -2 writes keys=1,end,1
            delex -2 writes key=1
            delifeq 3 writes key=1
            digest 2 key=1
            discard 1 stateful
            dump 2 key=1
            echo 2
            eval -3 writes keys=3,counted,1
            eval_ro -3 keys=3,counted,1
            evalsha -3 writes keys=3,counted,1
            evalsha_ro -3 keys=3,counted,1
            exec 1 stateful
            exists -2 keys=1,end,1
            expire -3 writes key=1
            expireat -3 writes key=1
            expiretime 2 key=1
            fcall -3 writes keys=3,counted,1
            fcall_ro -3 keys=3,counted,1
            flushall -1 writes
            flushdb -1 writes
            ft._list 1
            ft.aggregate -3
            ft.aliasadd 3 writes
            ft.aliasdel 2 writes
            ft.aliasupdate 3 writes
            ft.alter -6 writes
            ft.create -5 writes
            ft.cursor -2
            ft.cursor|del 4
            ft.cursor|help 2
            ft.cursor|read -4
            ft.dropindex -2 writes
            ft.info 2
            ft.search -3
            ft.tagvals 3
            function -2
            function|delete 3 writes
            function|dump 2
            function|flush -2 writes
            function|help 2
            function|kill 2
            function|list -2
            function|load -3 writes
            function|restore -3 writes
            function|stats 2
            geoadd -5 writes key=1
            geodist -4 key=1
            geohash -2 key=1
            geopos -2 key=1
            georadius -6 writes key=1 keys=6,6,1,store keys=6,6,1,storedist
            georadius_ro -6 key=1
            georadiusbymember -5 writes key=1 keys=5,5,1,store keys=5,5,1,storedist
            georadiusbymember_ro -5 key=1
            geosearch -7 key=1
            geosearchstore -8 writes key=1 key=2
            get 2 key=1
            getbit 3 key=1
            getdel 2 writes key=1
            getex -2 writes key=1
            getrange 4 key=1
            getset 3 writes key=1
            hdel -3 writes key=1
            hello -1 stateful
            hexists 3 key=1
            hexpire -6 writes key=1
            hexpireat -6 writes key=1
            hexpiretime -5 key=1
            hget 3 key=1
            hgetall 2 key=1
            hgetdel -5 writes key=1
            hgetex -5 writes key=1
            hincrby 4 writes key=1
            hincrbyfloat 4 writes key=1
            hkeys 2 key=1
            hlen 2 key=1
            hmget -3 key=1
            hmset -4 writes key=1
            hpersist -5 writes key=1
            hpexpire -6 writes key=1
            hpexpireat -6 writes key=1
            hpexpiretime -5 key=1
            hpttl -5 key=1
            hrandfield -2 key=1
            hscan -3 key=1
            hset -4 writes key=1
            hsetex -6 writes key=1
            hsetnx 4 writes key=1
            hstrlen 3 key=1
            httl -5 key=1
            hvals 2 key=1
            incr 2 writes key=1
            incrby 3 writes key=1
            incrbyfloat 3 writes key=1
            info -1
            json.arrappend -4 writes key=1
            json.arrindex -4 key=1
            json.arrinsert -5 writes key=1
            json.arrlen -2 key=1
            json.arrpop -2 writes key=1
            json.arrtrim 5 writes key=1
            json.clear -2 writes key=1
            json.debug -2
            json.debug|help 2
            json.debug|memory -3 key=2
            json.del -2 writes key=1
            json.forget -2 writes key=1
            json.get -2 key=1
            json.merge -4 writes key=1
            json.mget -3 keys=1,before-last,1
            json.mset -4 writes keys=1,end,3
            json.numincrby 4 writes key=1
            json.nummultby 4 writes key=1
            json.numpowby 4 writes key=1
            json.objkeys -2 key=1
            json.objlen -2 key=1
            json.resp -2 key=1
            json.set -4 writes key=1
            json.strappend -3 writes key=1
            json.strlen -2 key=1
            json.toggle -2 writes key=1
            json.type -2 key=1
            keys 2
            lastsave 1
            latency -2
            latency|doctor 2
            latency|help 2
            latency|histogram -2
            latency|history 3
            latency|latest 2
            latency|reset -2
            lcs -3 key=1 key=2
            lindex 3 key=1
            linsert 5 writes key=1
            llen 2 key=1
            lmove 5 writes key=1 key=2
            lmpop -4 writes keys=2,counted,1
            lpop -2 writes key=1
            lpos -3 key=1
            lpush -3 writes key=1
            lpushx -3 writes key=1
            lrange 4 key=1
            lrem 4 writes key=1
            lset 4 writes key=1
            ltrim 4 writes key=1
            memory -2
            memory|help 2
            memory|malloc-stats 2
            memory|purge 2
            memory|stats 2
            memory|usage -3 key=2
            mget -2 keys=1,end,1
            module -2
            module|help 2
            module|list 2
            monitor 1 stateful
            move 3 writes key=1
            mset -3 writes keys=1,end,2
            msetex -4 writes keys=2,counted,2
            msetnx -3 writes keys=1,end,2
            multi 1 stateful
            object -2
            object|encoding 3 key=2
            object|freq 3 key=2
            object|help 2
            object|idletime 3 key=2
            object|refcount 3 key=2
            persist 2 writes key=1
            pexpire -3 writes key=1
            pexpireat -3 writes key=1
            pexpiretime 2 key=1
            pfadd -2 writes key=1
            pfcount -2 keys=1,end,1
            pfmerge -2 writes key=1 keys=2,end,1
            ping -1
            psetex 4 writes key=1
            psubscribe -2 stateful
            pttl 2 key=1
            publish 3 writes
            pubsub -2
            pubsub|channels -2
            pubsub|help 2
            pubsub|numpat 2
            pubsub|numsub -2
            pubsub|shardchannels -2
            pubsub|shardnumsub -2
            punsubscribe -1 stateful
            quit -1 stateful
            randomkey 1
            readonly 1 stateful
            readwrite 1 stateful
            rename 3 writes key=1 key=2
            renamenx 3 writes key=1 key=2
            psync -3 stateful
            replconf -1 stateful
            replicaof 3
            reset 1 stateful
            restore -4 writes key=1
            role 1
            rpop -2 writes key=1
            rpoplpush 3 writes key=1 key=2
            rpush -3 writes key=1
            rpushx -3 writes key=1
            sadd -3 writes key=1
            save 1
            scan -2
            scard 2 key=1
            script -2
            script|exists -3
            script|flush -2
            script|help 2
            script|kill 2
            script|load 3
            script|show 3
            sdiff -2 keys=1,end,1
            sdiffstore -3 writes key=1 keys=2,end,1
            select 2 stateful
            set -3 writes key=1
            setbit 4 writes key=1
            setex 4 writes key=1
            setnx 3 writes key=1
            setrange 4 writes key=1
            sinter -2 keys=1,end,1
            sintercard -3 keys=2,counted,1
            sinterstore -3 writes key=1 keys=2,end,1
            sismember 3 key=1
            slaveof 3
            slowlog -2
            slowlog|get -2
            slowlog|help 2
            slowlog|len 2
            slowlog|reset 2
            smembers 2 key=1
            smismember -3 key=1
            smove 4 writes key=1 key=2
            sort -2 writes key=1 keys=2,2,1,store
            sort_ro -2 key=1
            spop -2 writes key=1
            spublish 3 writes
            srandmember -2 key=1
            srem -3 writes key=1
            sscan -3 key=1
            ssubscribe -2 stateful
            strlen 2 key=1
            subscribe -2 stateful
            substr 4 key=1
            sunion -2 keys=1,end,1
            sunionstore -3 writes key=1 keys=2,end,1
            sunsubscribe -1 stateful
            sync 1 stateful
            time 1
            touch -2 keys=1,end,1
            ttl 2 key=1
            type 2 key=1
            unlink -2 writes keys=1,end,1
            unsubscribe -1 stateful
            unwatch 1 stateful
            wait 3 stateful
            waitaof 4
            watch -2 stateful keys=1,end,1
            xack -4 writes key=1
            xackdel -6 writes key=1
            xadd -5 writes key=1
            xautoclaim -6 writes key=1
            xclaim -6 writes key=1
            xdel -3 writes key=1
            xdelex -5 writes key=1
            xgroup -2
            xgroup|create -5 writes key=2
            xgroup|createconsumer 5 writes key=2
            xgroup|delconsumer 5 writes key=2
            xgroup|destroy 4 writes key=2
            xgroup|help 2
            xgroup|setid -5 writes key=2
            xinfo -2
            xinfo|consumers 4 key=2
            xinfo|groups 3 key=2
            xinfo|help 2
            xinfo|stream -3 key=2
            xlen 2 key=1
            xpending -3 key=1
            xrange -4 key=1
            xread -4 timeout=option keys=1,half,1,streams
            xreadgroup -7 writes timeout=option keys=4,half,1,streams
            xrevrange -4 key=1
            xsetid -3 writes key=1
            xtrim -4 writes key=1
            zadd -4 writes key=1
            zcard 2 key=1
            zcount 4 key=1
            zdiff -3 keys=2,counted,1
            zdiffstore -4 writes key=1 keys=3,counted,1
            zincrby 4 writes key=1
            zinter -3 keys=2,counted,1
            zintercard -3 keys=2,counted,1
            zinterstore -4 writes key=1 keys=3,counted,1
            zlexcount 4 key=1
            zmpop -4 writes keys=2,counted,1
            zmscore -3 key=1
            zpopmax -2 writes key=1
            zpopmin -2 writes key=1
            zrandmember -2 key=1
            zrange -4 key=1
            zrangebylex -4 key=1
            zrangebyscore -4 key=1
            zrangestore -5 writes key=1 key=2
            zrank -3 key=1
            zrem -3 writes key=1
            zremrangebylex 4 writes key=1
            zremrangebyrank 4 writes key=1
            zremrangebyscore 4 writes key=1
            zrevrange -4 key=1
            zrevrangebylex -4 key=1
            zrevrangebyscore -4 key=1
            zrevrank -3 key=1
            zscan -3 key=1
            zscore 3 key=1
            zunion -3 keys=2,counted,1
            zunionstore -4 writes key=1 keys=3,counted,1
            """;

    private static final Map<String, Signature> BY_NAME = parseLines();

    private Signatures() {}

    /** Returns the commands and subcommands, ordered by name. */
    public static List<Signature> all() {
        return List.copyOf(BY_NAME.values());
    }

    /** Returns the command or the {@code command|subcommand} of this name in lower case, or null. */
    public static @Nullable Signature named(String name) {
        return BY_NAME.get(name);
    }

    /** Returns the command that the words start with, or its subcommand if it has any; null if there is none. */
    static @Nullable Signature find(List<byte[]> words) {
        String name = nameIn(words.get(0));
        // Every command with subcommands has HELP.
        boolean isSubcommand = words.size() > 1 && BY_NAME.containsKey(name + "|help");
        return named(isSubcommand ? name + "|" + nameIn(words.get(1)) : name);
    }

    /** Returns the word in lower case; empty if it cannot be a name. */
    private static String nameIn(byte[] word) {
        if (word.length > NAME_BYTES_MAX) {
            return "";
        }
        String name = new String(word, StandardCharsets.US_ASCII).toLowerCase(Locale.ROOT);
        return name.indexOf('|') < 0 ? name : "";
    }

    private static Map<String, Signature> parseLines() {
        Map<String, Signature> byName = new TreeMap<>();
        for (String line : LINES.split("\n")) {
            Signature signature = parse(line.split(" "));
            byName.put(signature.name(), signature);
        }
        return byName;
    }

    private static Signature parse(String[] fields) {
        boolean writes = false;
        boolean stateful = false;
        BlockTimeout timeout = BlockTimeout.NONE;
        List<KeyPositions> keys = new ArrayList<>();
        for (int i = 2; i < fields.length; i++) {
            String[] field = fields[i].split("=");
            switch (field[0]) {
                case "writes" -> writes = true;
                case "stateful" -> stateful = true;
                case "timeout" -> timeout = BlockTimeout.valueOf(field[1].toUpperCase(Locale.ROOT));
                case "key" -> keys.add(oneKey(Integer.parseInt(field[1])));
                case "keys" -> keys.add(parseKeys(field[1].split(",")));
                default ->
                    throw new IllegalArgumentException(
                            fields[0] + " has the unknown field " + fields[i]);
            }
        }
        return new Signature(
                fields[0],
                Integer.parseInt(fields[1]),
                writes,
                stateful,
                timeout,
                List.copyOf(keys));
    }

    private static KeyPositions oneKey(int index) {
        return new KeyPositions(index, index, 1, null);
    }

    private static KeyPositions parseKeys(String[] parts) {
        int last = switch (parts[1]) {
            case "end" -> KeyPositions.TO_END;
            case "before-last" -> KeyPositions.BEFORE_LAST;
            case "half" -> KeyPositions.FIRST_HALF;
            case "counted" -> KeyPositions.COUNTED;
            default -> Integer.parseInt(parts[1]);
        };
        return new KeyPositions(
                Integer.parseInt(parts[0]),
                last,
                Integer.parseInt(parts[2]),
                parts.length > 3 ? parts[3] : null);
    }
}
