#!/usr/bin/env bash
# BullMQ jobs, added while a worker runs them and servers fail: on three RingKV nodes, then on Valkey with two replicas.
# The clients use three Sentinels in both. Prints jobs per second, failed adds, and the jobs that were lost or ran twice.
# Usage: tools/benchmarks/job-queue.sh [jobs] [faults] [ringkv|valkey ...]
#   FAULT=own        kill -9 of the server that the clients use (the default)
#   FAULT=other      kill -9 of another one: RingKV's transaction manager, or a replica of Valkey
#   FAULT=partition  the clients' server and its Sentinel reach only the clients for ten seconds; needs root and nftables
#   DATABASE=1       another database than 0; FAULT=other then kills its primary
# Needs Node.js 20, npm, valkey-server and valkey-cli (conda-forge has them), and a built checkout.
set -euo pipefail
cd "$(dirname "$0")/../.."
export FAULT=${FAULT:-own}
case $FAULT in
    own | other) node=(node) ;;
    partition) node=(unshare --net node) ;;
    *) echo "FAULT must be own, other or partition" >&2 && exit 2 ;;
esac
WORK=$(mktemp -d)
export WORK
trap 'rm -rf "$WORK"' EXIT
cp tools/benchmarks/{job-queue,partition,servers}.mjs testing/integration/src/test/resources/resp/js/package{,-lock}.json "$WORK"
npm ci --prefix "$WORK" --ignore-scripts --prefer-offline >/dev/null
"${node[@]}" "$WORK/job-queue.mjs" "$@"
