#!/usr/bin/env bash
# Starts three empty nodes with default options, as if the machine had this many cores. Prints the time until the cluster is
# healthy, and for one node the CPU time until then, its idle CPU, its resident memory and its live heap.
# Usage: tools/benchmarks/idle-nodes.sh CORES
set -euo pipefail
cd "$(dirname "$0")/../.."
cores=${1:?usage: idle-nodes.sh CORES}
port=${BASE_PORT:-5700}
work=$(mktemp -d)
pids=()
trap 'kill -9 "${pids[@]}"; wait 2>/dev/null; rm -rf "$work"' EXIT

cpu_ms() {
    awk '{ print ($14 + $15) * 10 }' "/proc/${pids[1]}/stat"
}

# The JIT compiler works for minutes if the machine has fewer cores than the nodes assume.
cpu_ms_without_compiler() {
    cat "/proc/${pids[1]}"/task/*/stat | awk '!/Compiler/ { sub(/.*\) /, ""); ticks += $12 + $13 } END { print ticks * 10 }'
}

bin/kv coordinator --port "$port" --data-dir "$work/c" >"$work/c.log" 2>&1 &
pids+=($!)
for i in 1 2 3; do
    KV_JAVA_OPTS="-Xmx4g -XX:ActiveProcessorCount=$cores" bin/kv node --id "n$i" --port $((port + i)) \
        --coordinator "127.0.0.1:$port" --data-dir "$work/n$i" >"$work/n$i.log" 2>&1 &
    pids+=($!)
done
until [[ $(echo STATUS | nc -N 127.0.0.1 "$port" 2>&1) == *=HEALTHY* ]]; do
    [ "$SECONDS" -lt 120 ] || { tail "$work"/*.log && exit 1; }
    sleep 0.5
done
echo "healthy after $SECONDS s, and $(cpu_ms) ms of CPU"
sleep 30
before=$(cpu_ms_without_compiler)
sleep 10
echo "idle: $((($(cpu_ms_without_compiler) - before) / 100))% of a core, $(($(ps -o rss= "${pids[1]}") / 1024)) MB resident"
jcmd "${pids[1]}" GC.class_histogram | awk '/^Total/ { printf "%d MB of live heap\n", $3 / 1048576 }'
grep -h -o '[0-9]* shards' "$work/n1.log" | head -n 1 || true
