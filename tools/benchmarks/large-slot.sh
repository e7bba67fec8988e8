#!/usr/bin/env bash
# One large slot, database 1, under an even load of puts: a replica returns, a scrub and a backup run, and the slot moves
# from its primary to a fourth node. Prints for each phase the longest event loop turn of any node (see TurnProbe), and
# the longest put.
# Usage: tools/benchmarks/large-slot.sh [keys] [puts a second]; needs Linux and a built checkout, and for each key 1.5 kB of
# disk and 500 bytes of memory. NODE_OPTS has options for the nodes' JVMs, STORE names their store.
set -euo pipefail
cd "$(dirname "$0")/../.."
keys=${1:-3000000} rate=${2:-2000} base_port=${BASE_PORT:-5820}
work=$(mktemp -d)
pids=()
declare -A node_pid
finish() {
    for pid in "${pids[@]}"; do { kill "$pid" && kill -CONT "$pid"; } 2>/dev/null || true; done
    wait
    [ -n "${KEEP:-}" ] && echo "kept: $work" || rm -rf "$work"
}
trap finish EXIT
export KV_SERVER="127.0.0.1:$base_port"
port_of() { echo $((base_port + ${1#n})); }
ask() {
    exec 9<>"/dev/tcp/127.0.0.1/$1"
    printf '%s\nQUIT\n' "${*:2}" >&9
    tr -d '\r' <&9
    exec 9>&-
}
all_run() {
    for pid in "${node_pid[@]}"; do kill -0 "$pid" 2>/dev/null || { echo "a node exited:" >&2; tail -n 5 "$work"/n?.log >&2; exit 1; }; done
}
tool=(java -XX:+UseSerialGC -cp "distribution/target/lib/*:tools/benchmarks/target/classes")
start_node() {
    KV_JAVA_OPTS="-XX:MaxDirectMemorySize=$((512 + keys / 4000))m ${NODE_OPTS:-}" bin/kv node --id "$1" --port "$(port_of "$1")" \
        --store "${STORE:-log}" --data-dir "$work/$1" --coordinator "$KV_SERVER" >>"$work/$1.log" 2>&1 &
    node_pid[$1]=$!
    pids+=($!)
    until ask "$base_port" LIST_NODES 2>/dev/null | grep "^[*] NODE $1 .*state=UP" >/dev/null; do all_run; sleep 0.3; done
}
probe() {
    "${tool[@]}" -XX:TieredStopAtLevel=1 io.ringkv.benchmarks.TurnProbe "$(port_of "$1")" "${node_pid[$1]}" >>"$work/$1.turns" 2>>"$work/probes.log" &
    pids+=($!)
}
await_healthy() { until bin/kv status >/dev/null 2>&1; do all_run; sleep 2; done; }
# Runs a command, and prints the maxima of the seconds that it took.
phase() {
    local from to
    from=$(date +%s)
    "${@:2}" >>"$work/phases.log" 2>&1 || { echo "$1 failed:" >&2; tail -n 5 "$work/phases.log" >&2; exit 1; }
    to=$(date +%s)
    sleep 2
    awk -v name="$1" -v from="$from" -v to="$to" '
        function value(field) { return match($0, field "=[0-9.]+") ? substr($0, RSTART + length(field) + 1, RLENGTH - length(field) - 1) + 0 : 0 }
        function most(field) { if (value(field) > top[field]) top[field] = value(field) }
        value("at") >= from && value("at") <= to { most("cpu"); most("wait"); most("max"); most("failed") }
        END { printf "%-18s %5d %12.0f %12.0f %12.0f %12d\n", name, to - from, top["cpu"], top["wait"], top["max"], top["failed"] }
    ' "$work"/*.turns "$work/load"
}
# Prints the nodes of the slot, its primary first.
replicas() { bin/kv explain --database 1 key --output json | grep -o '"n[0-9]"' | tr -d '"' | awk '!seen[$0]++'; }

# The replica is paused, not restarted: a cold JVM has long turns whatever it does.
node_returns() {
    kill -CONT "${node_pid[$1]}"
    await_healthy
}
await_all_replicas() { until bin/kv put --database 1 --level all key value; do all_run; sleep 1; done; }

bin/kv coordinator --port "$base_port" --data-dir "$work/c" --manual-moves >"$work/c.log" 2>&1 &
pids+=($!)
for id in n1 n2 n3; do start_node "$id"; done
await_healthy
"${tool[@]}" io.ringkv.benchmarks.SteadyLoad "$KV_SERVER" 0 0 "$keys" 1
"${tool[@]}" io.ringkv.benchmarks.SteadyLoad "$KV_SERVER" "$rate" 86400 "$keys" 1 >"$work/load" 2>&1 &
pids+=($!)
for id in n1 n2 n3; do probe "$id"; done
sleep 10
printf '%-18s %5s %12s %12s %12s %12s\n' phase s "turn CPU ms" "PING ms" "put ms" "failed so far"
phase "load alone" sleep 10
mapfile -t nodes < <(replicas)
kill -STOP "${node_pid[${nodes[2]}]}"
sleep 15
phase "a node returns" node_returns "${nodes[2]}"
phase "it catches up" await_all_replicas
phase scrub bin/kv verify
phase backup bin/kv backup create "$work/backup"
start_node n4
probe n4
ask "$base_port" REBALANCE START >>"$work/phases.log"
phase move bin/kv drain "${nodes[0]}"
phase "dropping the slot" sleep 20
phase "scrub afterwards" bin/kv verify
