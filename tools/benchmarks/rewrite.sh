#!/usr/bin/env bash
# What it costs to rewrite the same keys again and again: three nodes hold a million keys with values of 100 bytes, and get
# writes to random ones at an even rate. Prints the latencies of the first minute, those of the whole time, and how large
# the nodes' files were at most, beside their size when each key had been written once.
# Usage: tools/benchmarks/rewrite.sh [minutes] [writes a second]; needs a built checkout and 5 GB of disk.
set -euo pipefail
cd "$(dirname "$0")/../.."
minutes=${1:-60} rate=${2:-4000} port=${BASE_PORT:-5600}
work=$(mktemp -d)
trap 'bin/kv quickstart stop --dir "$work/cluster" >/dev/null 2>&1 || true; rm -rf "$work"' EXIT

bin/kv quickstart start --dir "$work/cluster" --base-port "$port" >/dev/null
server=127.0.0.1:$(sed -n 's/^port=//p' "$work/cluster/n1/process")

megabytes() { du -sm "$work"/cluster/n?/ | awk '{sum += $1} END {print sum}'; }
# run MINUTES: all keys once, then writes at the rate. Sets first, the size after the former, and most.
run() {
    bin/kv bench --server "$server" --keep --keys=1000000 --value-bytes=100 --reads=0 --rate="$rate" --timeout=60s \
        --duration="$1m" --output=json >"$work/result" 2>"$work/said" &
    local bench=$! now
    until grep -q 'wrote [0-9,]* keys' "$work/said" || ! kill -0 "$bench" 2>/dev/null; do sleep 0.1; done
    first=$(megabytes) most=0
    while kill -0 "$bench" 2>/dev/null; do
        now=$(megabytes)
        most=$((now > most ? now : most))
        sleep 5
    done
    wait "$bench" || { cat "$work/said" >&2; return 1; }
    printf '%-14s %8s MB at first, %8s MB at most; ' "$1 minutes:" "$first" "$most"
    grep -o '"operation":"write"[^}]*' "$work/result"
}
: >"$work/said"
run 1
run "$minutes"
