#!/usr/bin/env bash
# Writes the test resources of a release: its programs, the data directories of a cluster, and a backup.
# Usage: capture.sh RELEASE DIR, where RELEASE has the bin/ and lib/ of the release's archive. Needs redis-cli and zip.
# Format2DataTest has what the data must contain.
set -euo pipefail
release=$(cd "$1" && pwd)
out=$(mkdir -p "$2" && cd "$2" && pwd)
kv=$release/bin/kv
work=$(mktemp -d)
pids=()
trap 'kill -9 "${pids[@]}" 2>/dev/null || true; rm -rf "$work"' EXIT
rm -f "$out"/{programs.zip,data.zip.gz,backup.zip}

(cd "$release" && zip -qX "$out/programs.zip" bin/* lib/ringkv-*.jar -x '*.bat' '*-grpc-*' '*-simulation-*')

cd "$work"
export KV_SERVER=127.0.0.1:8800 KV_HTTP_PORT=0
"$kv" coordinator --port 8800 --data-dir coordinator --form-after 60s >coordinator.log 2>&1 &
pids+=($!)
stores=(log log rocksdb)
for i in 1 2 3; do
    "$kv" node --id n$i --port 880$i --data-dir n$i --store "${stores[i - 1]}" --coordinator $KV_SERVER >n$i.log 2>&1 &
    pids+=($!)
done
until "$kv" status >/dev/null 2>&1; do sleep 1; done

{
    for db in 0 1 15; do
        echo "SELECT $db"
        for i in $(seq 0 299); do echo "SET key-$i value-$db-$i"; done
        for i in $(seq 0 10 299); do echo "DEL key-$i"; done
        for i in $(seq 1 10 299); do echo "APPEND key-$i -more"; done
    done
    # Enough that the log stores save an index, and RocksDB writes a table.
    echo "SELECT 0"
    for i in $(seq 100); do echo "SETRANGE large 999999 x"; done
    cat <<'COMMANDS'
SET "\x00\xff\n \r" "\x01\x00\xff\n\xfe\r"
SET empty ""
INCRBY counter 42
SET expires-in-2200 v EXAT 7258118400
SET expired v PX 1
MULTI
SET {cart}owner alice
INCR {cart}items
EXEC
EVAL "redis.call('set', KEYS[1], 'by a script')" 1 scripted
ACL SETUSER app on >secret ~key-* +@read
COMMANDS
} | redis-cli -p 8801 >replies
if grep -E '^(ERR|TRYAGAIN|UNKNOWN|CLUSTERDOWN)' replies; then exit 1; fi
backup=$("$kv" backup create backups)
(cd "$backup" && zip -qrX "$out/backup.zip" .)

# n1 stops cleanly and misses the last write. The others are killed.
kill "${pids[1]}" && wait "${pids[1]}"
"$kv" put after-the-stop 1 --timeout 30s
sleep 1
kill -9 "${pids[0]}" "${pids[2]}" "${pids[3]}"
wait 2>/dev/null
zip -qrX0 data.zip coordinator n1 n2 n3 -x '*/lock' '*/LOCK' '*/LOG' '*.lock' '*ballast*' '*/native/*'
gzip -9n <data.zip >"$out/data.zip.gz"
