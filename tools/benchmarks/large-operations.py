#!/usr/bin/env python3
"""Times large operations, and the latency of reads in another database meanwhile. It deletes all keys of the server.

Usage: large-operations.py PORT DATABASE KEYS [PATTERN]

With 100000 KEYS, collections have a million elements, the string has 64 MiB, and the flush deletes ten million keys.
PATTERN selects rows. One reader is "redis-benchmark -t get", of which the worst run counts. It sends nothing during a
pause of the server. The other reader sends at a fixed rate, so that a pause counts for all reads that it delays.
"""
import collections
import csv
import multiprocessing
import re
import select
import socket
import subprocess
import sys
import time

PROBE_DATABASE = 9
PROBE_INTERVAL = 0.002


def read_with_benchmark(port, pipe):
    command = ["redis-benchmark", "-p", str(port), "--dbnum", str(PROBE_DATABASE), "-t", "get", "--csv"]
    while pipe.recv():
        runs = []
        while not runs or not pipe.poll():
            runs += csv.DictReader(subprocess.check_output(command, text=True).splitlines())
        pipe.recv()
        pipe.send(max(float(run["p99_latency_ms"]) for run in runs))


def read_at_fixed_rate(port, pipe):
    connection = socket.create_connection(("127.0.0.1", port))
    connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    send(connection, encode([("SELECT", PROBE_DATABASE)]))
    while pipe.recv():
        due, sent, latencies = time.monotonic(), collections.deque(), []
        while sent or not latencies or not pipe.poll():
            if due <= time.monotonic():
                if not latencies or not pipe.poll():
                    sent.append(time.monotonic())
                    connection.sendall(encode([("EXISTS", "probe")]))
                due += PROBE_INTERVAL
            elif select.select([connection], [], [], max(0, due - time.monotonic()))[0]:
                latencies += [time.monotonic() - sent.popleft() for _ in range(connection.recv(1 << 16).count(b"\n"))]
        pipe.recv()
        pipe.send(sorted(latencies)[len(latencies) * 99 // 100] * 1000)


def encode(commands):
    return "".join(f"*{len(words)}\r\n" + "".join(f"${len(str(word))}\r\n{word}\r\n" for word in words) for words in commands).encode("latin-1")


def send(connection, encoded):
    """Returns the first error, if any. The replies are not parsed, which would take longer than the server does."""
    connection.sendall(encoded + encode([("ECHO", "the end")]))
    replies = bytearray()
    while not replies.endswith(b"the end\r\n"):
        more = connection.recv(1 << 20)
        if not more:
            sys.exit(f"the server has closed the connection: {bytes(replies[-200:])}")
        replies += more
    error = re.search(rb"(?m)^-(.*)\r", replies)
    return error and error[1].decode()


def dump(connection, key):
    connection.sendall(encode([("DUMP", key)]))
    with connection.makefile("rb") as reply:
        return reply.read(int(reply.readline()[1:]) + 2)[:-2].decode("latin-1")


def workloads(connection, count):
    """Yields the name of each row, the commands that prepare it, and those that are timed."""
    keys = [f"key:{i}" for i in range(1, count + 1)]
    yield "`MULTI` of `INCR`s", [], [("MULTI",), *(("INCR", key) for key in keys), ("EXEC",)]
    yield "script of `INCR`s", [], [("EVAL", "for i = 1, ARGV[1] do redis.call('INCR', 'key:' .. i) end", 0, count)]
    yield "`MSET`", [], [("MSET", *(word for key in keys for word in (key, 1)))]
    yield "`MGET`", [], [("MGET", *keys)]
    yield "`SORT BY`", [("SADD", "names", *keys)], [("SORT", "names", "BY", "*")]
    yield "`DEL`", [], [("DEL", *keys)]
    yield "`SUNION` of sets", [("SADD", key, key) for key in keys], [("SUNION", *keys)]
    members = [("SADD", "set", *(f"{i:036}" for i in range(start, start + count))) for start in range(0, 10 * count, count)]
    yield "`COPY` of a large set", members, [("COPY", "set", "copy")]
    yield "`RENAME` of a large set", [], [("RENAME", "copy", "renamed")]
    yield "`MOVE` of a large set", [], [("MOVE", "renamed", 2)]
    yield "`SUNIONSTORE` of a large set", [("SADD", "small", 1)], [("SUNIONSTORE", "union", "set", "small")]
    yield "`ZUNIONSTORE` of a large set", [], [("ZUNIONSTORE", "ranks", 2, "set", "small")]
    yield "`RESTORE` of a large set", [], (("RESTORE", "restored", 0, dump(connection, key)) for key in ["set"])
    bitmaps = keys[:7]
    yield "`BITOP` of seven bitmaps", [("SET", key, "x" * 50 * count) for key in bitmaps], [("BITOP", "OR", "bits", *bitmaps)]
    yield "`SET` of a large string", [], [("SET", "string", "x" * ((64 << 20) * count // 100_000))]
    yield "`GET` of a large string", [], [("GET", "string")]
    fill = "for i = 1, 500 do redis.call('SET', KEYS[1] .. i, i) end"
    yield "`FLUSHDB`", [("EVAL", fill, 1, f"{{{tag}}}") for tag in range(count // 5)], [("FLUSHDB",)]


def main(port, database, count, pattern="."):
    pipes = []
    for reader in read_with_benchmark, read_at_fixed_rate:
        pipe, other_end = multiprocessing.Pipe()
        multiprocessing.Process(target=reader, args=(int(port), other_end), daemon=True).start()
        pipes.append(pipe)
    connection = socket.create_connection(("127.0.0.1", int(port)))

    def prepare(commands):
        depth = 1 + len(commands) // 100
        for start in range(0, len(commands), depth):
            error = send(connection, encode(commands[start : start + depth]))
            if error:
                sys.exit(error)

    prepare([("SELECT", database), ("FLUSHALL",)])
    print("| operation | time | p99 of redis-benchmark | p99 at a fixed rate |\n|---|---|---|---|")
    for name, preparation, commands in workloads(connection, int(count)):
        if re.search(pattern, name):
            prepare(preparation)
            # A large operation replies before its slots serve again. A count waits for that.
            encoded = encode([*commands, ("DBSIZE",)])
            for pipe in pipes:
                pipe.send(True)
            start = time.monotonic()
            error = send(connection, encoded)
            seconds = time.monotonic() - start
            for pipe in pipes:
                pipe.send(False)
            p99s = (f"{pipe.recv():.0f} ms |" for pipe in pipes)
            print(f"| {name} | {seconds:.1f} s |", *p99s, error or "", flush=True)


if __name__ == "__main__":
    main(*sys.argv[1:]) if len(sys.argv) in (4, 5) else sys.exit(__doc__)
