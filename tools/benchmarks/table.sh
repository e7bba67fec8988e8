#!/usr/bin/env bash
# Prints the main table of docs/reference/performance.md: valkey-benchmark with 50 connections against RingKV with default
# options and a peer (Valkey with appendfsync always), as medians of interleaved pairs. It takes about 15 minutes.
# Usage: tools/benchmarks/table.sh [pairs] [seconds a run] [pattern]. The pattern selects rows, as in 'one server.*GET'.
# Needs a built checkout, and valkey-server, valkey-cli, valkey-benchmark 9 and kvrocks (conda-forge has them).
set -euo pipefail
cd "$(dirname "$0")/../.."
pairs=${1:-5} seconds=${2:-1} pattern=${3:-.}
ringkv_port=5701 peer_port=6390
work=$(mktemp -d)
. tools/benchmarks/measure.sh
running="" ringkv_pids="" peer_pids=""

# ---- servers

stop() {
    [ ! -d "$work/quickstart" ] || bin/kv quickstart stop --dir "$work/quickstart" >/dev/null
    # shellcheck disable=SC2046
    [ -z "$(jobs -p)" ] || kill $(jobs -p)
    wait
    rm -rf "${work:?}"/*
    ringkv_pids="" peer_pids=""
}
trap 'stop; rmdir "$work"' EXIT

# Arguments: a description, and a command that must succeed within two minutes.
await() {
    for _ in {1..240}; do
        ! "${@:2}" >/dev/null 2>&1 || return 0
        sleep 0.5
    done
    echo "$1 did not start" >&2
    tail "$work"/*.log >&2
    exit 1
}

server() {
    bin/kv server --port $ringkv_port --data-dir "$work/server" "$@" >"$work/server.log" 2>&1 &
    ringkv_pids=$!
}

quickstart() {
    bin/kv quickstart start --dir "$work/quickstart" --base-port $((ringkv_port - 1)) >"$work/quickstart.log" 2>&1
    ringkv_pids=$(sed -n 's/^pid=//p' "$work"/quickstart/*/process)
}

valkey() {
    mkdir "$work/$1"
    valkey-server --bind 127.0.0.1 --port "$1" --dir "$work/$1" --appendonly yes --appendfsync "$appendfsync" "${@:2}" >"$work/$1.log" &
    peer_pids+=" $!"
}

has_replicas() { [ "$(valkey-cli -p $peer_port info replication | grep -c state=online)" = 2 ]; }

start() {
    case $1 in
        'one server') server && valkey $peer_port ;;
        'one server, on a timer') server --durability interval && valkey $peer_port --appendfsync everysec ;;
        'one server, beside Kvrocks')
            server --durability interval
            kvrocks --bind 127.0.0.1 --port $peer_port --dir "$work/kvrocks" >"$work/kvrocks.log" 2>&1 &
            peer_pids=$!
            ;;
        'three nodes')
            quickstart
            valkey $peer_port
            for i in 1 2; do valkey $((peer_port + i)) --replicaof 127.0.0.1 $peer_port; done
            await 'the replicas of Valkey' has_replicas
            ;;
    esac
    await RingKV valkey-cli -e -p $ringkv_port set ready yes
    await 'the peer' valkey-cli -e -p $peer_port set ready yes
    # The optimizing compiler finishes the paths that all commands share.
    valkey-benchmark -p $ringkv_port -t set,get -r 100000 -P 16 --duration $((6 * $(wc -w <<<"$ringkv_pids"))) >/dev/null
}

# ---- measuring

# Prints ops/s and the microseconds of CPU per operation. An error reply ends the benchmark, and so this script.
# Arguments: process ids, the share of the requests that count as operations, options of the benchmark.
run() {
    local before rate
    before=$(ticks "$1")
    rate=$(valkey-benchmark --csv --duration "$seconds" "${@:3}" 2>"$work/error" | awk -F'","' 'END {print $2}') ||
        { cat "$work/error" >&2 && exit 1; }
    awk "BEGIN { rate = $rate * $2
        printf \"%d %.1f\n\", rate, ($(ticks "$1") - $before) * 1e6 / $(getconf CLK_TCK) / rate / $seconds }"
}

