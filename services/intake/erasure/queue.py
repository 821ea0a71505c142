"""The queue and record of erasures. `erasing.py` carries them out."""

from collections.abc import Iterable
from uuid import UUID, uuid5

import sqlalchemy as sa
from msgspec.structs import replace
from sqlalchemy import Connection
from sqlalchemy.dialects.postgresql import JSONB, TIMESTAMP

from chassis.data.table_store import TableStore
from chassis.data.unit_of_work import UnitOfWork
from contracts.envelope import uuid7
from contracts.intake.erasure import Wording
from contracts.intake.views.erasure import ErasureCause, ErasureFacts, ErasureState
from contracts.procedures import Procedure
from services.intake.case.model.case import Case
from services.intake.case.store.repository import CaseStore

metadata = sa.MetaData()

erasures = sa.Table(
    "case_erasure",
    metadata,
    sa.Column("erasure_id", sa.UUID, primary_key=True),
    sa.Column("case_id", sa.UUID, nullable=False),
    sa.Column("cause", sa.Text, nullable=False),
    sa.Column("at", TIMESTAMP(timezone=True), nullable=False),
    sa.Column("proposed_by", sa.UUID),
    sa.Column("decided_by", sa.UUID),
    sa.Column("media_id", sa.UUID),
    sa.Column("state", sa.Text, nullable=False),
    sa.Column("wording", JSONB),
    sa.Column("copies", JSONB, nullable=False),
)

_FILES = sa.text(
    "SELECT media_id FROM case_erasure WHERE case_id = :case_id AND media_id IS NOT NULL "
    "AND state IN ('queued', 'done') AND cause <> 'file_removed'"
)


class Erasure(ErasureFacts, frozen=True, kw_only=True):
    """An erasure in one case. Its `wording` is deleted once the erasure is done or declined.

    The `copies` of a proposal are the cases that were split from the same report and that the proposer may
    read.
    """

    state: ErasureState = ErasureState.QUEUED
    wording: Wording | None = None
    copies: tuple[UUID, ...] = ()


class ErasureStore(TableStore[UUID, Erasure], table=erasures, lock="UPDATE"):
    """Erasures by id."""


def find_copies(connection: Connection, case: Case) -> list[Case]:
    """Return the other cases that come from the same report, by any chain of splits and rescues."""
    found: dict[UUID, Case] = {case.case_id: case}
    while missing := {other for each in found.values() for other in each.split_with} - found.keys():
        if not (more := CaseStore.find(connection, missing)):
            break
        found |= more
    return [each for each in found.values() if each is not case]


def queue(erasure: Erasure, copies: Iterable[Case], uow: UnitOfWork) -> None:
    """Save an erasure, and a matching erasure for each copy of the report that it may affect."""
    store = uow.store(ErasureStore)
    store.put(erasure.erasure_id, erasure)
    for case in copies:
        if erasure.media_id in (None, *(each.media_id for each in case.documents)):
            copy_id = uuid5(erasure.erasure_id, str(case.case_id))
            store.put(copy_id, replace(erasure, erasure_id=copy_id, case_id=case.case_id, copies=()))


def queue_removed_files(case: Case, before: Case | None, uow: UnitOfWork) -> None:
    """Queue the erasure of the files that a step has taken out of a case."""
    if before is None or before.documents is case.documents:
        return
    for media_id in {each.media_id for each in before.documents} - {each.media_id for each in case.documents}:
        erasure = Erasure(
            erasure_id=uuid7(),
            case_id=case.case_id,
            cause=ErasureCause.FILE_REMOVED,
            at=uow.now,
            media_id=media_id,
        )
        # Staff must not destroy the evidence of an accusation through the repair that it was split from.
        is_own = case.is_reported_by(uow.principal.account)
        copies = find_copies(uow.connection, case)
        queue(erasure, (each for each in copies if is_own or not may_accuse(each)), uow)


def may_accuse(case: Case) -> bool:
    """Return whether a case may contain an accusation: it is confidential, a complaint or a petition."""
    return case.confidential or case.procedure in {Procedure.COMPLAINT, Procedure.PETITION}


def list_blacked_out_files(connection: Connection, case_id: UUID) -> tuple[UUID, ...]:
    """Return the files that were erased from a case by one person's proposal and another's confirmation."""
    return tuple(connection.scalars(_FILES, {"case_id": case_id}))
