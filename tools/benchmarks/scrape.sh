#!/usr/bin/env bash
# What metrics cost requests: the CPU of three nodes for a million GETs and SETs, without a scrape and with one of each node
# every second, in interleaved pairs. Prints medians.
# Usage: tools/benchmarks/scrape.sh [runs] [seconds a run]; needs curl and a built checkout.
set -euo pipefail
cd "$(dirname "$0")/../.."
runs=${1:-5} seconds=${2:-3} base_port=${BASE_PORT:-5600}
work=$(mktemp -d)
finish() {
    rm -f "$work/scrapes"
    bin/kv quickstart stop --dir "$work/cluster" >/dev/null 2>&1 || true
    wait
    rm -rf "$work"
}
trap finish EXIT

bin/kv quickstart start --dir "$work/cluster" --base-port "$base_port" >/dev/null
fact() { sed -n "s/^$1=//p" "$work"/cluster/n?/process; }

# load put|get SECONDS
load() {
    java -XX:+UseSerialGC -Dconnections=48 -cp "distribution/target/lib/*:tools/benchmarks/target/classes" \
        io.ringkv.benchmarks.LoadCommand cluster "$1" "127.0.0.1:$(fact port | head -1)" 16 "$2" "$(fact pid | paste -sd, -)" |
        sed 's|.*cpu=\([0-9.]*\).*|\1|'
}
scraped() {
    touch "$work/scrapes"
    while [ -e "$work/scrapes" ]; do
        for port in $(fact port); do curl -fsS -o /dev/null "127.0.0.1:$((port + 2000))/metrics"; done
        sleep 1
    done &
    load "$@"
    rm "$work/scrapes"
    wait $!
}
median() { sort -n "$1" | awk '{v[NR] = $1} END {print v[int((NR + 1) / 2)]}'; }

for operation in put get; do
    scraped "$operation" 12 >/dev/null
    for _ in $(seq "$runs"); do
        load "$operation" "$seconds" >>"$work/$operation.alone"
        scraped "$operation" "$seconds" >>"$work/$operation.scraped"
    done
    echo "$operation: $(median "$work/$operation.alone") s without scrapes, $(median "$work/$operation.scraped") s with them"
done
