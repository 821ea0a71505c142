"""The diary in PostgreSQL. Its free text is encrypted."""

from collections.abc import Sequence
from datetime import datetime
from typing import ClassVar, NamedTuple
from uuid import UUID

import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data.sql import Query, equals_any
from contracts.registry.views.privacy import HomeNote
from services.registry.care.rounds.commitment import Commitment
from services.registry.care.rounds.entry import Entry, Version
from services.registry.care.rounds.lookups import find_home
from services.registry.care.rounds.models import commitments, entries, versions
from services.registry.care.rounds.repository import Commitments, Reader
from services.registry.residents.people.sealed_store import SealedStore

_MEMBERS = sa.text("""
SELECT person_id FROM residence JOIN person USING (person_id)
WHERE household = :household AND valid_to IS NULL AND died_on IS NULL
""")
_VISITED = """
WHERE grid = %(grid)s AND household = %(household)s AND met IS NOT NULL AND at >= %(since)s
AND withdrawn_at IS NULL FOR UPDATE
"""
_KEPT_BY_ANOTHER = sa.text("""
SELECT EXISTS (
    SELECT FROM diary_entry
    WHERE grid = ANY(:grids) AND keeps = :promise AND entry_id <> :entry AND withdrawn_at IS NULL
)
""")
_VERSIONS = "WHERE entry_id = ANY(%(ids)s) ORDER BY corrected_at DESC"
_WRITTEN = sa.text("""
SELECT count(*) AS entries, count(met) AS visits, count(keeps) AS kept, count(case_id) AS cases,
    count(DISTINCT household) AS households
FROM diary_entry WHERE written_by = :by AND at >= :since AND withdrawn_at IS NULL
""")


class Entries(SealedStore[UUID, Entry], table=entries, lock="UPDATE", upsert=True):
    """Entries of the diary by id, locked."""

    sealed = ("heard", "promise", "withdrawal_reason")

    def lock_visit_entries(self, visits: Commitment) -> list[Entry]:
        """Lock and return the diary entries of a household's visits since regular visits were agreed."""
        return self.lock_where(
            _VISITED, {"grid": visits.grid, "household": visits.household, "since": visits.made_at}
        )


class Versions(SealedStore[UUID, Version], table=versions, upsert=True):
    """Earlier versions of entries. They are written after their entries, and deleted with them."""

    flush_order: ClassVar[int] = 1
    sealed = ("heard", "promise")


class ActivityCounts(NamedTuple):
    """How many entries, visits, kept promises, cases and households one account has recorded."""

    entries: int
    visits: int
    kept: int
    cases: int
    households: int


def list_notes(
    connection: Connection, person_id: UUID, *, grids: list[str] | None, with_canvasses: bool = True
) -> tuple[HomeNote, ...]:
    """Return the notes about a person that are neither confidential nor withdrawn, newest first.

    `grids=None` means all grids.
    """
    diary = Entries.fetch(connection, _select_notes(entries, person_id, grids))
    agreed = Commitments.fetch(connection, _select_notes(commitments, person_id, grids))
    notes = [
        *(
            HomeNote(at=each.at, text=each.heard)
            for each in diary
            if each.heard and (with_canvasses or not each.canvass_id)
        ),
        *(HomeNote(at=each.made_at, text=_format_note(each)) for each in agreed),
    ]
    return tuple(sorted(notes, key=lambda note: note.at, reverse=True))


def _select_notes(table: sa.Table, person_id: UUID, grids: list[str] | None) -> Query:
    """Build the query for a person's entries or commitments that are neither confidential nor withdrawn."""
    entry = entries.alias("entry")
    is_withdrawn = sa.exists().where(entry.c.entry_id == table.c.entry_id, entry.c.withdrawn_at.is_not(None))
    query = sa.select(table).where(table.c.person_id == person_id, ~table.c.confidential, ~is_withdrawn)
    return query if grids is None else query.where(equals_any(table.c.grid, grids))


def _format_note(commitment: Commitment) -> str:
    """Join the free-text fields of a commitment into one line."""
    errand = commitment.errand
    more = (
        ()
        if errand is None
        else (errand.scope, errand.deputy, *errand.originals, *errand.copies, errand.office)
    )
    return " · ".join(each for each in (commitment.about, *more, commitment.reason) if each)


def count_activity(connection: Connection, by: UUID, *, since: datetime) -> ActivityCounts:
    """Return the counts of an account's diary activity since a time."""
    return ActivityCounts(*connection.execute(_WRITTEN, {"by": by, "since": since}).one())


def list_entries(
    connection: Connection,
    reader: Reader,
    *,
    household: str | None,
    case_id: UUID | None,
    since: datetime | None,
    withdrawn: bool,
    behind: tuple[datetime, UUID] | None,
    limit: int,
) -> list[Entry]:
    """Return the diary entries that `reader` may read, newest first.

    A household's diary also has the entries about its present members from their earlier homes, unless those
    are confidential or withdrawn. `behind` is the time and id of the previous page's last entry.
    """
    row = entries.c
    wanted = reader.can_read(entries, author=row.written_by)
    if household is not None:
        wanted &= row.household == household
        if (home := find_home(connection, household)) and home.grid in reader.grids:
            members = connection.scalars(_MEMBERS, {"household": household}).all()
            wanted |= equals_any(row.person_id, members) & ~row.confidential & row.withdrawn_at.is_(None)
    query = Entries.select().where(wanted)
    if since is not None:
        query = query.where(row.at >= since)
    if case_id is not None:
        query = query.where(row.case_id == case_id)
    if not withdrawn:
        query = query.where(row.withdrawn_at.is_(None))
    if behind is not None:
        query = query.where(sa.tuple_(row.at, row.entry_id) < behind)
    return Entries.fetch(connection, query.order_by(row.at.desc(), row.entry_id.desc()).limit(limit))


def list_versions(connection: Connection, found: Sequence[Entry]) -> list[Version]:
    """Return the earlier versions of entries, the latest first."""
    return Versions.read(connection, _VERSIONS, {"ids": [each.entry_id for each in found]})


def is_kept_by_another(connection: Connection, promised: Commitment, entry: Entry) -> bool:
    """Return whether an entry other than this one notes a promise as kept."""
    params = {
        "grids": [promised.grid, entry.grid],
        "promise": promised.commitment_id,
        "entry": entry.entry_id,
    }
    return bool(connection.scalar(_KEPT_BY_ANOTHER, params))
