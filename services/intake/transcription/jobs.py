"""Hands out the recordings to transcribe, and stores their transcripts. Each request can be repeated."""

from datetime import timedelta

import sqlalchemy as sa

from chassis.context import Context
from chassis.data.engine import Database
from chassis.processing.queries import answer_system
from contracts.intake.transcript_queries import ClaimRecording, SaveTranscript
from contracts.intake.views.transcripts import RecordingOfCase
from contracts.limits import MAX_TEXT_LENGTH
from services.intake.case.model import validation
from services.intake.case.store.repository import CaseStore
from services.intake.case.store.saving import load_for_command, save
from services.intake.recognition.repository import get_recogniser
from services.intake.transcription.queue import jobs
from services.intake.transcription.steps import add_transcript, needs_transcript

# The pause begins when an attempt does, so a gateway that dies in the middle of one has nothing to report.
PAUSES = tuple(timedelta(seconds=each) for each in (15, 60, 180, 600, 1800))
# Intake does not know whether a server is set up. Without one, nobody claims the jobs.
_KEPT = timedelta(hours=2)
j = jobs.c
_NEXT = (
    sa.select(j.case_id, j.media_id, j.attempts)
    .where(j.due_at <= sa.bindparam("now"), j.attempts <= len(PAUSES))
    # A recording at which the server fails or hangs does not keep new ones waiting.
    .order_by(j.attempts, j.queued_at)
    .limit(1)
    .with_for_update(skip_locked=True)
)


def claim_recording(database: Database, context: Context, _query: ClaimRecording) -> RecordingOfCase | None:
    """Claim the next recording that is due, dropping the jobs whose recordings may not be sent any more."""
    with database.writing(context) as uow:
        while job := uow.connection.execute(_NEXT, {"now": uow.now}).first():
            this = (j.case_id == job.case_id, j.media_id == job.media_id)
            if needs_transcript(CaseStore.find(uow.connection, [job.case_id])[job.case_id], job.media_id):
                due_at = uow.now + PAUSES[min(job.attempts, len(PAUSES) - 1)]
                uow.connection.execute(
                    jobs.update().where(*this).values(attempts=job.attempts + 1, due_at=due_at)
                )
                return RecordingOfCase(case_id=job.case_id, media_id=job.media_id)
            uow.connection.execute(jobs.delete().where(*this))
    return None


def save_transcript(database: Database, context: Context, query: SaveTranscript) -> None:
    """End a job, and store its transcript unless the job was dropped or the case has changed meanwhile."""
    text = validation.clean_text(query.text[:MAX_TEXT_LENGTH], "text")
    with database.writing(context) as uow:
        case = load_for_command(uow, query.case_id)
        ended = uow.connection.execute(
            jobs.delete().where(j.case_id == case.case_id, j.media_id == query.media_id)
        )
        if ended.rowcount and text and needs_transcript(case, query.media_id):
            found = get_recogniser(uow).recognise(text)
            save(add_transcript(case, query.media_id, text, found, now=uow.now), uow)


def drop_old_jobs(database: Database) -> None:
    """Delete the jobs that have failed too often, or that nobody has claimed."""
    with database.writing(Context.for_system()) as uow:
        uow.connection.execute(jobs.delete().where(j.queued_at < uow.now - _KEPT))


QUERIES = (answer_system(ClaimRecording, claim_recording), answer_system(SaveTranscript, save_transcript))
