"""The calls of django-redis and RQ that handle many items in one transaction, command or script."""

import sys
import time

import redis
from django.conf import settings
from rq import Queue

settings.configure()
from django_redis.cache import RedisCache  # It reads the settings at once.


def timed(action, *arguments):
    start = time.monotonic()
    result = action(*arguments)
    print(f"{action.__name__}: {time.monotonic() - start:.1f} s", flush=True)
    return result


port, database, count = map(int, sys.argv[1:])
address = f"redis://127.0.0.1:{port}/{database}"

cache = RedisCache(address, {})
entries = {f"entry:{i}": {"number": i} for i in range(1, count)} | {"https://example.com/" + "x" * 1200: "page"}
timed(cache.set_many, entries)
assert timed(cache.get_many, entries) == entries
assert timed(cache.delete_many, entries) == count

queue = Queue(connection=redis.from_url(address))
timed(queue.enqueue_many, [Queue.prepare_data("math.sqrt", (i,)) for i in range(count)])
assert queue.count == count
assert timed(queue.empty) == count
