#!/usr/bin/env bash
# Times kv load of an RDB file, kv export of one, and kv load --live, on a standalone server. The peer is a Redis that
# loads the same file. Nine keys in ten are strings of 100 bytes, and the others hashes of ten fields. Prints medians.
# Usage: benchmarks/move-in.sh [keys] [runs]
# Needs redis-server 7 or later, redis-cli, GNU time, and a built checkout.
set -euo pipefail
cd "$(dirname "$0")/.."
keys=${1:-1000000} runs=${2:-3}
work=$(mktemp -d)
. benchmarks/measure.sh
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

# Records the seconds, the CPU of the command and a server in µs per key, and the command's peak memory in MB.
# Arguments: a name, the server's process id, the command.
timed() {
    local before
    before=$(ticks "$2")
    command time -o "$work/time" -f '%e %U %S %M' "${@:3}" >"$work/out" 2>"$work/err" || { cat "$work/err" && return 1; }
    awk -v ticks=$(($(ticks "$2") - before)) -v hz="$(getconf CLK_TCK)" -v n="$keys" \
        '{printf "%.1f %.0f %d\n", $1, ($2 + $3 + ticks / hz) * 1000000 / n, $4 / 1024}' "$work/time" >>"$work/$1"
}

redis-server --bind 127.0.0.1 --port 6390 --dir "$work" --save "" --repl-diskless-sync-delay 0 --enable-debug-command yes >/dev/null &
redis=$!
until redis-cli -p 6390 ping >/dev/null 2>&1; do kill -0 "$redis" && sleep 1; done
seq "$keys" | awk '$1 % 10 { printf "SET key:%d %0100d\n", $1, $1; next }
    { printf "HSET key:%d", $1; for (i = 0; i < 10; i++) printf " field%d %010d", i, $1; print "" }' |
    redis-cli -p 6390 --pipe >/dev/null

for _ in $(seq "$runs"); do
    timed redis-save "$redis" redis-cli -e -p 6390 save
    timed redis-load "$redis" redis-cli -e -p 6390 debug reload nosave
    start_empty
    timed load "$server" bin/kv load "$work/dump.rdb"
    timed export "$server" bin/kv export --format=rdb
    start_empty
    timed live "$server" bin/kv load --from-redis 127.0.0.1:6390 --live --final
done
echo '| | seconds | CPU, µs per key | memory of the command, MB |'
for name in load redis-load export redis-save live; do
    echo "| $name | $(median $name 1) | $(median $name 2) | $(median $name 3) |"
done
