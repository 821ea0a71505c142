"""Read-only SQL for single cases, their timelines, seals and supporters."""

from collections.abc import Iterable, Sequence
from datetime import datetime
from typing import NamedTuple
from uuid import UUID

import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data.sql import equals_any
from contracts.intake.views.cases import SealView
from contracts.intake.views.erasure import ErasedDocument
from services.intake.case.lifecycle.advancing import Entry
from services.intake.case.lifecycle.time_limits import Wait
from services.intake.case.model import tables
from services.intake.case.model.case import Case
from services.intake.case.model.categorising import is_category_of
from services.intake.case.model.expressions import IS_CONFIDENTIAL
from services.intake.case.store.repository import CaseStore, Timeline, WaitStore
from services.intake.reference.repository import CategoryStore

_VERSION = sa.text("SELECT version FROM cases WHERE case_id = :case_id")
_MASTER = sa.text("SELECT master_id FROM cases WHERE case_id = :case_id")
_SEAL = sa.text(
    "SELECT case_id, number, sealed_at, commitments, seal FROM case_seal WHERE case_id = :case_id"
)
_OPEN = sa.text(
    "SELECT state, community, count(*) FROM cases WHERE closed_at IS NULL AND aside_at IS NULL "
    "GROUP BY state, community"
)
_SUPPORTER = tables.supporters.c
# A count must not reveal to the neighbours that somebody has reported a matter in confidence.
_IS_COUNTED = sa.and_(
    _SUPPORTER.affected, sa.or_(_SUPPORTER.from_case == _SUPPORTER.case_id, ~IS_CONFIDENTIAL)
)
_SUPPORT = sa.select(
    sa.func.count().filter(_IS_COUNTED),
    sa.func.min(_SUPPORTER.since).filter(_IS_COUNTED),
    sa.func.coalesce(sa.func.bool_or(_SUPPORTER.account_id == sa.bindparam("account_id")), sa.false()),
).outerjoin_from(tables.supporters, tables.cases, tables.cases.c.case_id == _SUPPORTER.from_case)
_SUPPORTERS = _SUPPORT.where(_SUPPORTER.case_id == sa.bindparam("case_id"))
_SUPPORTERS_OF_EACH = (
    _SUPPORT.add_columns(_SUPPORTER.case_id)
    .where(equals_any(_SUPPORTER.case_id, "ids"))
    .group_by(_SUPPORTER.case_id)
)
_MERGED = "WHERE master_id = ANY(%(ids)s) ORDER BY aside_at, case_id"
_SUPPORTED = sa.text(
    "SELECT case_id FROM case_supporter WHERE account_id = :account_id AND case_id = ANY(:ids)"
)
_DOCUMENTS = sa.text(
    "SELECT position, document, erased_at FROM sealed_document "
    "WHERE case_id = :case_id AND erased_at IS NOT NULL ORDER BY position"
)


class Support(NamedTuple):
    """A summary of a case's supporters: how many there are, since when, and whether the caller is one."""

    number: int
    since: datetime | None
    own: bool


def find_case(connection: Connection, case_id: UUID) -> Case | None:
    """Return a case, or None."""
    return CaseStore.find(connection, [case_id]).get(case_id)


def find_cases(connection: Connection, case_ids: Iterable[UUID]) -> dict[UUID, Case]:
    """Return cases by id, omitting those that do not exist."""
    return CaseStore.find(connection, case_ids)


def find_cases_and_waits(
    connection: Connection, case_ids: Sequence[UUID]
) -> tuple[dict[UUID, Case], dict[UUID, Wait | None]]:
    """Return the cases of a page by id, and the time limits of those that have one."""
    return CaseStore.find_with(connection, WaitStore, case_ids) if case_ids else ({}, {})


def find_version(connection: Connection, case_id: UUID) -> int | None:
    """Return the version of a case, or None if it does not exist."""
    version: int | None = connection.scalar(_VERSION, {"case_id": case_id})
    return version


def load_extras(connection: Connection, case_id: UUID, account_id: UUID | None) -> CaseExtras:
    """Return the time limit and the supporter count of a case."""
    wait = WaitStore.find(connection, [case_id]).get(case_id)
    support = load_support(connection, case_id, account_id)
    return CaseExtras(wait=wait, supporters=support.number, supported=support.own)


