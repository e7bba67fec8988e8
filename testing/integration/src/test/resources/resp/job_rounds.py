"""Rounds through Celery or RQ until a file appears, one line for each. A round enqueues jobs through one port, and ends
once a worker process on the other port has run those that were acknowledged."""

import contextlib
import os
import signal
import subprocess
import sys
import time

import redis

HERE = os.path.dirname(os.path.abspath(__file__))
JOBS_PER_ROUND = 3


def url(port):
    return f"redis://127.0.0.1:{port}"


def perform(job):
    time.sleep(0.02)
    os.write(1, f"ran {job}\n".encode())


def celery_producer(port):
    os.environ["CELERY_BROKER_URL"] = url(port)
    from celery_app import task

    return task.delay


def celery_worker(port):
    return ["celery", "--app=celery_app", "--broker=" + url(port), "--quiet", "worker", "--concurrency=1"]


def rq_producer(port):
    from rq import Queue

    queue = Queue(connection=redis.Redis.from_url(url(port)))
    return lambda job: queue.enqueue("job_rounds.perform", job)


def rq_worker(port):
    return ["rq.cli", "worker", "--url=" + url(port), "--quiet"]


def run(enqueue, worker, stop):
    begun = 0
    while not os.path.exists(stop):
        waiting = {str(begun + i) for i in range(JOBS_PER_ROUND)}
        begun += JOBS_PER_ROUND
        for job in waiting:
            enqueue(job)
        while waiting:
            # The workers of both programs exit at an error reply.
            line = worker.stdout.readline() or sys.exit("the worker exited")
            if line.startswith("ran "):
                waiting.remove(line.split()[1])
            else:
                sys.stderr.write(line)
        print(begun, flush=True)


if __name__ == "__main__":
    name, stop, producer_port, worker_port = sys.argv[1:]
    producer, module = {"celery": (celery_producer, celery_worker), "rq": (rq_producer, rq_worker)}[name]
    command = [sys.executable, "-B", "-m", *module(worker_port)]
    worker = subprocess.Popen(command, cwd=HERE, stdout=subprocess.PIPE, text=True, start_new_session=True)
    try:
        run(producer(producer_port), worker, stop)
    finally:
        with contextlib.suppress(ProcessLookupError):
            os.killpg(worker.pid, signal.SIGKILL)
