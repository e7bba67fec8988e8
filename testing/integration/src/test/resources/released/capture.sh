#!/usr/bin/env bash
# Writes the test resources of a release: its programs, the data directories of two clusters and of an embedded server, and
# a full and an incremental backup. The earlier releases have only the part of this data that they support.
# Usage: capture.sh CHECKOUT DIR, where CHECKOUT is the release after ./mvnw -DskipTests package, and DIR has its
# Program.java and EmbeddedProgram.java. Needs redis-cli, nc and zip. ReleasedData has what the data must contain.
# The final kill may fall between two transactions. Format5DataTest notices that; run the script again then.
set -euo pipefail
release=$(cd "$1" && pwd)
out=$(mkdir -p "$2" && cd "$2" && pwd)
kv=$release/bin/kv
work=$(mktemp -d)
pids=()
trap 'kill -9 "${pids[@]}" 2>/dev/null || true; rm -rf "$work"' EXIT
rm -f "$out"/{programs.zip,data.zip.gz,servers.zip.gz,embedded.zip.gz,backup.zip}

cd "$work"
mkdir bin lib
cp "$release"/bin/{kv,jvm.options} bin
find "$release" -path '*/target/ringkv-*.jar' ! -path '*/lib/*' -exec cp {} lib ';'
rm -f lib/ringkv-{benchmarks,distribution,examples,grpc,integration,simulation}-* lib/*-tests.jar
zip -qX "$out/programs.zip" bin/* lib/*

pack() {
    local archive=$1
    shift
    zip -qrX0 packed.zip "$@" -x '*/lock' '*/LOCK' '*/LOG' '*.lock' '*ballast*' '*/native/*'
    gzip -n <packed.zip >"$out/$archive"
    rm packed.zip
}

java -cp "lib/*:$release/distribution/target/lib/*" "$out/EmbeddedProgram.java" embedded
pack embedded.zip.gz embedded

export KV_SERVER=127.0.0.1:8800 KV_HTTP_PORT=0
"$kv" coordinator --port 8800 --data-dir coordinator --form-after 60s >coordinator.log 2>&1 &
pids+=($!)
stores=(log log rocksdb)
shards=(2 1 2)
for i in 1 2 3; do
    "$kv" node --id n$i --port 880$i --data-dir n$i --store "${stores[i - 1]}" --shards "${shards[i - 1]}" \
        --coordinator $KV_SERVER >n$i.log 2>&1 &
    pids+=($!)
done
until "$kv" status >/dev/null 2>&1; do sleep 1; done
# The second shards join once the cluster has enabled its newest format.
until [ -d n1/shards/1 ] && [ -d n3/shards/1 ]; do sleep 1; done
await_rebalance() {
    sleep 10
    until printf 'REBALANCE STATUS\n' | nc -N 127.0.0.1 8800 | grep -q ' copies=0 '; do sleep 1; done
}
await_rebalance

java -cp "lib/*:$release/distribution/target/lib/*" "$out/Program.java" $KV_SERVER >"$out/Program.out"
redis-cli -p 8801 FLUSHALL

send() {
    redis-cli -h "${host:-127.0.0.1}" -p 8801 >replies
    if grep -E '^(ERR|WRONGTYPE|TRYAGAIN|UNKNOWN|CLUSTERDOWN)' replies; then exit 1; fi
}

{
    for db in 0 1 15; do
        echo "SELECT $db"
        for i in $(seq 0 299); do echo "SET key-$i value-$db-$i"; done
        for i in $(seq 0 10 299); do echo "DEL key-$i"; done
        for i in $(seq 1 10 299); do echo "APPEND key-$i -more"; done
    done
    # Enough that the log stores save an index, and RocksDB writes a table.
    echo "SELECT 0"
    for i in $(seq 100); do echo "SETRANGE large 999999 x"; done
    cat <<'COMMANDS'
SET "\x00\xff\n \r" "\x01\x00\xff\n\xfe\r"
SET empty ""
INCRBY counter 42
SET expires-in-2200 v EXAT 7258118400
SET expired v PX 1
MULTI
SET {cart}owner alice
INCR {cart}items
EXEC
EVAL "redis.call('set', KEYS[1], 'by a script')" 1 scripted
ACL SETUSER app on >secret ~key-* +@read
COMMANDS
    # Each large collection has a tree of several levels, with deleted elements.
    echo "SELECT 2"
    for first in $(seq 0 250 1999); do
        echo MULTI
        for i in $(seq "$first" $((first + 249))); do
            echo "HSET hash field-$i value-$i"
            echo "SADD set member-$i"
            echo "ZADD zset $i.5 member-$i"
            echo "RPUSH list element-$i"
            echo "XADD stream $((i + 1))-0 number $i"
        done
        echo EXEC
    done
    echo MULTI
    for i in $(seq 0 10 1999); do
        echo "HDEL hash field-$i"
        echo "SREM set member-$i"
        echo "ZREM zset member-$i"
        echo "LREM list 1 element-$i"
        echo "XDEL stream $((i + 1))-0"
    done
    echo EXEC
    cat <<'COMMANDS'
XGROUP CREATE stream workers 0
XREADGROUP GROUP workers ann COUNT 3 STREAMS stream >
XACK stream workers 2-0
EXPIREAT zset 7258118400
SELECT 0
HSET cart apples 3 pears 2
SADD tags red
ZADD scores -inf low 1.25 high
PFADD visitors ann bob cy
GEOADD places 8.5417 47.3769 zurich
RPUSH waiting first second
MULTI
LMOVE waiting working LEFT LEFT
HINCRBY cart apples 1
EXEC
FUNCTION LOAD "#!lua name=shop\nredis.register_function('apples', function(keys) return redis.call('hget', keys[1], 'apples') end)"
ACL SETUSER worker on >secret ~* &jobs:* +hget +publish
COMMANDS
    echo "SELECT 3"
    echo "BF.RESERVE seen 0.001 100"
    # The filter grows, and the large hash gets pages.
    echo "BF.MADD seen $(seq -s ' ' -f item-%g 500)"
    echo "HSET sessions $(seq -s ' ' -f 'session-%g x' 2000)"
    cat <<'COMMANDS'
HEXPIREAT sessions 7258118400 FIELDS 2 session-7 session-1999
HPEXPIRE sessions 1 FIELDS 1 session-8
HSETEX tokens EXAT 7258118400 FIELDS 1 kept a
HSET tokens lasting b
JSON.SET order $ '{"id":7,"items":[{"name":"tea","price":4.5}],"note":null}'
SETBIT sparse 80000000 1
SET "" "of the empty key"
SET deleted-later v
ACL SETUSER tenant on >secret ~* db=3 +@read +select
SELECT 4
SET flushed v
FLUSHDB
SET after-the-flush v
SELECT 0
FT.CREATE teas PREFIX 1 tea: SCHEMA kind TAG name TEXT taste VECTOR HNSW 6 TYPE FLOAT32 DIM 1 DISTANCE_METRIC L2
FT.ALIASADD drinks teas
HSET tea:1 kind green name "steamed leaves" taste AAAA
HSET tea:2 kind black name "smoked leaves" taste BBBB
ACL SETUSER auditor on >secret ~key-* +get "(~counter +incr)"
SELECT 5
COMMANDS
    # This document has pages.
    echo "JSON.SET paged $ [$(seq -s , 0 29999)]"
    echo 'JSON.SET paged $[20000] -1'
} | send
"$kv" config set slowlog-max-len 77
"$kv" backup create backups

send <<'COMMANDS'
SELECT 3
DEL deleted-later
JSON.ARRAPPEND order $.items '{"name":"pot","price":25}'
BF.ADD seen added-later
HEXPIREAT sessions 7258118401 FIELDS 1 session-9
COMMANDS
"$kv" backup create backups --incremental
(cd backups && zip -qrX "$out/backup.zip" .)

# Only a colocated database has a consistency group.
"$kv" rebalance start --colocate=on
await_rebalance

# n1 stops cleanly and misses the last writes. The others are killed under concurrent transactions, which keep
# the pages of a sorted set hot enough for deltas.
kill "${pids[1]}" && wait "${pids[1]}"
"$kv" put after-the-stop 1 --timeout 30s
issue="local n = redis.call('incr', KEYS[1]); redis.call('zadd', KEYS[2], n, 'ticket-' .. n); return n"
for i in $(seq 8); do
    redis-cli -p 8802 -r -1 EVAL "$issue" 2 issued tickets >"issued-$i" 2>/dev/null &
done
until [ "$(cat issued-* | wc -l)" -gt 2000 ]; do sleep 0.1; done
kill -9 "${pids[0]}" "${pids[2]}" "${pids[3]}"
wait 2>/dev/null
sort -n issued-* | tail -1 >last-acknowledged-ticket
pack data.zip.gz coordinator n1 n2 n3 last-acknowledged-ticket

# Three servers with both roles and no secret, whose database 0 is a consistency group. They are killed while a fourth
# node receives slots, and while transactions on two databases commit in two phases.
pids=()
host=127.0.5.1
export KV_SERVER=$host:8801
for i in 1 2 3; do
    "$kv" server --id s$i --data-dir s$i --peers s1=$host:8801,s2=$host:8802,s3=$host:8803 >s$i.log 2>&1 &
    pids+=($!)
done
until "$kv" status >/dev/null 2>&1; do sleep 1; done
filler=$(printf %0100000d 0)
for db in $(seq 2 15); do
    echo "SELECT $db"
    for i in $(seq 20); do echo "SET filler-$i $filler"; done
done | send
"$kv" rebalance start --throttle 100KB/s
"$kv" node --id n4 --host $host --port 8804 --data-dir n4 --coordinator $KV_SERVER >n4.log 2>&1 &
pids+=($!)
until printf 'REBALANCE STATUS\n' | nc -N $host 8901 | grep -q ' copies=[1-9]'; do sleep 1; done
sleep 5
for i in $(seq 8); do
    yes $'MULTI\nINCR debits\nSELECT 1\nINCR credits\nSELECT 0\nEXEC' | redis-cli -h $host -p 8802 >"moved-$i" 2>/dev/null &
    clients+=($!)
done
until [ "$(cat moved-* | grep -c '^[0-9]')" -gt 1000 ]; do sleep 0.1; done
kill -9 "${pids[@]}"
kill "${clients[@]}"
wait 2>/dev/null
grep -h '^[0-9]' moved-* | sort -n | tail -1 >last-acknowledged-debit
pack servers.zip.gz s1 s2 s3 n4 last-acknowledged-debit
