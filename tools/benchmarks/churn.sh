#!/usr/bin/env bash
# Constant data under a saturating load on three nodes, in databases 0 and 1: a queue, expiring sessions, long reads, and
# scripts that rewrite a large hash. One node is down for the middle half of the run. Every size in the table that it
# prints should level off. Error replies are printed, and make it fail at the end.
# Usage: tools/benchmarks/churn.sh [minutes] [minutes per row]
# Needs Node.js 20, npm, and valkey-cli (conda-forge has it).
set -euo pipefail
cd "$(dirname "$0")/../.."
WORK=$(mktemp -d)
export WORK KV_JAVA_OPTS=${KV_JAVA_OPTS:--Xmx512m}
trap 'rm -rf "$WORK"' EXIT
cp tools/benchmarks/{churn,servers}.mjs testing/integration/src/test/resources/resp/js/package{,-lock}.json "$WORK"
npm ci --prefix "$WORK" --ignore-scripts --prefer-offline >/dev/null
node "$WORK/churn.mjs" "${1:-30}" "${2:-1}"
