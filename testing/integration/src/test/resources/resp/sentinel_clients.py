"""A client of SentinelClientsTest, and the Celery application that its worker loads."""

import os
import sys
import time

import redis
from celery import Celery
from kombu.exceptions import OperationalError

HOSTS = os.environ["SENTINEL_HOSTS"].split(",")

app = Celery(broker=";".join(f"sentinel://{host}:26379" for host in HOSTS))
app.conf.broker_transport_options = {"master_name": "mymaster"}


@app.task(name="report")
def report(number):
    os.write(1, f"done {number}\n".encode())


def writer(name):
    if name == "celery":
        return report.delay
    if name == "haproxy":
        client = redis.Redis.from_url("redis://127.0.0.1:6379")
    else:
        client = redis.Sentinel([(host, 26379) for host in HOSTS]).master_for("mymaster")
    return lambda number: client.set(f"{name}:{number}", number)


if __name__ == "__main__":
    write = writer(sys.argv[1])
    number = 1
    while True:
        try:
            write(number)
            print("done", number, flush=True)
            number += 1
        except (redis.RedisError, OperationalError) as error:
            print("failed:", repr(error), flush=True)
        time.sleep(0.1)
