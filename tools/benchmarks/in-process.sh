#!/usr/bin/env bash
# What a GET and a quorum PUT cost three nodes without sockets, in time and in allocated bytes, by JMH.
# Usage: tools/benchmarks/in-process.sh [options of JMH]; needs a built checkout.
set -euo pipefail
cd "$(dirname "$0")/../.."
./mvnw -B -q -pl tools/benchmarks -am -DskipTests package dependency:copy-dependencies -DincludeArtifactIds=jmh-core,jopt-simple,commons-math3
java -cp "distribution/target/lib/*:tools/benchmarks/target/classes:tools/benchmarks/target/dependency/*" org.openjdk.jmh.Main -prof gc "$@" |
    grep -E '^Benchmark|^CoreBenchmark\.[a-z]+(:gc.alloc.rate.norm)? '