def list_merged(connection: Connection, case_id: UUID) -> list[Case]:
    """Return the cases merged into a case, then the cases merged into those; earliest merge first."""
    found: list[Case] = []
    ids = [case_id]
    while ids:
        merged = CaseStore.read(connection, _MERGED, {"ids": ids})
        found += merged
        ids = [each.case_id for each in merged]
    return found


def find_main_id(connection: Connection, case: Case) -> UUID | None:
    """Return the case at the end of a merged case's chain of merges; None if it is not merged."""
    main_id, above = None, case.master_id
    while above is not None:
        main_id = above
        above = connection.scalar(_MASTER, {"case_id": above})
    return main_id


def load_redirect_due_times(connection: Connection, cases: Iterable[Case]) -> dict[UUID, datetime]:
    """Return the dispatcher's due time for each of the cases whose order is returned or recalled."""
    ids = [case.case_id for case in cases if case.work.returned]
    waits = WaitStore.find(connection, ids) if ids else {}
    return {case_id: wait.due_at for case_id, wait in waits.items() if wait is not None}


def filter_supported(connection: Connection, account_id: UUID | None, case_ids: Iterable[UUID]) -> set[UUID]:
    """Return which of the cases an account supports."""
    params = {"account_id": account_id, "ids": list(case_ids)}
    return set(connection.execute(_SUPPORTED, params).scalars())


def load_support(connection: Connection, case_id: UUID, account_id: UUID | None) -> Support:
    """Return the summary of a case's supporters, including whether the account is among them."""
    return Support(*connection.execute(_SUPPORTERS, {"case_id": case_id, "account_id": account_id}).one())


def load_support_by_case(
    connection: Connection, case_ids: Sequence[UUID], account_id: UUID | None
) -> dict[UUID, Support]:
    """Return the summary of each case's supporters, by case id."""
    params = {"ids": list(case_ids), "account_id": account_id}
    found = {row[-1]: Support(*row[:-1]) for row in connection.execute(_SUPPORTERS_OF_EACH, params)}
    return dict.fromkeys(case_ids, Support(0, None, own=False)) | found


def load_timeline(connection: Connection, case_id: UUID) -> tuple[Entry, ...]:
    """Return a case's timeline, oldest first."""
    return tuple(Timeline.read(connection, "WHERE case_id = %(id)s ORDER BY position", {"id": case_id}))


def list_result_corrections(connection: Connection, case_ids: Iterable[UUID]) -> list[Entry]:
    """Return the entries in which departments corrected the results of these cases, oldest first."""
    where = "WHERE case_id = ANY(%(ids)s::uuid[]) AND step = 'correct_result' ORDER BY position"
    return list(Timeline.read(connection, where, {"ids": list(case_ids)}))


def find_seal(connection: Connection, case_id: UUID) -> SealView | None:
    """Return the seal of a case, or None if it is not archived."""
    row = connection.execute(_SEAL, {"case_id": case_id}).one_or_none()
    if row is None:
        return None
    return SealView(case_id=row[0], number=row[1], sealed_at=row[2], commitments=tuple(row[3]), seal=row[4])


def count_open_by_state(connection: Connection) -> list[tuple[str, str, int]]:
    """Return the number of open cases by state and community."""
    return [(row[0], row[1], row[2]) for row in connection.execute(_OPEN)]


def is_responsible_for(connection: Connection, department: str | None, case: Case) -> bool:
    """Return whether a department is the usual lead of a case's category."""
    found = CategoryStore.find(connection, [case.classification.category or ""]).values()
    return any(each.department == department and is_category_of(case, each) for each in found)


class CaseExtras(NamedTuple):
    """Data shown with a case: its time limit, its supporter count, and whether the caller supports it."""

    wait: Wait | None = None
    supporters: int = 0
    supported: bool = False


def list_erased_documents(connection: Connection, case_id: UUID) -> tuple[ErasedDocument, ...]:
    """Return the documents of a seal that were erased after sealing."""
    rows = connection.execute(_DOCUMENTS, {"case_id": case_id}).mappings()
    return tuple(ErasedDocument(**row) for row in rows)
