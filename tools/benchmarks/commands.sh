#!/usr/bin/env bash
# Times every data command beside Valkey, with `valkey-benchmark -c 20 -P 8` in interleaved pairs. The workloads are in
# redis/commands/src/test/resources/workloads.txt, and run on 10 and on 20,000 elements. It prints a Markdown table of the
# medians, the geometric mean of the everyday commands, and the slowest rows. It fails on an error reply of RingKV.
# Usage: tools/benchmarks/commands.sh [--nodes] [--sections REGEX] [--workloads REGEX] [--pairs 3] [--seconds 0.3]
#   --nodes      the quickstart's three nodes beside Valkey with two replicas, instead of one server each
#   --seconds    the length of one run; each workload first warms up for four runs, and up to 15 more while the JVM compiles
#   RINGKV_HOME  the absolute path of the build to measure (default: this checkout)
# Needs Node.js 20, and valkey-server, valkey-cli and valkey-benchmark 9.1 (conda-forge has them).
set -euo pipefail
cd "$(dirname "$0")/../.."
WORK=$(mktemp -d)
export WORK
trap 'rm -rf "$WORK"' EXIT
node tools/benchmarks/commands.mjs "$@"
