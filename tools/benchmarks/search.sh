#!/usr/bin/env bash
# Measures search on one server, and prints the CPU that the whole process has used.
# Usage: tools/benchmarks/search.sh tags|exact|graphs|restart [DOCUMENTS]
#   tags         loads indexed hashes, and then alternates writes and tag searches, beside Kvrocks
#   exact        compares a query with every vector
#   graphs       inserts and searches vectors, beside the vector sets of Redis 8
#   restart      times the first search after a stop, and after kill -9
#   RINGKV_HOME  the absolute path of the build to measure (default: this checkout)
# Needs Node.js 20, npm, valkey-cli and valkey-benchmark 9.1, kvrocks and redis-server 8 (conda-forge has them).
set -euo pipefail
cd "$(dirname "$0")/../.."
WORK=$(mktemp -d)
export WORK
trap 'rm -rf "$WORK"' EXIT
cp tools/benchmarks/{search,search-vectors,servers}.mjs testing/integration/src/test/resources/resp/js/package{,-lock}.json "$WORK"
npm ci --prefix "$WORK" --ignore-scripts --prefer-offline >/dev/null
node "$WORK/search.mjs" "$@"
