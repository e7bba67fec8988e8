"""Usage: older_redis_py.py VERSION PORT SENTINEL_PORT. Prints what OlderClientsTest expects of every client."""
import itertools
import sys

import redis

version, port, sentinel_port = sys.argv[1:]
assert redis.__version__.startswith(version), redis.__version__


def count(items):
    return sum(1 for _ in itertools.islice(items, 100_000))


client = redis.Redis("127.0.0.1", int(port), client_name="older", decode_responses=True)
assert "older" in [each["name"] for each in client.client_list()]
assert client.acl_log()[0]["client-info"]["tot-mem"] > 0
assert {module["name"] for module in client.info()["modules"]} == {"ReJSON", "bf", "search"}
assert client.info("commandstats")["cmdstat_hset"]["calls"] > 0
assert client.slowlog_get(1)[0]["command"]
assert client.lastsave().year > 2020

sentinel = redis.Sentinel([("127.0.0.1", int(sentinel_port))])
assert sentinel.discover_slaves("mymaster")
assert sentinel.slave_for("mymaster").get("key:1") == b"1"

print(count(client.scan_iter("key:*")), count(client.hscan_iter("hash")), count(client.sscan_iter("set")),
      count(client.zscan_iter("zset")), client.info()["redis_mode"], client.client_info()["name"])
