#!/usr/bin/env bash
# Compares pipelines on a new quickstart cluster with those on one that is relaxed. Each load runs from the start of the
# cluster, and the script prints the rate of the 100,000 requests after its first 18 seconds, as medians of interleaved pairs.
# Usage: tools/benchmarks/ordered-pipelines.sh [pairs]. Needs a built checkout, redis-benchmark and redis-cli.
set -euo pipefail
cd "$(dirname "$0")/../.."
pairs=${1:-3} port=5700 step=100000
work=$(mktemp -d)
. tools/benchmarks/measure.sh

stop() {
    [ ! -d "$work/cluster" ] || bin/kv quickstart stop --dir "$work/cluster" >/dev/null
    rm -rf "$work/cluster"
}
trap 'stop; rm -rf "$work"' EXIT

seq $step | awk '{ key = "key:" $1; printf "*3\r\n$3\r\nSET\r\n$%d\r\n%s\r\n$3\r\nxxx\r\n", length(key), key }' >"$work/commands"
benchmark() { redis-benchmark -p "$1" -t set -c 50 -P 16 -r 100000 -n $step; }
pipe() { redis-cli -p "$1" --pipe <"$work/commands"; }
export -f benchmark pipe
export step work

# Prints requests per second. Arguments: the load, and the setting cross-slot.
measure() {
    local redis_port began
    KV_CROSS_SLOT=$2 bin/kv quickstart start --dir "$work/cluster" --base-port $port >/dev/null
    redis_port=$(redis-cli -p $((port + 1)) config get port | tail -n 1)
    timeout 18 bash -c "while $1 $redis_port; do :; done" >/dev/null || [ $? = 124 ]
    began=$EPOCHREALTIME
    "$1" "$redis_port" >/dev/null
    awk "BEGIN { printf \"%d\n\", $step / ($EPOCHREALTIME - $began) }"
    stop
}

echo '| load | strict, ops/s | relaxed, ops/s | ratio |'
echo '|---|---|---|---|'
for load in benchmark pipe; do
    for _ in $(seq "$pairs"); do
        for setting in strict relaxed; do measure $load $setting >>"$work/$load-$setting"; done
    done
    strict=$(median $load-strict 1) relaxed=$(median $load-relaxed 1)
    printf '| %s | %s | %s | %.2f |\n' $load "$strict" "$relaxed" "$(awk "BEGIN { print $strict / $relaxed }")"
done
