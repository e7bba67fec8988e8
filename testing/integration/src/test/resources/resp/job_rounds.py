"""Rounds through Celery or RQ until a file appears, one line for each. A round enqueues jobs through one port, and ends
once a worker process on the other port has run those that were acknowledged."""

import contextlib
import os
import re
import signal
import subprocess
import sys
import threading
import time

import redis

HERE = os.path.dirname(os.path.abspath(__file__))
JOBS_PER_ROUND = 3
FAILOVER_ERROR = re.compile(r"\b(TRYAGAIN|CLUSTERDOWN|UNKNOWN) ")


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


class Worker:
    """Workers of both programs exit at an error reply, and can drop the jobs that they hold. This restarts them."""

    def __init__(self, module):
        self.command = [sys.executable, "-B", "-m", *module]
        self.ran = set()
        self.errors = 0
        self.killed = False
        self.supervisor = threading.Thread(target=self.supervise, daemon=True)
        self.supervisor.start()

    def supervise(self):
        while True:
            self.process = subprocess.Popen(
                self.command,
                cwd=HERE,
                stdout=subprocess.PIPE,
                stderr=subprocess.STDOUT,
                text=True,
                start_new_session=True,
            )
            interrupted = False
            for line in self.process.stdout:
                if line.startswith("ran "):
                    self.ran.add(line.split()[1])
                    continue
                sys.stderr.write(line)
                if FAILOVER_ERROR.search(line):
                    interrupted = True
                    self.errors += 1
            self.process.wait()
            if self.killed or not interrupted:
                return

    def kill(self):
        self.killed = True
        with contextlib.suppress(ProcessLookupError):
            os.killpg(self.process.pid, signal.SIGKILL)


def run(enqueue, worker, stop):
    begun = 0
    while not os.path.exists(stop):
        errors = worker.errors
        acknowledged = set()
        while len(acknowledged) < JOBS_PER_ROUND:
            begun += 1
            try:
                enqueue(str(begun))
                acknowledged.add(str(begun))
            except Exception as error:
                if not (FAILOVER_ERROR.search(str(error)) and os.path.exists(stop + ".fault")):
                    raise
                time.sleep(0.05)
        while not acknowledged <= worker.ran and worker.errors == errors:
            if not worker.supervisor.is_alive():
                sys.exit("the worker exited")
            time.sleep(0.02)
        if worker.errors and not os.path.exists(stop + ".fault"):
            sys.exit("the worker got an error reply")
        print(*acknowledged, file=sys.stdout if acknowledged <= worker.ran else sys.stderr, flush=True)


if __name__ == "__main__":
    name, stop, producer_port, worker_port = sys.argv[1:]
    producer, module = {"celery": (celery_producer, celery_worker), "rq": (rq_producer, rq_worker)}[name]
    worker = Worker(module(worker_port))
    try:
        run(producer(producer_port), worker, stop)
    finally:
        worker.kill()
