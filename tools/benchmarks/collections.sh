#!/usr/bin/env bash
# valkey-benchmark on the collection commands that table.sh leaves out, and on sorted sets of several sizes: a standalone
# kv server beside Valkey and Kvrocks, with 50 connections at pipeline depth 16. Prints medians of interleaved runs.
# Usage: tools/benchmarks/collections.sh [runs] [requests a run] [sizes] [pattern of the rows]
# Needs valkey-server, valkey-benchmark and kvrocks (conda-forge has them), and a built checkout.
set -euo pipefail
cd "$(dirname "$0")/../.."
runs=${1:-3} requests=${2:-100000} sizes=${3:-10 10000 1000000} rows=${4:-.}
work=$(mktemp -d)
. tools/benchmarks/measure.sh
names=() ports=() pids=()
finish() {
    # shellcheck disable=SC2046
    kill $(jobs -p)
    wait
    rm -rf "$work"
}
trap finish EXIT

add() {
    names+=("$1") ports+=("$2") pids+=("$3")
    until [ "$(valkey-cli -p "$2" set ready yes 2>/dev/null)" = OK ]; do kill -0 "${3%% *}" && sleep 1; done
}
bin/kv server --port 5700 --data-dir "$work/ringkv" >"$work/ringkv.log" 2>&1 &
add RingKV 5700 $!
valkey-server --bind 127.0.0.1 --port 6390 --dir "$work" --appendonly yes --appendfsync "$appendfsync" >/dev/null &
add Valkey 6390 $!
kvrocks --bind 127.0.0.1 --port 6395 --dir "$work/kvrocks" >"$work/kvrocks.log" 2>&1 &
add Kvrocks 6395 $!

# Prints ops/s and the microseconds of CPU per request. Arguments: the server's index, requests, options of the benchmark.
run() {
    local before rate
    before=$(ticks "${pids[$1]}")
    rate=$(valkey-benchmark -p "${ports[$1]}" -n "$2" --csv "${@:3}" 2>/dev/null | awk -F'","' 'END {print $(NF - 6)}')
    echo "$rate $(($(ticks "${pids[$1]}") - before))" |
        awk -v n="$2" -v hz="$(getconf CLK_TCK)" '{printf "%d %.1f\n", $1, $2 * 1000000 / hz / n}'
}

# Prints one row. Arguments: its title, requests, options of the benchmark.
row() {
    local server line="| $1 |" count options
    [[ $1 =~ $rows ]] || return 0
    rm -f "$work"/result*
    run 0 "$2" -P 16 "${@:3}" >/dev/null
    for _ in $(seq "$runs"); do
        for server in "${!names[@]}"; do
            if [[ "${names[$server]} $1" =~ ^(Valkey.*(JSON|BF)|Kvrocks.*(HEXPIRE|100000000)) ]]; then
                # The server lacks the command, or takes seconds for each.
                echo 0 0 >"$work/result$server"
                continue
            fi
            count=$2 options=(-P 16)
            # Kvrocks counts the members before the one whose rank it returns.
            [[ "${names[$server]} $1" != Kvrocks*ZRANK*0000* ]] || count=20 options=(-c 2)
            run "$server" "$count" "${options[@]}" "${@:3}" >>"$work/result$server"
        done
    done
    for server in "${!names[@]}"; do line+=" $(median "result$server" 1) ($(median "result$server" 2)) |"; done
    echo "$line"
}

# Lets the optimizing compiler finish the paths that all commands share.
run 0 400000 -P 16 -t set,sadd -r 100000 >/dev/null
valkey-cli -p "${ports[0]}" del myset >/dev/null

echo "| ops/s (CPU, µs) |$(printf ' %s |' "${names[@]}")"
echo "|---|$(printf -- '---|%.0s' "${names[@]}")"
for port in "${ports[@]}"; do valkey-benchmark -p "$port" -t lpush -n $((requests * (runs + 2))) -P 16 >/dev/null 2>&1; done
row '`RPOP`' "$requests" -t rpop
row '`LRANGE` of 100' $((requests / 4)) -t lrange_100
document='{"id":7,"name":"Ada Lovelace","email":"ada@example.com","tags":["math","engines"],"address":{"city":"London","zip":"SW1Y"}}'
for port in "${ports[@]}"; do
    valkey-benchmark -p "$port" -n 500000 -P 16 -r 100000 hset expiring f__rand_int__ value >/dev/null 2>&1
    printf 'bf.reserve filter%s 0.01 %s\n' 100000{,} 100000000{,} | valkey-cli -p "$port" >/dev/null
done
row '`HEXPIRE`, 100000 fields' "$requests" -r 100000 hexpire expiring 3600 fields 1 f__rand_int__
row '`JSON.SET` of a document' "$requests" -r 10000 json.set d__rand_int__ '$' "$document"
row '`JSON.SET` of a member' "$requests" -r 10000 json.set d__rand_int__ '$.address.city' '"Paris"'
row '`JSON.GET` of a document' "$requests" -r 10000 json.get d__rand_int__
row '`JSON.GET` of a member' "$requests" -r 10000 json.get d__rand_int__ '$.address.city'
for capacity in 100000 100000000; do
    row "\`BF.ADD\`, capacity $capacity" $((requests / 5)) -r 1000000000 bf.add "filter$capacity" __rand_int__
done
for size in $sizes; do
    for port in "${ports[@]}"; do
        seq 0 $((size - 1)) | awk -v key="z$size" '
            NR % 200 == 1 { printf "%sZADD %s", (NR > 1 ? "\n" : ""), key } { printf " %d m%012d", $1, $1 } END { print "" }' |
            valkey-cli -p "$port" >/dev/null
    done
    row "\`ZRANK\`, $size members" "$requests" -r "$size" zrank "z$size" m__rand_int__
    row "\`ZADD\`, new score, $size members" $((requests / 4)) -r "$size" zadd "z$size" __rand_int__ m__rand_int__
done
