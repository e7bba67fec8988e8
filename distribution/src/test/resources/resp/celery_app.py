"""The Celery application of job_rounds.py."""

from celery import Celery
from job_rounds import perform

app = Celery()
# The worker holds one job at a time, so an error can drop at most that one.
app.conf.update(task_acks_late=True, worker_prefetch_multiplier=1)
task = app.task(perform)
