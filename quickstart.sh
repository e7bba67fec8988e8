#!/bin/sh
# Builds RingKV if that was not done yet, then runs: kv quickstart [start|demo|stop|status|clean]
here=$(CDPATH='' cd -- "$(dirname -- "$0")" && pwd) || exit 1
java=${JAVA_HOME:+$JAVA_HOME/bin/}java
if ! command -v "$java" >/dev/null 2>&1; then
    echo "quickstart: there is no $java; install Java 17 or later, or set JAVA_HOME to where one is" >&2
    exit 1
fi
# Says which part begins, and of a failure what Maven says of it.
build() {
    { (cd "$here" && ./mvnw -B -ntp -Dquick package 2>&1) || echo failed; } | {
        result=0
        while IFS= read -r line; do
            part=${line##*\[}
            part=${part%]}
            name=${line#*Building }
            case $line in
                *' Building '*'/'*']') echo "quickstart: part ${part%/*} of ${part#*/}: ${name%% [0-9]*}" ;;
                *ERROR*) echo "$line" ;;
                failed) result=1 ;;
            esac
        done
        return $result
    } >&2
}
# What the build writes last.
if [ ! -d "$here/lib" ] && [ ! -f "$here/distribution/target/lib/kv.classes" ]; then
    if ! command -v "${java}c" >/dev/null 2>&1; then
        echo "quickstart: there is no ${java}c, which building RingKV takes; install a JDK, 17 or later" >&2
        exit 1
    fi
    echo "quickstart: building RingKV, once; this takes about a minute, and longer if Maven has to download its libraries" >&2
    build || exit 1
fi
exec "$here/bin/kv" quickstart "$@"
