#!/usr/bin/env bash
# Prints the main table of docs/reference/performance.md: valkey-benchmark against RingKV with default options, a peer
# (Valkey with appendfsync always) and Valkey with everysec, as medians of interleaved runs. It takes about 25 minutes.
# Usage: tools/benchmarks/table.sh [runs] [seconds a run] [pattern]. The pattern selects rows, as in 'one server.*GET'.
# Needs a built checkout, cc, and valkey-server, valkey-cli, valkey-benchmark 9 and kvrocks (conda-forge has them).
set -euo pipefail
cd "$(dirname "$0")/../.."
runs=${1:-5} seconds=${2:-1} pattern=${3:-.}
ringkv_port=5701 peer_port=6390 timer_port=6395
work=$(mktemp -d)
. tools/benchmarks/measure.sh
running="" ringkv_pids="" peer_pids="" timer_pids=""

# ---- servers

stop() {
    [ ! -d "$work/quickstart" ] || bin/kv quickstart stop --dir "$work/quickstart" >/dev/null
    # shellcheck disable=SC2046
    [ -z "$(jobs -p)" ] || kill $(jobs -p)
    wait
    rm -rf "${work:?}"/*
    ringkv_pids="" peer_pids="" timer_pids=""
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

# Arguments: the variable that collects the process ids, port, appendfsync, further options.
valkey() {
    mkdir "$work/$2"
    valkey-server --bind 127.0.0.1 --port "$2" --dir "$work/$2" --appendonly yes --appendfsync "${@:3}" >"$work/$2.log" &
    declare -g "$1+= $!"
}

has_replicas() { [ "$(valkey-cli -p "$1" info replication | grep -c state=online)" = 2 ]; }

replicated_valkey() {
    valkey "$@"
    for i in 1 2; do valkey "$1" $(($2 + i)) "$3" --replicaof 127.0.0.1 "$2"; done
    await 'the replicas of Valkey' has_replicas "$2"
}

# Builds a library that makes each sync of a process take a millisecond longer.
build_slow_sync() {
    cc -shared -fPIC -o "$work/slow-sync.so" -x c - <<'END'
#include <sys/syscall.h>
#include <unistd.h>
int fdatasync(int file) { usleep(1000); return syscall(SYS_fdatasync, file); }
int fsync(int file) { usleep(1000); return syscall(SYS_fsync, file); }
END
}

start() {
    case $1 in
        'one server') server && valkey peer_pids $peer_port $appendfsync && valkey timer_pids $timer_port everysec ;;
        'one server, on a timer') server --durability interval && valkey peer_pids $peer_port everysec ;;
        'one server, slow disk')
            build_slow_sync
            LD_PRELOAD=$work/slow-sync.so server
            LD_PRELOAD=$work/slow-sync.so valkey peer_pids $peer_port $appendfsync
            ;;
        'one server, beside Kvrocks')
            server --durability interval
            kvrocks --bind 127.0.0.1 --port $peer_port --dir "$work/kvrocks" >"$work/kvrocks.log" 2>&1 &
            peer_pids=$!
            ;;
        'three nodes')
            quickstart
            replicated_valkey peer_pids $peer_port $appendfsync
            replicated_valkey timer_pids $timer_port everysec
            ;;
    esac
    for port in $(ports); do await "the server on port $port" valkey-cli -e -p "$port" set ready yes; done
    # The optimizing compiler starts with the paths that all commands share.
    valkey-benchmark -p $ringkv_port -t set,get -r 100000 -P 16 --duration $((6 * $(wc -w <<<"$ringkv_pids"))) >/dev/null
}

ports() { echo $ringkv_port $peer_port ${timer_pids:+$timer_port}; }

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

# Returns whether a row is selected, and then starts its servers unless they run. Arguments: setup, title, load.
prepare() {
    [[ "$1 | $2 | $3" =~ $pattern ]] || return
    [ "$running" = "$1" ] || { stop && start "$1"; } || exit
    running=$1
}

ratio_to() { awk "BEGIN {printf \"%.2f\", $(median ours 1) / $(median "$1" 1)}"; }

# Each new command makes the JVMs compile again. This runs it until that takes under a twentieth of a core, but at most 30 times.
warm_up() {
    local before run
    for run in {1..30}; do
        before=$(compiler_millis "$ringkv_pids")
        "${ours[@]}" >/dev/null
        ((run < 3 || $(compiler_millis "$ringkv_pids") - before > 50 * seconds)) || break
    done
}

# Prints a row from the commands in the arrays "ours", "theirs" and "on_timer", which may be empty. Arguments: setup, title, load.
compare() {
    warm_up
    "${theirs[@]}" >/dev/null
    "${on_timer[@]}" >/dev/null
    rm -f "$work"/{ours,theirs,on_timer}
    for _ in $(seq "$runs"); do
        "${ours[@]}" >>"$work/ours"
        "${theirs[@]}" >>"$work/theirs"
        "${on_timer[@]}" >>"$work/on_timer"
    done
    printf '| %s | %s | %s | %s | %s | %s | %s / %s |\n' "$1" "$2" "$3" "$(median ours 1)" "$(ratio_to theirs)" \
        "$([ ! -s "$work/on_timer" ] || ratio_to on_timer)" "$(median ours 2)" "$(median theirs 2)"
}

# Arguments: setup, title, load as in "50 × 16", command, number of keys or elements, bytes of a value.
row() {
    prepare "$1" "$2" "$3" || return 0
    local port options=(-c "${3%% *}" -P "${3##* }" -r "${5:-100000}" -d "${6:-3}")
    for port in $(ports); do
        [[ $4 != *get && $4 != set || $2 == *'new keys' ]] ||
            valkey-benchmark -p "$port" -t set "${options[@]}" -n "${5:-100000}" --sequential &>/dev/null
    done
    ours=(run "$ringkv_pids" 1 -p "$ringkv_port" -t "$4" "${options[@]}")
    theirs=(run "$peer_pids" 1 -p "$peer_port" -t "$4" "${options[@]}")
    on_timer=()
    [ -z "$timer_pids" ] || on_timer=(run "$timer_pids" 1 -p "$timer_port" -t "$4" "${options[@]}")
    compare "$@"
    # Later rows would pay for it in each rewrite of Valkey's log.
    for port in $(ports); do valkey-cli -p "$port" del mylist >/dev/null; done
}

# A cluster client beside a client of Valkey that ends each pipeline with WAIT 1. Argument: depth.
row_of_cluster_client() {
    local title='`SET`, cluster client, beside `WAIT 1`' set=(SET 'key:{tag}:__rand_int__' __data__)
    prepare 'three nodes' "$title" "50 × $1" || return 0
    ours=(run "$ringkv_pids" 1 -p $((ringkv_port + 10000)) --cluster -r 100000 -P "$1" -- "${set[@]}")
    theirs=(run "$peer_pids" "$1 / ($1 + 1)" -p "$peer_port" -r 100000 -- "$1" "${set[@]}" ';' WAIT 1 0)
    on_timer=()
    compare 'three nodes' "$title" "50 × $1"
}

# ---- the table

echo '| setup | work | connections × depth | ops/s | relative to the peer | to `everysec` | CPU of RingKV and the peer, µs |'
echo '|---|---|---|---|---|---|---|'
for load in '50 × 16' '50 × 1'; do
    for command in set get; do row 'one server' "\`${command^^}\`" "$load" $command; done
done
for load in '1 × 1' '500 × 1'; do row 'one server' '`SET`' "$load" set; done
for command in incr hset lpush sadd zadd; do row 'one server' "\`${command^^}\`" '50 × 16' $command; done
for command in mset mget; do row 'one server' "\`${command^^}\` of ten keys" '50 × 16' $command; done
for load in '50 × 16' '50 × 1'; do
    for command in set get; do row 'one server' "\`${command^^}\`, a million keys" "$load" $command 1000000; done
done
for command in set get; do row 'one server' "\`${command^^}\`, 10 kB" '50 × 1' $command 10000 10000; done
for command in set get; do row 'one server' "\`${command^^}\`, 1 MB" '50 × 1' $command 100 1000000; done
row 'one server' '`SET`, new keys' '50 × 16' set 1000000000
for load in '50 × 16' '50 × 1' '1 × 1'; do row 'one server, slow disk' '`SET`' "$load" set; done
for load in '50 × 16' '50 × 1'; do row 'one server, on a timer' '`SET`' "$load" set; done
for command in set get; do row 'one server, beside Kvrocks' "\`${command^^}\`" '50 × 16' $command; done
for load in '50 × 16' '50 × 1'; do
    for command in set get; do row 'three nodes' "\`${command^^}\`" "$load" $command; done
done
row 'three nodes' '`SET`' '1 × 1' set
for depth in 16 1; do row_of_cluster_client $depth; done
