#!/usr/bin/env bash
# Starts a new quickstart, waits, and sends six batches of 50,000 SETs. Prints the medians of the rates and of the servers' CPU per
# request. To see what the cache of `kv train` gains, run it before and after that command.
# Usage: tools/benchmarks/first-minute.sh [runs] [seconds to wait]
# Needs valkey-benchmark (conda-forge has it), and a built checkout.
set -euo pipefail
cd "$(dirname "$0")/../.."
runs=${1:-3} wait=${2:-10} requests=50000
work=$(mktemp -d)
. tools/benchmarks/measure.sh

stop() { [ ! -d "$work/cluster" ] || { bin/kv quickstart stop --dir "$work/cluster" >/dev/null && rm -r "$work/cluster"; }; }
trap 'stop; rm -r "$work"' EXIT

for _ in $(seq "$runs"); do
    bin/kv quickstart start --dir "$work/cluster" --base-port 5700 >/dev/null
    pids=$(sed -n 's/^pid=//p' "$work"/cluster/*/process)
    sleep "$wait"
    for batch in {1..6}; do
        before=$(ticks "$pids")
        rate=$(valkey-benchmark -p 5701 --csv -t set -r 100000 -n $requests | awk -F'","' 'END {print int($2)}')
        echo "$rate $((($(ticks "$pids") - before) * 1000000 / $(getconf CLK_TCK) / requests))" >>"$work/$batch"
    done
    stop
done
for batch in {1..6}; do printf '| %s/s, %s µs ' "$(median "$batch" 1)" "$(median "$batch" 2)"; done
echo '|'
