"""Rounds of commands through one cluster client of redis-py until a file appears, one line for each. It knows a single port at first. Ends with 0 if no acknowledged value is missing."""

import os
import sys
import time

import redis
from redis.cluster import RedisCluster

stop, port = sys.argv[1], int(sys.argv[2])
INTERRUPTED = (
    redis.ConnectionError,
    redis.TimeoutError,
    redis.exceptions.RedisClusterException,
    redis.exceptions.ClusterError,
    redis.exceptions.ClusterDownError,
    redis.exceptions.TryAgainError,
)


def check(what, expected):
    if what != expected:
        sys.exit(f"{what!r} instead of {expected!r}")


def one_round(client, key):
    a, b = "a{" + key + "}", "b{" + key + "}"
    check(client.mset({a: 1, b: 2}), True)
    check(client.mget(a, b), ["1", "2"])
    check(client.set(key, key, ex=5000), True)
    check(client.get(key), key)


client = RedisCluster(
    host="127.0.0.1", port=port, socket_timeout=10, decode_responses=True
)
done = []
begun = 0
while not os.path.exists(stop):
    begun += 1
    time.sleep(0.05)  # Moves give way to clients, so this one leaves them some time.
    key = f"python:{begun}"
    try:
        one_round(client, key)
        done.append(key)
        print(key, flush=True)
    except (redis.RedisError, redis.exceptions.RedisClusterException) as error:
        is_interruption = isinstance(error, INTERRUPTED) or str(error).startswith("UNKNOWN ")
        if not (is_interruption and os.path.exists(stop + ".fault")):
            raise
        time.sleep(0.05)

for key in done:
    check(client.get(key), key)
