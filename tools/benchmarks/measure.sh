# Functions for the benchmarks that compare servers. The caller sets "work" to a temporary directory.

# The peers sync as RingKV does: before each reply, or on a timer if KV_DURABILITY is "interval".
appendfsync=always
[ "${KV_DURABILITY:-fsync}" = fsync ] || appendfsync=everysec

# Prints the user and system time of these processes, in clock ticks.
ticks() {
    local pid
    for pid in $1; do sed 's/.*) //' "/proc/$pid/stat"; done | awk '{sum += $12 + $13} END {print sum}'
}

# Prints the time that the JIT compilers of these processes have taken, in milliseconds.
compiler_millis() {
    local pid
    for pid in $1; do
        # Other threads may end meanwhile.
        cat /proc/"$pid"/task/*/stat 2>/dev/null || true
    done | sed -n 's/.*(C[12] Compiler.*) //p' |
        awk -v hertz="$(getconf CLK_TCK)" '{sum += $12 + $13} END {printf "%d\n", sum * 1000 / hertz}'
}

# Arguments: a file in "work" with one line for each run, and a column.
median() { cut -d ' ' -f "$2" "$work/$1" | sort -n | awk '{v[NR] = $1} END {print v[int((NR + 1) / 2)]}'; }
