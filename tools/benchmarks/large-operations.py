#!/usr/bin/env python3
"""Times large operations, and the latency of reads in another database meanwhile. It deletes all keys of the server.

Usage: large-operations.py [--memory] PORT DATABASE KEYS [PATTERN]

With 100000 KEYS, collections have a million elements, the string has 64 MiB, and the flush deletes ten million keys.
PATTERN selects rows. One reader is "redis-benchmark -t get", of which the worst run counts. It sends nothing during a
pause of the server. The other reader sends at a fixed rate, so that a pause counts for all reads that it delays.
With --memory, it reports the peak of the node's memory budget instead, without caches. PORT must then be the main port.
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
        pipe.send(f"{max(float(run['p99_latency_ms']) for run in runs):.0f} ms")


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
        pipe.send(f"{sorted(latencies)[len(latencies) * 99 // 100] * 1000:.0f} ms")


def sample_memory(port, pipe):
    while pipe.recv():
        peak = 0
        while not pipe.poll(0.005):
            with socket.create_connection(("127.0.0.1", port)) as connection:
                connection.sendall(b"STATS\r\nQUIT\r\n")
                used = {name: int(size) for name, size in re.findall(r"memory-(\S+) (\d+)", connection.makefile().read())}
            peak = max(peak, used["used"] - used["row-cache"] - used["log-tail"])
        pipe.recv()
        pipe.send(f"{peak >> 20} MiB")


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


def main(probes, port, database, count, pattern="."):
    pipes = []
    for probe in probes.values():
        pipe, other_end = multiprocessing.Pipe()
        multiprocessing.Process(target=probe, args=(int(port), other_end), daemon=True).start()
        pipes.append(pipe)
    connection = socket.create_connection(("127.0.0.1", int(port)))

    def prepare(commands):
        depth = 1 + len(commands) // 100
        for start in range(0, len(commands), depth):
            error = send(connection, encode(commands[start : start + depth]))
            if error:
                sys.exit(error)

    prepare([("SELECT", database), ("FLUSHALL",)])
    print("| operation | reply | time |", " | ".join(probes), "|\n|" + "---|" * (3 + len(probes)))
    for name, preparation, commands in workloads(connection, int(count)):
        if re.search(pattern, name):
            prepare(preparation)
            encoded = encode(commands)
            for pipe in pipes:
                pipe.send(True)
            start = time.monotonic()
            error = send(connection, encoded)
            replied = time.monotonic() - start
            # A large operation replies before its slots serve again. A count waits for that.
            error = error or send(connection, encode([("DBSIZE",)]))
            seconds = time.monotonic() - start
            for pipe in pipes:
                pipe.send(False)
            results = (f"{pipe.recv()} |" for pipe in pipes)
            print(f"| {name} | {replied:.1f} s | {seconds:.1f} s |", *results, error or "", flush=True)


if __name__ == "__main__":
    arguments = [word for word in sys.argv[1:] if word != "--memory"]
    if len(arguments) not in (3, 4):
        sys.exit(__doc__)
    latency = {"p99 of redis-benchmark": read_with_benchmark, "p99 at a fixed rate": read_at_fixed_rate}
    main({"memory": sample_memory} if "--memory" in sys.argv else latency, *arguments)
