#!/usr/bin/env bash
# Times what a test suite does, with redis-py on one server: FLUSHDB, two writes and KEYS in a loop, also just after a large
# flush. Prints a Markdown table of the medians of five interleaved pairs with Valkey.
# Usage: tools/benchmarks/flushes.sh
#   RINGKV_HOME  the absolute path of the build to measure (default: this checkout)
#   PYTHON       a Python with redis-py (default: python3)
# Needs Node.js 20, and valkey-server, valkey-cli and valkey-benchmark (conda-forge has them).
set -euo pipefail
cd "$(dirname "$0")/../.."
WORK=$(mktemp -d)
export WORK
trap 'rm -rf "$WORK"' EXIT
node tools/benchmarks/flushes.mjs
