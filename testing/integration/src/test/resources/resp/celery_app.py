"""The Celery application of job_rounds.py."""

from celery import Celery
from job_rounds import perform

app = Celery()
task = app.task(perform)
