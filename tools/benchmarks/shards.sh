#!/usr/bin/env bash
# Standalone servers with 1, 2, 4 and 8 spread shards under valkey-benchmark, at pipeline depth 16. Prints medians of
# interleaved runs: throughput, CPU per request, and the busiest event loop's share of the time of all loops.
# Usage: tools/benchmarks/shards.sh [runs] [seconds a run]. Needs a built checkout, Linux, valkey-cli and valkey-benchmark 9.
set -euo pipefail
cd "$(dirname "$0")/../.."
runs=${1:-5} seconds=${2:-1} counts='1 2 4 8'
work=$(mktemp -d)
. tools/benchmarks/measure.sh
pids=()
trap 'kill "${pids[@]}"; wait; rm -rf "$work"' EXIT

for shards in $counts; do
    KV_JAVA_OPTS=-Xmx2g bin/kv server --shards "$shards" --cross-slot relaxed --port $((5700 + shards)) --data-dir "$work/$shards" \
        >"$work/$shards.log" 2>&1 &
    pids[shards]=$!
    until valkey-cli -e -p $((5700 + shards)) set ready yes >/dev/null 2>&1; do kill -0 $! && sleep 1; done
done

# Prints the ticks of each event loop of a process. Other threads may end before their files are read.
loop_ticks() {
    awk '{print $14 + $15}' <(grep -hs ' (node-' /proc/"$1"/task/*/stat)
}

# Prints ops/s, CPU per request, the busiest loop's share, and the percentage of the CPU that all loops have used.
# Arguments: the number of shards, and the command.
run() {
    local pid=${pids[$1]} before rate used
    before=$(ticks "$pid")
    loop_ticks "$pid" >"$work/loops"
    rate=$(valkey-benchmark -p $((5700 + $1)) -t "$2" -r 100000 -P 16 --csv --duration "$seconds" 2>/dev/null |
        awk -F'","' 'END {print $2}')
    used=$(($(ticks "$pid") - before))
    loop_ticks "$pid" | paste - "$work/loops" |
        awk -v rate="$rate" -v ticks=$used -v micros=$((used * 1000000 / $(getconf CLK_TCK) / seconds)) '
            { sum += $1 - $2; if ($1 - $2 > busiest) busiest = $1 - $2 }
            END { printf "%d %.1f %.2f %d\n", rate, micros / rate, busiest / sum, 100 * sum / ticks }'
}

# The compiler threads yield to the loops, so they finish late if the loops occupy all cores.
warm_up() {
    local quiet=0
    for _ in {1..90}; do
        [ "$(run "$@" | cut -d ' ' -f 4)" -lt 90 ] || quiet=$((quiet + 1))
        [ $quiet -lt 3 ] || return 0
    done
}

echo '| work | shards | ops/s | CPU, µs | busiest loop |'
echo '|---|---|---|---|---|'
for command in set get mset; do
    for shards in $counts; do warm_up "$shards" $command; done
    for _ in $(seq "$runs"); do
        for shards in $counts; do run "$shards" $command >>"$work/$command$shards"; done
    done
    for shards in $counts; do
        result=$command$shards
        echo "| \`${command^^}\` | $shards | $(median "$result" 1) | $(median "$result" 2) | $(median "$result" 3) |"
    done
done
