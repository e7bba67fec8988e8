"""Programs that need scripts and transactions: a lock, counters, and the caches of Django and Laravel."""

import itertools
import sys
import time
from concurrent.futures import ThreadPoolExecutor

import redis
from django.conf import settings
from redis.exceptions import LockError, WatchError

from rounds import check, connect, is_interruption, run

settings.configure()
from django_redis.cache import RedisCache  # It reads the settings at once.

LEASE = 5  # seconds
THREADS = ThreadPoolExecutor(6)


def together(clients, work):
    """Lets all clients do it at once, and returns the errors that interrupted some."""

    def one(client):
        try:
            work(client)
        except (WatchError, LockError) as error:
            return redis.ConnectionError(str(error))
        except redis.RedisError as error:
            if not is_interruption(error):
                raise
            return error

    return [error for error in THREADS.map(one, clients) if error]


class Lock:
    owners = itertools.count(1)
    newest = 0

    def __init__(self, ports):
        self.clients = [connect(port) for port in ports[:2]]

    def round(self, key):
        for error in together(self.clients, lambda client: self.work(client, key)):
            raise error

    def work(self, client, key):
        lock = client.lock("python-job", timeout=LEASE, sleep=0.01)
        begun = time.monotonic()
        lock.acquire()
        own = Lock.newest = next(Lock.owners)

        def is_alone():
            return Lock.newest == own or time.monotonic() > begun + LEASE - 0.2

        client.set(key, key)
        time.sleep(0.005)
        check(is_alone(), True)
        lock.reacquire()
        lock.extend(LEASE)
        check(is_alone(), True)
        lock.release()

    def check(self, key):
        check(self.clients[0].get(key), key)


class Counters:
    """Two counters that grow together. Whoever reads them sees them equal."""

    KEYS = ("{counters}one", "{counters}two")
    added = 0
    unknown = 0

    def __init__(self, ports):
        self.clients = [connect(port) for port in ports[:2]] * 3

    def round(self, key):
        errors = together(self.clients, self.add)
        Counters.unknown += len(errors)
        Counters.added += len(self.clients) - len(errors)
        for error in errors:
            raise error

    def add(self, client):
        with client.pipeline() as pipeline:
            while True:
                pipeline.watch(*self.KEYS)
                one, two = [int(count or 0) for count in pipeline.mget(self.KEYS)]
                check(one, two)
                pipeline.multi()
                pipeline.set(self.KEYS[0], one + 1)
                pipeline.set(self.KEYS[1], two + 1)
                try:
                    pipeline.execute()
                    return
                except WatchError as error:
                    # redis-py says the same of a lost connection, in other words.
                    if str(error) != "Watched variable changed.":
                        raise

    def check(self, key):
        one, two = map(int, self.clients[0].mget(self.KEYS))
        check(one, two)
        check(self.added <= one <= self.added + self.unknown, True)


class Django:
    def __init__(self, ports):
        options = {"SOCKET_TIMEOUT": 10}
        address = f"redis://127.0.0.1:{ports[0]}"
        self.cache = RedisCache(address, {"TIMEOUT": 5000, "OPTIONS": options})

    def round(self, key):
        cache = self.cache
        check(cache.add("count:" + key, 1), True)
        check(cache.add("count:" + key, 7), False)
        # After an error, which may be UNKNOWN, django-redis counts once more by itself.
        check(cache.incr("count:" + key, 5) in (6, 11), True)
        try:
            sys.exit(f"{cache.incr('none:' + key)} counted from nothing")
        except ValueError:
            pass
        with cache.lock("lock:" + key, timeout=600):
            check(cache.lock("lock:" + key).acquire(blocking=False), False)
        some = {"a:" + key: ["a"], "b:" + key: {"b": 2}}
        cache.set_many(some)
        check(cache.get_many(some), some)
        check(cache.delete_many(some), 2)
        cache.set(key, key)

    def check(self, key):
        check(self.cache.get(key), key)


class Laravel:
    """The commands of its cache and lock, from laravel/framework, src/Illuminate/Cache: RedisStore.php, RedisLock.php and LuaScripts.php."""

    ADD = """
        local absent = redis.call('exists', KEYS[1]) < 1
        return absent and redis.call('setex', KEYS[1], ARGV[2], ARGV[1])
    """
    RELEASE = """
        local owned = redis.call('get', KEYS[1]) == ARGV[1]
        return owned and redis.call('del', KEYS[1]) or 0
    """

    def __init__(self, ports):
        self.client = connect(ports[0])

    def round(self, key):
        client = self.client
        check(client.eval(self.ADD, 1, "add:" + key, "i:1;", 5000), "OK")
        check(client.eval(self.ADD, 1, "add:" + key, "i:2;", 5000), None)
        check(client.incrby("count:" + key, 5), 5)
        check(client.decrby("count:" + key, 2), 3)
        check(client.set("lock:" + key, "me", ex=600, nx=True), True)
        check(client.eval(self.RELEASE, 1, "lock:" + key, "you"), 0)
        check(client.eval(self.RELEASE, 1, "lock:" + key, "me"), 1)
        some = ["a:" + key, "b:" + key]
        self.put_many(client, some)
        check(client.mget(some), some)
        check(client.setex(key, 5000, key), True)

    def put_many(self, client, keys):
        with client.pipeline() as pipeline:
            for key in keys:
                pipeline.setex(key, 5000, key)
            pipeline.execute()

    def check(self, key):
        check(self.client.get(key), key)


name, stop, *ports = sys.argv[1:]
run(globals()[name], name, stop, [int(port) for port in ports])
