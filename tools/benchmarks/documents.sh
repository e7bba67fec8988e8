#!/usr/bin/env bash
# Times small changes, whole reads and whole writes of JSON documents of three sizes on one server, with
# `valkey-benchmark -c 20 -P 1`. Prints a Markdown table of the CPU per command, as the median of three warm runs.
# Usage: tools/benchmarks/documents.sh
#   RINGKV_HOME  the absolute path of the build to measure (default: this checkout)
# Needs Node.js 20, and valkey-cli and valkey-benchmark 9.1 (conda-forge has them).
set -euo pipefail
cd "$(dirname "$0")/../.."
WORK=$(mktemp -d)
export WORK
trap 'rm -rf "$WORK"' EXIT
node tools/benchmarks/documents.mjs
