#!/usr/bin/env bash
# A mixed workload at a fixed rate on three nodes: a BullMQ queue, sessions with TTLs, and a capped stream. Its live data
# stops growing after five minutes, and so should everything in the table that it prints. Error replies are printed, and
# make it fail at the end.
# Usage: tools/benchmarks/soak.sh [minutes] [minutes per row]
# Needs Node.js 20, npm, jcmd, and valkey-cli (conda-forge has it).
set -euo pipefail
cd "$(dirname "$0")/../.."
WORK=$(mktemp -d)
export WORK KV_JAVA_OPTS=${KV_JAVA_OPTS:--Xmx512m}
trap 'rm -rf "$WORK"' EXIT
cp tools/benchmarks/{soak,servers}.mjs testing/integration/src/test/resources/resp/js/package{,-lock}.json "$WORK"
npm ci --prefix "$WORK" --ignore-scripts --prefer-offline >/dev/null
node "$WORK/soak.mjs" "${1:-60}" "${2:-5}"