# Returns whether a row is selected, and then starts its servers unless they run. Arguments: setup, title, depth.
prepare() {
    [[ "$1 | $2 | $3" =~ $pattern ]] || return
    [ "$running" = "$1" ] || { stop && start "$1"; } || exit
    running=$1
}

# Prints a row from the commands in the arrays "ours" and "theirs". Arguments: setup, title, depth.
compare() {
    # Each new command makes the JVMs compile again.
    for _ in $(seq $((3 + 2 * $(wc -w <<<"$ringkv_pids")))); do "${ours[@]}" >/dev/null; done
    "${theirs[@]}" >/dev/null
    rm -f "$work/ours" "$work/theirs"
    for _ in $(seq "$pairs"); do
        "${ours[@]}" >>"$work/ours"
        "${theirs[@]}" >>"$work/theirs"
    done
    printf '| %s | %s | %s | %s | %s | %.2f | %s / %s |\n' "$1" "$2" "$3" "$(median ours 1)" "$(median theirs 1)" \
        "$(awk "BEGIN {print $(median ours 1) / $(median theirs 1)}")" "$(median ours 2)" "$(median theirs 2)"
}

# Arguments: setup, title, depth, command, number of keys or elements, bytes of a value.
row() {
    prepare "$1" "$2" "$3" || return 0
    local port options=(-r "${5:-100000}" -d "${6:-3}")
    for port in $ringkv_port $peer_port; do
        [[ $4 != *get ]] || valkey-benchmark -p "$port" -t set "${options[@]}" -n "${5:-100000}" --sequential -P "$3" &>/dev/null
    done
    ours=(run "$ringkv_pids" 1 -p "$ringkv_port" -t "$4" -P "$3" "${options[@]}")
    theirs=(run "$peer_pids" 1 -p "$peer_port" -t "$4" -P "$3" "${options[@]}")
    compare "$@"
    # Later rows would pay for it in each rewrite of Valkey's log.
    for port in $ringkv_port $peer_port; do valkey-cli -p "$port" del mylist >/dev/null; done
}

# A cluster client beside a client of Valkey that ends each pipeline with WAIT 1. Argument: depth.
row_of_cluster_client() {
    local title='`SET`, cluster client, beside `WAIT 1`' set=(SET 'key:{tag}:__rand_int__' __data__)
    prepare 'three nodes' "$title" "$1" || return 0
    ours=(run "$ringkv_pids" 1 -p $((ringkv_port + 10000)) --cluster -r 100000 -P "$1" -- "${set[@]}")
    theirs=(run "$peer_pids" "$1 / ($1 + 1)" -p "$peer_port" -r 100000 -- "$1" "${set[@]}" ';' WAIT 1 0)
    compare 'three nodes' "$title" "$@"
}

# ---- the table

echo '| setup | work | depth | RingKV, ops/s | peer, ops/s | ratio | CPU, µs |'
echo '|---|---|---|---|---|---|---|'
for depth in 1 16; do
    for command in set get; do row 'one server' "\`${command^^}\`" $depth $command; done
done
for command in incr hset lpush sadd zadd; do row 'one server' "\`${command^^}\`" 16 $command; done
for command in mset mget; do row 'one server' "\`${command^^}\` of ten keys" 16 $command; done
for depth in 16 1; do
    for command in set get; do row 'one server' "\`${command^^}\`, a million keys" $depth $command 1000000; done
done
for command in set get; do row 'one server' "\`${command^^}\`, 10 kB" 1 $command 10000 10000; done
for command in set get; do row 'one server' "\`${command^^}\`, 1 MB" 1 $command 100 1000000; done
for depth in 1 16; do row 'one server, on a timer' '`SET`' $depth set; done
for command in set get; do row 'one server, beside Kvrocks' "\`${command^^}\`" 16 $command; done
for depth in 1 16; do
    for command in set get; do row 'three nodes' "\`${command^^}\`" $depth $command; done
done
for depth in 1 16; do row_of_cluster_client $depth; done
