"""The queue of recordings to transcribe. A recording enters it in the transaction that adds it to a case."""

from datetime import datetime
from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy.dialects.postgresql import TIMESTAMP

from chassis.data.table_store import TableJournal
from chassis.data.unit_of_work import UnitOfWork
from services.intake.case.model.case import Case
from services.intake.case.model.tables import metadata
from services.intake.transcription.steps import may_be_transcribed

_TIME = TIMESTAMP(timezone=True)

jobs = sa.Table(
    "transcription_job",
    metadata,
    sa.Column("case_id", sa.UUID, nullable=False),
    sa.Column("media_id", sa.UUID, nullable=False),
    sa.Column("queued_at", _TIME, nullable=False),
    sa.Column("due_at", _TIME, nullable=False),
    sa.Column("attempts", sa.Integer, nullable=False),
    sa.Index("transcription_job_of_case", "case_id"),
)


class Job(msgspec.Struct, frozen=True, kw_only=True):
    """A recording that may be claimed from `due_at` on."""

    case_id: UUID
    media_id: UUID
    queued_at: datetime
    due_at: datetime
    attempts: int = 0


class NewJobs(TableJournal[Job], table=jobs):
    """The jobs that this unit of work adds."""


def queue_recordings(case: Case, before: Case | None, uow: UnitOfWork) -> None:
    """Queue the recordings that a step has added. A case that was made from another brings no new ones."""
    if not case.documents or (before is None and case.split_with):
        return
    known = {each.media_id for each in before.documents} if before else set()
    for each in case.unheard_recordings:
        if each.media_id not in known and may_be_transcribed(case):
            job = Job(case_id=case.case_id, media_id=each.media_id, queued_at=uow.now, due_at=uow.now)
            uow.store(NewJobs).append(job)
