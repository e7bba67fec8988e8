#!/usr/bin/env bash
# Kills the primary of three `kv server`s under pipelined SETs, and prints how long a client of another server has waited.
# In every second round, one replica is suspended just before, so that it lags. It fails on an error or a wrong reply.
# Usage: tools/benchmarks/group-failover.sh [KEYS] [ROUNDS]    (default: 10000000 and 6)
# Needs Node.js 20, valkey-benchmark and valkey-cli.
set -euo pipefail
cd "$(dirname "$0")/../.."
WORK=$(mktemp -d)
export WORK
trap 'rm -rf "$WORK"' EXIT
node tools/benchmarks/group-failover.mjs "${1:-10000000}" "${2:-6}"
