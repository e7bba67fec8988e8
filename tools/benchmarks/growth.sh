#!/usr/bin/env bash
# How the cost of a request grows with keys, value sizes and connections, and what happens under twice the load that the
# cluster can answer. Runs kv bench on a fresh cluster of three nodes, half reads and half writes, 16 requests at a time.
# CPU is that of all servers for a million requests. Usage: tools/benchmarks/growth.sh [seconds a run] [most keys]; needs a built
# checkout, and 1,100 bytes of disk for each key.
set -euo pipefail
cd "$(dirname "$0")/../.."
seconds=${1:-10} most_keys=${2:-20000000} port=${BASE_PORT:-5700}
work=$(mktemp -d)
trap 'bin/kv quickstart stop --dir "$work/cluster" >/dev/null 2>&1 || true; rm -rf "$work"' EXIT

bin/kv quickstart start --dir "$work/cluster" --base-port "$port" >/dev/null
server=127.0.0.1:$(sed -n 's/^port=//p' "$work/cluster/n1/process")
pids=$(pgrep -f "$work/cluster/" | paste -sd' ' -)

cpu_ticks() {
    local pid sum=0
    for pid in $pids; do sum=$((sum + $(awk '{print $14 + $15}' "/proc/$pid/stat"))); done
    echo "$sum"
}
memory_mb() {
    local pid most=0 kb
    for pid in $pids; do
        kb=$(awk '/VmRSS/ {print $2}' "/proc/$pid/status")
        [ "$kb" -le "$most" ] || most=$kb
    done
    echo $((most / 1024))
}
# The first one is of reads and writes together.
number() { grep -o "\"$1\":[0-9.]*" "$work/result" | sed -n '1s/.*://p'; }
p99() { grep -o "\"operation\":\"$1\"[^}]*" "$work/result" | sed 's/.*"p99-ms":\([0-9.]*\).*/\1/'; }

# run WHAT OPTION...: counts CPU from the moment at which all keys are written.
run() {
    local what=$1 before after bench
    shift
    bin/kv bench --server "$server" --timeout=60s --output=json --keep --duration="${seconds}s" "$@" \
        >"$work/result" 2>"$work/said" &
    bench=$!
    until grep -q 'wrote [0-9,]* keys' "$work/said" || ! kill -0 "$bench" 2>/dev/null; do sleep 0.1; done
    before=$(cpu_ticks)
    wait "$bench" || { cat "$work/said" >&2; return 1; }
    after=$(cpu_ticks)
    printf '%-26s %10s %9s %9s %8s %8s %8s\n' "$what" "$(number requests/s)" "$(p99 read)" "$(p99 write)" \
        "$(awk "BEGIN {printf \"%.1f\", ($after - $before) / 100 / ($(number requests/s) * $seconds) * 1000000}")" \
        "$(number errors)" "$(memory_mb)"
    [[ $what == "$most_keys keys" ]] || bin/kv delete-all --yes --timeout=10m --server "$server" kv-bench: >/dev/null 2>&1
}

# On two cores the servers' code is compiled for half a minute while they already work.
for warm_up in 1 2; do seconds=20 run 'warm-up' --pipeline=16 >/dev/null; done
printf '%-26s %10s %9s %9s %8s %8s %8s\n' what requests/s p99-read p99-write cpu-s/M errors most-MB
for bytes in 16 1000 10000 100000 1000000; do
    run "values of $bytes bytes" --keys=1000 --value-bytes="$bytes" --pipeline=$((bytes < 10000 ? 16 : 1))
done
for connections in 1 50 500 5000; do run "$connections connections" --connections="$connections"; done
run 'as much as it can' --pipeline=16
peak=$(number requests/s)
run 'twice as much offered' --rate=$((2 * peak)) --connections=500 --pipeline=1000
for keys in 10000 1000000 "$most_keys"; do run "$keys keys" --pipeline=16 --keys="$keys"; done
