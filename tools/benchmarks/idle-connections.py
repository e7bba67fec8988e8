#!/usr/bin/env python3
"""The memory of idle connections to a standalone server, and the latency of other clients with and without them.

Usage: tools/benchmarks/idle-connections.py [connections] [rounds]
It opens 50,000 connections, or as many as the server can take. Needs redis-benchmark, a JDK and a built checkout.
"""
import os
import re
import resource
import socket
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path

PORT = int(os.environ.get("BASE_PORT", 5700))
KV = Path(__file__).resolve().parents[2] / "bin" / "kv"
ACTIVE_CLIENTS = 10


def run(*words):
    return subprocess.run([str(word) for word in words], check=True, capture_output=True, text=True).stdout


def info(field):
    return int(re.search(rf"^{field}:(\d+)", run("redis-cli", "-p", PORT, "info"), re.M)[1])


def wait_until(what, condition):
    deadline = time.monotonic() + 120
    while not condition():
        if time.monotonic() > deadline:
            sys.exit(f"not within two minutes: {what}")
        time.sleep(0.2)


def live_heap(server):
    return int(run("jcmd", server.pid, "GC.class_histogram").split()[-1])


def latency():
    """Returns the requests per second and the p99 in ms."""
    csv = run("redis-benchmark", "-p", PORT, "-t", "get", "-n", 200_000, "-c", ACTIVE_CLIENTS, "--csv")
    row = dict(zip(*(line.replace('"', "").split(",") for line in csv.splitlines()[-2:])))
    return float(row["rps"]), float(row["p99_latency_ms"])


def connect(number):
    # One source address has too few ports.
    client = socket.create_connection(("127.0.0.1", PORT), source_address=(f"127.0.0.{2 + number // 10_000}", 0))
    client.sendall(b"*2\r\n$3\r\nGET\r\n$1\r\nk\r\n")
    reply = client.recv(100)
    if reply != b"$-1\r\n":
        sys.exit(f"connection {number} got {reply}")
    return client


def measure(server, wanted, rounds):
    count = min(wanted, info("maxclients") - 2 * ACTIVE_CLIENTS)
    for _ in range(3):
        latency()
    alone, beside, heap, resident = [], [], [], []
    for _ in range(rounds):
        alone.append(latency())
        before = live_heap(server), info("used_memory_rss")
        idle = [connect(number) for number in range(count)]
        heap.append((live_heap(server) - before[0]) / count)
        resident.append((info("used_memory_rss") - before[1]) / count)
        beside.append(latency())
        for client in idle:
            client.close()
        wait_until("the connections are closed", lambda: info("connected_clients") == 1)
    print(f"{count} idle connections, each with {statistics.median(heap):.0f} bytes of live heap;",
          f"resident memory grew by {resident[0]:.0f} bytes for each in the first round")
    for name, results in ("without them", alone), ("with them", beside):
        rates, p99s = zip(*results)
        print(f"{name}: {statistics.median(rates):.0f} GET/s, p99 {statistics.median(p99s)} ms ({min(p99s)} to {max(p99s)})")


def main(wanted=50_000, rounds=5):
    files = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
    resource.setrlimit(resource.RLIMIT_NOFILE, (files, files))
    with tempfile.TemporaryDirectory() as work:
        server = subprocess.Popen([KV, "server", f"--port={PORT}", "--http-port=0", f"--data-dir={work}/data"],
                                  env={"KV_JAVA_OPTS": "-Xmx2g", **os.environ}, stdout=subprocess.DEVNULL)
        try:
            wait_until("the server serves", lambda: subprocess.run(
                ["redis-cli", "-e", "-p", str(PORT), "dbsize"], capture_output=True).returncode == 0)
            measure(server, wanted, rounds)
        finally:
            server.terminate()
            server.wait()


main(*map(int, sys.argv[1:]))
