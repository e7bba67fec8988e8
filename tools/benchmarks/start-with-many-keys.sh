#!/usr/bin/env bash
# How long a node with many keys takes to start: fills a cluster of one node, then ends that node by kill -9 and by a signal
# that lets it stop in order. Prints the seconds from each start to the first GET that is answered.
# Usage: tools/benchmarks/start-with-many-keys.sh [millions of keys]; needs a built checkout, and 230 bytes of disk and 100 of
# memory for each key.
set -euo pipefail
cd "$(dirname "$0")/../.."
millions=${1:-100} port=${BASE_PORT:-5900}
part=$((millions < 25 ? millions : 25))
work=$(mktemp -d)
node="" coordinator=""
finish() {
    [ -z "$node" ] || kill "$node" 2>/dev/null || true
    [ -z "$coordinator" ] || kill "$coordinator" 2>/dev/null || true
    wait
    rm -rf "$work"
}
trap finish EXIT
server=127.0.0.1:$((port + 1))

start_node() {
    KV_JAVA_OPTS="-Xmx$((256 + 3 * millions))m -XX:MaxDirectMemorySize=$((512 + 150 * millions))m" \
        bin/kv node --id n1 --port $((port + 1)) --data-dir "$work/n1" --coordinator "127.0.0.1:$port" >>"$work/n1.log" 2>&1 &
    node=$!
}
# Answers once the node serves the key. A shell without a JVM measures finer than kv.
get() { exec 3<>"/dev/tcp/127.0.0.1/$((port + 1))" && printf 'GET first\r\n' >&3 && read -r -t 30 answer <&3 && [[ $answer = VALUE* ]]; }
measure_start() {
    local began
    began=$(date +%s%N)
    start_node
    until get 2>/dev/null; do sleep 0.05; done
    printf '%-28s %6.1f s, %s MB resident\n' "$1" "$(awk "BEGIN {print ($(date +%s%N) - $began) / 1e9}")" \
        "$(awk '/VmRSS/ {print int($2 / 1024)}' "/proc/$node/status")"
}

bin/kv coordinator --port "$port" --data-dir "$work/c" --replicas 1 --form-after 1s >"$work/c.log" 2>&1 &
coordinator=$!
start_node
until bin/kv put first 1 --server "$server" >/dev/null 2>&1; do sleep 0.3; done
for ((written = 0; written < millions; written += part)); do
    KV_JAVA_OPTS=-Xmx2g bin/kv bench --server "$server" --keep --keys $((part * 1000000)) --value-bytes 16 \
        --duration 1s --reads 100 --timeout 60s 2>&1 | grep -o 'wrote.*'
done
# An idle node saves its index once more after ten seconds. Its next start reads the table of that, and little else.
sleep 15
while [ -e "$work/n1/store/index.new" ]; do sleep 1; done
kill -9 "$node"
wait "$node" 2>/dev/null || true
measure_start "after kill -9"
kill "$node"
wait "$node" || true
measure_start "after an orderly end"
du -sh "$work/n1" | cut -f1
