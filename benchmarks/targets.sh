#!/usr/bin/env bash
# RingKV beside Redis, over RESP: three nodes against one Redis primary with two replicas, and against a Redis Cluster of
# three such primaries (appendfsync everysec). 100,000 keys of 100 bytes, all written first, 48 connections, the same
# generator for all, in interleaved runs. Prints medians of requests a second and of CPU for a million requests, and ratios.
# Usage: benchmarks/targets.sh [runs] [seconds a run]; needs redis-server, redis-cli and a built checkout.
set -euo pipefail
cd "$(dirname "$0")/.."
runs=${1:-5} seconds=${2:-3} base_port=${BASE_PORT:-5600} redis_port=${REDIS_PORT:-6390} cluster_port=${CLUSTER_PORT:-6400}
work=$(mktemp -d)
redis_pids=() cluster_pids=()
finish() {
    for reads in confirm lease; do bin/kv quickstart stop --dir "$work/$reads" >/dev/null 2>&1 || true; done
    for pid in "${redis_pids[@]}" "${cluster_pids[@]}"; do kill "$pid" 2>/dev/null || true; done
    wait
    rm -rf "$work"
}
trap finish EXIT

# ---- servers

declare -A port pids
for reads in confirm lease; do
    KV_READS=$reads bin/kv quickstart start --dir "$work/$reads" --base-port "$base_port" >/dev/null
    port[$reads]=$(sed -n 's/^port=//p' "$work/$reads/n1/process")
    pids[$reads]=$(pgrep -f "$work/$reads/" | paste -sd, -)
    base_port=$((base_port + 20))
done

redis() {
    mkdir -p "$work/$1"
    redis-server --port "$1" --bind 127.0.0.1 --dir "$work/$1" --appendonly yes --appendfsync everysec --save '' \
        "${@:2}" >"$work/$1/log" 2>&1 &
}
for i in 0 1 2; do
    if [ "$i" = 0 ]; then redis "$redis_port"; else redis $((redis_port + i)) --replicaof 127.0.0.1 "$redis_port"; fi
    redis_pids+=($!)
done
members=()
for i in 0 1 2 3 4 5 6 7 8; do
    redis $((cluster_port + i)) --cluster-enabled yes
    cluster_pids+=($!) members+=("127.0.0.1:$((cluster_port + i))")
done
sleep 1
redis-cli --cluster create "${members[@]}" --cluster-replicas 2 --cluster-yes >/dev/null
until redis-cli -p "$cluster_port" cluster info | grep -q cluster_state:ok; do sleep 0.2; done
until [ "$(redis-cli -p "$redis_port" info replication | grep -c state=online)" = 2 ]; do sleep 0.2; done
port[redis]=$redis_port pids[redis]=$(IFS=,; echo "${redis_pids[*]}")
port[cluster]=$cluster_port pids[cluster]=$(IFS=,; echo "${cluster_pids[*]}")

# ---- load

# load SERVERS put|put-batch|get|echo PIPELINE SECONDS
load() {
    local kind=cluster
    [ "$1" != redis ] || kind=redis
    java -XX:+UseSerialGC -Dconnections=48 -cp "distribution/target/lib/*:benchmarks/target/classes" \
        io.ringkv.benchmarks.LoadCommand "$kind" "$2" "127.0.0.1:${port[$1]}" "$3" "$4" "${pids[$1]}"
}
# Java compiles while it works, and on two busy cores that takes a while.
for servers in confirm lease; do
    load "$servers" put-batch 16 8 >/dev/null
    load "$servers" put 1 3 >/dev/null
    load "$servers" get 16 3 >/dev/null
    load "$servers" get 1 6 >/dev/null
done
for servers in redis cluster; do load "$servers" put-batch 16 6 >/dev/null; done

median() { sort -n | awk '{v[NR] = $1} END {print v[int((NR + 1) / 2)]}'; }
field() { sed "s|.*$2=\([0-9.]*\).*|\1|" "$work/$1.runs" | median; }
printf '%-28s %-18s %10s %10s %7s %9s %9s\n' RingKV beside ringkv/s other/s ratio cpu-s/M cpu-s/M
# row RINGKV OPERATION BESIDE ITS-OPERATION PIPELINE
row() {
    rm -f "$work"/*.runs
    for _ in $(seq "$runs"); do
        load "$1" "$2" "$5" "$seconds" >>"$work/ringkv.runs"
        load "$3" "$4" "$5" "$seconds" >>"$work/other.runs"
    done
    local what="$2, $5 at a time" ops other
    [ "$2" != get ] || what="$2, $5 at a time, $1"
    ops=$(field ringkv ops/s) other=$(field other ops/s)
    printf '%-28s %-18s %10s %10s %7s %9s %9s\n' "$what" "$3 $4" "$ops" "$other" \
        "$(awk "BEGIN {printf \"%.2f\", $ops / $other}")" "$(field ringkv cpu)" "$(field other cpu)"
}
for pipeline in 1 16; do
    # What no GET can be faster than: an answer that takes no work.
    row confirm echo redis get "$pipeline"
    row confirm echo cluster get "$pipeline"
    if [ "$pipeline" = 1 ]; then wait=put; else wait=put-batch; fi
    row confirm put redis "$wait" "$pipeline"
    row confirm put cluster put "$pipeline"
    for reads in confirm lease; do
        row "$reads" get redis get "$pipeline"
        row "$reads" get cluster get "$pipeline"
    done
done
