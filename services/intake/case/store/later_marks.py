"""The cases that became confidential after they were reported, which a restore must not disclose again."""

from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy.dialects.postgresql import TIMESTAMP

from chassis.context import Context
from chassis.data.engine import Database
from chassis.data.table_store import TableJournal
from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.queries import answer_system
from contracts.intake.erasure_queries import ListLaterMarks
from services.intake.case.model.case import Case
from services.intake.case.model.states import By

metadata = sa.MetaData()

later_marks = sa.Table(
    "later_mark",
    metadata,
    sa.Column("position", sa.BigInteger, sa.Identity(always=True), primary_key=True),
    sa.Column("at", TIMESTAMP(timezone=True), nullable=False, server_default=sa.text("clock_timestamp()")),
    sa.Column("case_id", sa.UUID, nullable=False),
    sa.Column("role", sa.Text),
)

# They are recorded within seconds; the rest of the time is for outages.
_RECENT = sa.text(
    "SELECT case_id, role FROM later_mark WHERE at > now() - interval '30 days' ORDER BY position"
)


class LaterMark(msgspec.Struct, frozen=True):
    """A change of a case's confidentiality after it was reported.

    `role` is the role that made the case confidential, or None if the case has stopped being confidential.
    """

    case_id: UUID
    role: By | None


class LaterMarks(TableJournal[LaterMark], table=later_marks):
    """The changes of confidentiality."""


def note_change(case: Case, before: Case | None, uow: UnitOfWork) -> None:
    """Note that a step has made a case confidential, or has ended that."""
    if before is not None and _find_marker(case) != _find_marker(before):
        uow.store(LaterMarks).append(LaterMark(case.case_id, _find_marker(case)))


def _find_marker(case: Case) -> By | None:
    """Return the role that made a case confidential, or None if it is not confidential."""
    if not case.confidential:
        return None
    # A complaint is confidential without anybody's mark, and counts as marked by the dispatcher.
    return case.confidential_by or By.DISPATCHER


def list_later_marks(database: Database, _context: Context, _query: ListLaterMarks) -> dict[UUID, str | None]:
    """Return the cases whose confidentiality has changed recently, each with the role that marked it.

    The role is None if the latest change ended the confidentiality.
    """
    with database.reading() as connection:
        return {row.case_id: row.role for row in connection.execute(_RECENT)}


QUERIES = (answer_system(ListLaterMarks, list_later_marks),)
