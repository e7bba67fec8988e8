#!/usr/bin/env bash
# The resident memory and the disk space of each further key, on one server of RingKV, Valkey and Kvrocks: the growth from
# the first million keys to the last. Keys have 16 bytes, and values 100 random ones, which no server can compress.
# Usage: tools/benchmarks/bytes-per-key.sh [millions of keys]
# Needs a built checkout, python3, and valkey-server, valkey-cli and kvrocks (conda-forge has them).
set -euo pipefail
cd "$(dirname "$0")/../.."
millions=${1:-4} port=${PORT:-5701}
work=$(mktemp -d)
trap 'jobs -p | xargs -r kill; wait; rm -rf "$work"' EXIT

# Arguments: the first and the last million.
load() {
    python3 -c '
import os, sys
for i in range(int(sys.argv[1]) * 10**6, int(sys.argv[2]) * 10**6):
    sys.stdout.buffer.write(b"*3\r\n$3\r\nSET\r\n$16\r\nkey:%012d\r\n$100\r\n%b\r\n" % (i, os.urandom(100)))
' "$@" | valkey-cli -p "$port" --pipe | grep -q 'errors: 0,'
    # Checkpoints and compactions follow the writes.
    sleep 20
}

usage() { echo "$(awk '/VmRSS/ {print $2 * 1024}' "/proc/$1/status") $(du -s -B 1 "$work/data" | cut -f 1)"; }

# Arguments: a name, and the command that starts the server.
row() {
    local pid before
    mkdir "$work/data"
    "${@:2}" >"$work/log" 2>&1 &
    pid=$!
    until valkey-cli -e -p "$port" set ready yes >/dev/null 2>&1; do
        kill -0 "$pid" || { cat "$work/log" >&2 && exit 1; }
        sleep 0.5
    done
    load 0 1
    before=$(usage "$pid")
    load 1 "$millions"
    echo "$before $(usage "$pid")" | awk -v name="$1" -v keys=$(((millions - 1) * 1000000)) \
        '{printf "| %s | %d bytes | %d bytes | %d MB |\n", name, ($3 - $1) / keys, ($4 - $2) / keys, $3 / 1e6}'
    kill "$pid"
    wait "$pid" || [ $? = 143 ]
    rm -r "$work/data"
}

echo "| server | memory per key | disk per key | resident memory with $millions million keys |"
echo '|---|---|---|---|'
# With a larger heap, the row cache would count as memory of the keys.
row RingKV env KV_JAVA_OPTS=-Xmx256m bin/kv server --port "$port" --data-dir "$work/data"
row Valkey valkey-server --bind 127.0.0.1 --port "$port" --dir "$work/data" --appendonly yes --save ''
row Kvrocks kvrocks --bind 127.0.0.1 --port "$port" --dir "$work/data"
