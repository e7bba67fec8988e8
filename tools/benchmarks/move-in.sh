#!/usr/bin/env bash
# Times kv load of an RDB file, kv export of one, and kv load --live, on a new standalone server. The peer is a Redis that
# loads the same file. Nine keys in ten are strings of 100 bytes, and the others hashes of ten fields. Prints medians.
# Usage: tools/benchmarks/move-in.sh [keys] [runs]
# Needs redis-server 7 or later, redis-cli, and a built checkout.
set -euo pipefail
cd "$(dirname "$0")/../.."
keys=${1:-500000} runs=${2:-3}
work=$(mktemp -d)
. tools/benchmarks/measure.sh
export KV_SERVER=127.0.0.1:5700 XDG_CACHE_HOME=$work
finish() {
    # shellcheck disable=SC2046
    kill $(jobs -p)
    wait
    rm -rf "$work"
}
trap finish EXIT

start_empty() {
    if [ -n "${server:-}" ]; then
        kill "$server"
        wait "$server"
        rm -r "$work/ringkv"
    fi
    bin/kv server --port 5700 --data-dir "$work/ringkv" >"$work/ringkv.log" 2>&1 &
    server=$!
    until [ "$(redis-cli -p 5700 hlen ready 2>/dev/null)" = 0 ]; do kill -0 "$server" && sleep 1; done
}

# Records the seconds that a command takes, and the CPU of a server in µs per key.
# Arguments: a name, the server's process id, the command.
timed() {
    local before began=$EPOCHREALTIME
    before=$(ticks "$2")
    "${@:3}" >"$work/out" 2>"$work/err" || { cat "$work/err" && return 1; }
    echo "$began $EPOCHREALTIME $(($(ticks "$2") - before))" |
        awk -v hz="$(getconf CLK_TCK)" -v n="$keys" '{printf "%.1f %.1f\n", $2 - $1, $3 * 1000000 / hz / n}' >>"$work/$1"
}

write_keys() {
    seq "$1" | awk '$1 % 10 { printf "SET key:%d %0100d\n", $1, $1; next }
        { printf "HSET key:%d", $1; for (i = 0; i < 10; i++) printf " field%d %010d", i, $1; print "" }' |
        redis-cli -p 6390 --pipe >/dev/null
}

snapshot() {
    coproc { exec bin/kv load --from-redis 127.0.0.1:6390 --live >"$work/live.log" 2>&1; }
    live=$!
    await grep -qs 'loaded the snapshot' "$work/live.log"
}

await() { until "$@"; do kill -0 "$live" && sleep 0.2 || return; done; }

comparison() { await grep -qs 'press Enter' "$work/live.log"; }

has_marker() { [ "$(redis-cli -p 5700 get marker)" = "$1" ]; }

stream() { write_keys 100000 && await has_marker "$(redis-cli -p 6390 incr marker)"; }

few_keys_left() { tail -n 1 "$work/live.log" | grep -qE '; ([0-9],)?[0-9]+ keys left'; }

cutover() { echo >&"${COPROC[1]}" && wait "$live" && rm "$work/live.log"; }

redis-server --bind 127.0.0.1 --port 6390 --dir "$work" --save "" --repl-diskless-sync-delay 0 --enable-debug-command yes >/dev/null &
redis=$!
until redis-cli -p 6390 ping >/dev/null 2>&1; do kill -0 "$redis" && sleep 1; done
write_keys "$keys"

for _ in $(seq "$runs"); do
    timed redis-save "$redis" redis-cli -e -p 6390 save
    timed redis-load "$redis" redis-cli -e -p 6390 debug reload nosave
    start_empty
    timed pipelined-set "$server" redis-benchmark -p 5700 -t set -P 16 -d 100 -r 1000000000 -n "$keys"
    start_empty
    timed load "$server" bin/kv load "$work/dump.rdb"
    timed export "$server" bin/kv export --format=rdb
    start_empty
    for step in snapshot comparison; do timed $step "$server" $step; done
    keys=100000 timed stream "$server" stream
    # The status is printed every five seconds.
    sleep 6
    await few_keys_left
    write_keys 5000
    timed cutover "$server" cutover
done
echo '| | seconds | CPU of the server, µs per key |'
for name in pipelined-set load redis-load export redis-save snapshot comparison stream cutover; do
    echo "| $name | $(median $name 1) | $(median $name 2) |"
done
