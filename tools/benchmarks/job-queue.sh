#!/usr/bin/env bash
# BullMQ jobs, added while a worker runs them and the primary is killed with kill -9: on database 1 of three RingKV nodes,
# then on Valkey with two replicas and three Sentinels. Prints jobs per second, and the acknowledged jobs that never ran.
# Usage: tools/benchmarks/job-queue.sh [jobs] [kills] [ringkv|valkey ...]
# DATABASE=0 chooses another database; there the transaction manager is killed.
# Needs Node.js 20, npm, valkey-server and valkey-cli (conda-forge has them), and a built checkout.
set -euo pipefail
cd "$(dirname "$0")/../.."
WORK=$(mktemp -d)
export WORK
trap 'rm -rf "$WORK"' EXIT
cp tools/benchmarks/{job-queue,servers}.mjs testing/integration/src/test/resources/resp/js/package{,-lock}.json "$WORK"
npm ci --prefix "$WORK" --ignore-scripts --prefer-offline >/dev/null
node "$WORK/job-queue.mjs" "$@"
