#!/usr/bin/env bash
# Starts a new quickstart, waits, times `kv get`, and sends six batches of 50,000 SETs. Prints the medians of that time,
# of the rates and of the servers' CPU per request, from interleaved runs with and without the nodes' warm-up.
# Usage: tools/benchmarks/first-minute.sh [pairs] [seconds to wait]
# Needs valkey-cli and valkey-benchmark (conda-forge has them), and a built checkout.
set -euo pipefail
cd "$(dirname "$0")/../.."
pairs=${1:-3} wait=${2:-10} requests=50000
work=$(mktemp -d)
. tools/benchmarks/measure.sh

stop() { [ ! -d "$work/cluster" ] || { bin/kv quickstart stop --dir "$work/cluster" >/dev/null && rm -r "$work/cluster"; }; }
trap 'stop; rm -r "$work"' EXIT

for _ in $(seq "$pairs"); do
    for warmup in true false; do
        KV_JAVA_OPTS=-Dkv.warmup=$warmup bin/kv quickstart start --dir "$work/cluster" --base-port 5700 >/dev/null
        pids=$(sed -n 's/^pid=//p' "$work"/cluster/*/process)
        valkey-cli -p 5701 set key value >/dev/null
        sleep "$wait"
        for _ in 1 2 3; do
            before=$(date +%s%3N)
            bin/kv get key --server 127.0.0.1:5700 >/dev/null
            echo $(($(date +%s%3N) - before)) >>"$work/$warmup-get"
        done
        for batch in {1..6}; do
            before=$(ticks "$pids")
            rate=$(valkey-benchmark -p 5701 --csv -t set -r 100000 -n $requests | awk -F'","' 'END {print int($2)}')
            echo "$rate $((($(ticks "$pids") - before) * 1000000 / $(getconf CLK_TCK) / requests))" >>"$work/$warmup-$batch"
        done
        stop
    done
done
for warmup in true false; do
    printf '| kv.warmup=%s | kv get %s ms |' $warmup "$(median "$warmup-get" 1)"
    for batch in {1..6}; do printf ' %s/s, %s µs |' "$(median "$warmup-$batch" 1)" "$(median "$warmup-$batch" 2)"; done
    echo
done
