#!/usr/bin/env bash
# Reads of a cluster whose nodes have --reads=lease beside those of one with --reads=confirm, both of three nodes, with
# 100,000 keys of 100 bytes, one request at a time on each connection, in interleaved pairs. Prints medians.
# Usage: tools/benchmarks/read-by-lease.sh [pairs] [seconds a run]; needs a built checkout.
set -euo pipefail
cd "$(dirname "$0")/../.."
pairs=${1:-5} seconds=${2:-3} base_port=${BASE_PORT:-5850}
work=$(mktemp -d)
finish() {
    for reads in confirm lease; do bin/kv quickstart stop --dir "$work/$reads" >/dev/null 2>&1 || true; done
    rm -rf "$work"
}
trap finish EXIT

declare -A node pids
load() {
    java -XX:+UseSerialGC -Dconnections="$4" -cp "distribution/target/lib/*:tools/benchmarks/target/classes" \
        io.ringkv.benchmarks.LoadCommand ringkv "$2" "${node[$1]}" "$3" "$5" "${pids[$1]}"
}
for reads in confirm lease; do
    KV_READS=$reads bin/kv quickstart start --dir "$work/$reads" --base-port "$base_port" >/dev/null
    coordinator=$(sed -n 's/^port=//p' "$work/$reads/coordinator/process")
    node[$reads]=127.0.0.1:$(sed -n 's/^port=//p' "$work/$reads/n1/process")
    pids[$reads]=$(pgrep -f "$work/$reads/n" | paste -sd, -)
    base_port=$((coordinator + 10))
    load "$reads" put 16 50 3 >/dev/null
    load "$reads" get 1 50 5 >/dev/null
done

median() { sort -n | awk '{v[NR] = $1} END {print v[int((NR + 1) / 2)]}'; }
field() { sed "s|.*$2=\([0-9.]*\).*|\1|" "$work/$1.runs" | median; }
printf '%-12s %-8s %10s %8s %8s %12s\n' connections reads ops/s p50-ms p99-ms cpu-s/M
for connections in 3 50; do
    rm -f "$work"/*.runs
    for _ in $(seq "$pairs"); do
        for reads in confirm lease; do load "$reads" get 1 "$connections" "$seconds" >>"$work/$reads.runs"; done
    done
    for reads in confirm lease; do
        printf '%-12s %-8s %10s %8s %8s %12s\n' "$connections" "$reads" "$(field $reads ops/s)" \
            "$(field $reads p50)" "$(field $reads p99)" "$(field $reads cpu)"
    done
done
