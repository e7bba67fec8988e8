#!/usr/bin/env bash
# Typical applications with default settings: in databases 0 and 1 of RingKV and on Valkey, in interleaved rounds.
# Prints a Markdown table of the median rounds, and fails on a wrong result. A whole run takes about 15 minutes.
# Usage: tools/benchmarks/applications.sh [--setups REGEX] [--workloads REGEX] [--rounds 3] [--seconds 1] [--warm-up 3]
#   setups       one shard, four shards, three nodes, three servers
#   workloads    sessions, rate limiter, leaderboard, cache, BullMQ, Sidekiq, MULTI from 1 client, MULTI from 50 clients
#   --warm-up    seconds for each workload and database; longer for a new server, and until database 0 has colocated
#   RINGKV_HOME  the absolute path of the build to measure (default: this checkout)
# Needs Node.js 20, npm, valkey-server and valkey-cli (conda-forge has them), and Sidekiq (Debian's ruby-sidekiq).
set -euo pipefail
cd "$(dirname "$0")/../.."
WORK=$(mktemp -d)
export WORK
trap 'rm -rf "$WORK"' EXIT
cp tools/benchmarks/{{applications,workloads,servers}.mjs,sidekiq-jobs.rb} \
    testing/integration/src/test/resources/resp/js/package{,-lock}.json "$WORK"
npm ci --prefix "$WORK" --ignore-scripts --prefer-offline >/dev/null
node "$WORK/applications.mjs" "$@"
