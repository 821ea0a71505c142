"""Transcripts of recordings. Their words are stored in the case, with the recording."""

from chassis.features import Every, Feature, NoOpenMatters, impersonal
from services.intake.case.hooks import AFTER_SAVE
from services.intake.transcription import jobs, queue

TRANSCRIPTION = Feature(
    queries=jobs.QUERIES,
    timers=(Every("drop_old_transcription_jobs", jobs.drop_old_jobs, seconds=600.0, exclusive=True),),
    tables=(impersonal("transcription_job"),),
    hooks=(AFTER_SAVE.attach(queue.queue_recordings),),
    matters=NoOpenMatters("A job belongs to a recording, and waits for a machine."),
)
