#!/usr/bin/env bash
# Fills Bloom filters with a million items each, and prints their sizes and their rates of false positives.
# Usage: tools/benchmarks/bloom-errors.sh PORT
# Needs redis-cli, and a server on that port of this machine whose key "filter" may be replaced.
set -euo pipefail
items=1000000

# Sends a command for the items with a prefix, and prints how many got the reply 1.
count() {
    seq "$items" | awk -v start="$1 filter" -v prefix="$2" '
        NR % 1000 == 1 { printf "%s%s", (NR > 1 ? "\n" : ""), start } { printf " %s%d", prefix, $1 } END { print "" }' |
        redis-cli -p "$port" | awk '$1 == 1 { found++ } END { print found + 0 }'
}

port=$1
for options in "0.01 $items NONSCALING" "0.0001 $items NONSCALING" "0.01 1000"; do
    printf 'DEL filter\nBF.RESERVE filter %s\n' "$options" | redis-cli -p "$port" >/dev/null
    count BF.MADD added >/dev/null
    echo "$options: $(count BF.MEXISTS other) false positives in $items, $(redis-cli -p "$port" BF.INFO filter SIZE) bytes"
done
