#!/usr/bin/env bash
# Waiting and publishing, in interleaved runs: a standalone kv server beside one Valkey, or with "cluster" three nodes
# beside a Valkey with two replicas. Prints medians as a table; CPU is that of all servers.
# Usage: tools/benchmarks/messages.sh standalone|cluster [runs] [scale]; a scale of 0.1 makes all counts a tenth.
# Needs Node.js 20, valkey-server, valkey-cli and valkey-benchmark (conda-forge has them), and a built checkout.
set -euo pipefail
cd "$(dirname "$0")/../.."
: "${1:?standalone or cluster}"
ulimit -n "$(ulimit -Hn)"
WORK=$(mktemp -d)
export WORK
trap 'rm -rf "$WORK"' EXIT
node tools/benchmarks/messages.mjs "$@"
