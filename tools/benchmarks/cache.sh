#!/usr/bin/env bash
# Measures one server as a cache, beside Valkey: new keys that expire, new keys while it evicts, and its CPU while it is idle.
# RingKV has a heap of 512 MB, so that most rows are not in its row cache. Prints a Markdown table, after about seven minutes.
# Usage: tools/benchmarks/cache.sh
#   RINGKV_HOME  the absolute path of the build to measure (default: this checkout)
# Needs Node.js 20, and valkey-server, valkey-cli and valkey-benchmark (conda-forge has them).
set -euo pipefail
cd "$(dirname "$0")/../.."
WORK=$(mktemp -d)
export WORK KV_JAVA_OPTS=-Xmx512m
trap 'rm -rf "$WORK"' EXIT
node tools/benchmarks/cache.mjs
