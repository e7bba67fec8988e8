"""Rounds through redis-py, or a program above it, until a file appears, one line for each. Ends with 0 if everything that was acknowledged is there."""

import os
import sys
import time

import redis


def connect(port, database=0):
    return redis.Redis(port=port, db=database, socket_timeout=10, decode_responses=True)


def check(what, expected):
    if what != expected:
        sys.exit(f"{what!r} instead of {expected!r}")


def is_interruption(error):
    """The connection broke, or the error says that the cluster cannot answer at this moment."""
    return isinstance(error, (redis.ConnectionError, redis.TimeoutError)) or str(
        error
    ).startswith(("TRYAGAIN ", "CLUSTERDOWN ", "UNKNOWN "))


class Strings:
    def __init__(self, ports):
        self.client = connect(ports[0])

    def round(self, key):
        client = self.client
        check(client.set("lock:" + key, "me", nx=True, px=600000), True)
        check(client.set("lock:" + key, "you", nx=True, px=600000), None)
        check(client.setex("session:" + key, 1000, key), True)
        check(client.expire("session:" + key, 5000), True)
        check(4000 < client.ttl("session:" + key) <= 5000, True)
        check(client.mset({"a:" + key: 1, "b:" + key: 2}), True)
        check(client.mget("a:" + key, "none", "b:" + key), ["1", None, "2"])
        check(client.incr("count:" + key), 1)
        check(client.delete("lock:" + key), 1)
        check(client.set(key, key, ex=5000), True)
        check(client.get(key), key)

    def check(self, key):
        check(self.client.get(key), key)


def run(program, name, stop, ports):
    done = []
    begun = 0
    order = ports
    client = program(order)
    while not os.path.exists(stop):
        begun += 1
        key = f"{name}:{begun}"
        try:
            client.round(key)
            done.append(key)
            print(key, flush=True)
            time.sleep(0.1)  # Leaves CPU for the failover that the test waits for.
        except redis.RedisError as error:
            if not (is_interruption(error) and os.path.exists(stop + ".fault")):
                raise
            time.sleep(0.05)
            order = order[1:] + order[:1]
            client = program(order)

    client = program(ports[-1:])
    for key in done:
        client.check(key)


if __name__ == "__main__":
    run(Strings, "python", sys.argv[1], [int(port) for port in sys.argv[2:]])
