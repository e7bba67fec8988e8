#!/usr/bin/env bash
# Transfers between two accounts, from 50 clients: on three RingKV nodes and on three etcd members, in interleaved runs.
# Usage: tools/benchmarks/transfers.sh [runs] [seconds]
# Needs Node.js 20, npm, valkey-cli and etcd (conda-forge has them), and a built checkout.
set -euo pipefail
cd "$(dirname "$0")/../.."
WORK=$(mktemp -d)
export WORK
trap 'rm -rf "$WORK"' EXIT
cp tools/benchmarks/{transfers,servers}.mjs testing/integration/src/test/resources/resp/js/package{,-lock}.json "$WORK"
npm ci --prefix "$WORK" --ignore-scripts --prefer-offline >/dev/null
node "$WORK/transfers.mjs" "$@"
