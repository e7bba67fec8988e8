#!/usr/bin/env bash
# redis-benchmark against one address of RingKV and of Redis, in interleaved pairs after a warm-up: 50 connections, 100,000
# random keys, values of 3 bytes. An MSET has ten keys. Prints medians as a table; CPU is that of all servers.
# First the quickstart beside a primary with two replicas, then a standalone kv server beside one Redis.
# Usage: benchmarks/redis-benchmark.sh [pairs] [requests a run at pipeline depth 1]; needs redis-server and a built checkout.
set -euo pipefail
cd "$(dirname "$0")/.."
pairs=${1:-3} requests=${2:-50000}
. benchmarks/beside-redis.inc

ticks() {
    local pid
    for pid in ${1//,/ }; do sed 's/.*) //' "/proc/$pid/stat"; done | awk '{sum += $12 + $13} END {print sum}'
}

# Prints ops/s and the microseconds of CPU for each request. Arguments: port, process ids, test, pipeline depth.
run() {
    local count=$((requests * ($4 > 1 ? 6 : 1))) before rate
    [ "$3" != MSET ] || count=$((count / 6))
    before=$(ticks "$2")
    rate=$(timeout 300 redis-benchmark -p "$1" -t "$3" -r 100000 -n "$count" -P "$4" --csv | awk -F'","' 'NR == 2 {print $2}')
    echo "$rate" "$((($(ticks "$2") - before) * 1000000 / $(getconf CLK_TCK)))" | awk -v n="$count" '{printf "%d %.1f\n", $1, $2 / n}'
}

# Arguments: port and process ids of RingKV, and of Redis.
compare() {
    local depth test ours theirs
    for depth in 16 1 16; do
        for test in SET GET INCR MSET; do run "$1" "$2" $test $depth >/dev/null; done
    done
    echo '| command | pipeline depth | RingKV, ops/s | Redis, ops/s | ratio | RingKV CPU, µs | Redis CPU, µs |'
    echo '|---|---|---|---|---|---|---|'
    for depth in 1 16; do
        for test in SET GET INCR MSET; do
            rm -f "$work/ours" "$work/theirs"
            for _ in $(seq "$pairs"); do
                run "$1" "$2" $test $depth >>"$work/ours"
                run "$3" "$4" $test $depth >>"$work/theirs"
            done
            ours=$(median_of ours 1) theirs=$(median_of theirs 1)
            echo "| \`$test\` | $depth | $ours | $theirs | $(ratio "$ours" "$theirs") | $(median_of ours 2) | $(median_of theirs 2) |"
        done
    done
}
median_of() { cut -d ' ' -f "$2" "$work/$1" | median; }

printf 'Three nodes\n\n'
compare "$port" "$ringkv_pids" "$redis_port" "$redis_list"

bin/kv quickstart stop --dir "$work/ringkv" >/dev/null
read -r primary replicas <<<"$redis_pids"
# shellcheck disable=SC2086
kill $replicas
bin/kv server --port "$base_port" --data-dir "$work/standalone" >"$work/standalone.log" 2>&1 &
standalone=$!
redis_pids="$primary $standalone"
until bin/kv put ready yes --server "127.0.0.1:$base_port" >/dev/null 2>&1; do kill -0 "$standalone" && sleep 1; done
printf '\nOne server\n\n'
compare "$base_port" "$standalone" "$redis_port" "$primary"
kill "$standalone"
wait "$standalone"
