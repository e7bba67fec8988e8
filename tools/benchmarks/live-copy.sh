#!/usr/bin/env bash
# Measures a Redis that follows a new standalone server, and one that follows a Redis with the same keys: the time for the
# snapshot, and the rate, the CPU and the lag under redis-benchmark. The lag is how long a write takes to appear in the copy.
# Usage: tools/benchmarks/live-copy.sh [keys] [runs]
# Needs redis-server 7 or later, redis-cli, redis-benchmark, and a built checkout. REDIS_SERVER names another redis-server.
set -euo pipefail
cd "$(dirname "$0")/../.."
keys=${1:-500000} runs=${2:-3}
work=$(mktemp -d)
. tools/benchmarks/measure.sh
finish() {
    # shellcheck disable=SC2046
    kill $(jobs -p)
    wait
    rm -rf "$work"
}
trap finish EXIT
declare -A ports=([ringkv]=5700 [redis]=6390) pids
copy=6391

await() { until "$@" >/dev/null 2>&1; do sleep 0.01; done; }

replies() { [ "$(redis-cli -p "$1" "${@:3}")" = "$2" ]; }

is_following() { redis-cli -p $copy role | grep -qx connected; }

since() { awk -v began="$1" -v now="$EPOCHREALTIME" 'BEGIN { printf "%.3f\n", now - began }'; }

start_redis() {
    mkdir "$work/$1"
    "${REDIS_SERVER:-redis-server}" --bind 127.0.0.1 --port "$1" --dir "$work/$1" --save "" --repl-diskless-sync-delay 0 >/dev/null &
    await replies "$1" PONG ping
}

# Prints the seconds until the copy has a write. Argument: the port of its source.
lag() {
    local value began
    value=$(redis-cli -p "$1" incr marker) began=$EPOCHREALTIME
    await replies $copy "$value" get marker
    since "$began"
}

# Records requests per second, the server's CPU in µs for each, and the median and highest lag. Arguments: the server, a name,
# the number of requests, and further arguments of redis-benchmark.
load() {
    local before began=$EPOCHREALTIME benchmark seconds
    before=$(ticks "${pids[$1]}")
    (redis-benchmark -p "${ports[$1]}" -q -r "$keys" -n "$3" "${@:4}" >/dev/null && since "$began" >"$work/seconds") &
    benchmark=$!
    echo 0 >"$work/lags"
    while is_following && kill -0 $benchmark 2>/dev/null; do sleep 0.5 && lag "${ports[$1]}"; done >>"$work/lags"
    wait $benchmark
    seconds=$(cat "$work/seconds")
    sort -n "$work/lags" | awk -v n="$3" -v s="$seconds" -v ticks=$(($(ticks "${pids[$1]}") - before)) -v hz="$(getconf CLK_TCK)" \
        '{ lags[NR] = $1 } END { printf "%.0f %.1f %s %s\n", n / s, ticks * 1000000 / hz / n, lags[int(NR / 2) + 1], lags[NR] }' >>"$work/$1 $2"
}

loads() {
    load "$1" "SET, $2" 1000000 -t set -d 100
    load "$1" "pipelined SET, $2" 3000000 -t set -d 100 -P 16
    load "$1" "ZADD, $2" 500000 zadd large __rand_int__ __rand_int__
}

bin/kv server --port 5700 --data-dir "$work/ringkv" >"$work/ringkv.log" 2>&1 &
pids[ringkv]=$!
start_redis 6390
pids[redis]=$!
start_redis $copy
await replies 5700 0 hlen ready
for server in ringkv redis; do
    seq 0 $((keys - 1)) | awk '{ printf "*3\r\n$3\r\nSET\r\n$16\r\nkey:%012d\r\n$100\r\n%0100d\r\n", $1, $1 }' |
        redis-cli -p "${ports[$server]}" --pipe >/dev/null
    redis-benchmark -p "${ports[$server]}" -q -r "$keys" -n 1000000 -P 16 zadd large __rand_int__ __rand_int__ >/dev/null
done

for _ in $(seq "$runs"); do
    for server in ringkv redis; do
        loads $server "without a copy"
        began=$EPOCHREALTIME
        redis-cli -p $copy replicaof 127.0.0.1 "${ports[$server]}" >/dev/null
        await is_following
        since "$began" >>"$work/$server snapshot"
        loads $server "with a copy"
        redis-cli -p $copy replicaof no one >/dev/null
        redis-cli -p $copy flushall >/dev/null
    done
done
echo '| | requests per second | CPU of the server, µs per request | median lag, s | highest lag, s |'
for server in ringkv redis; do
    echo "| $server: seconds for the snapshot | $(median "$server snapshot" 1) |"
    for name in {SET,"pipelined SET",ZADD}", "{without,with}" a copy"; do
        echo "| $server: $name | $(for column in 1 2 3 4; do printf '%s | ' "$(median "$server $name" $column)"; done)"
    done
done
