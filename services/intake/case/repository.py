"""The SQL with which handlers and timers load and save cases; queries have theirs in `reads.py`."""

from collections.abc import Mapping
from datetime import date, datetime
from typing import Any, ClassVar
from uuid import UUID

import msgspec
import sqlalchemy as sa

from chassis.data import bulk, direct
from chassis.data.store import Change, Store
from chassis.data.table_store import TableJournal, TableStore
from services.intake.case.case import Case, Entry
from services.intake.case.models import cases, numbers, salts, seals, supporters, timeline, waits, words
from services.intake.case.seal import Seal
from services.intake.case.search import terms
from services.intake.case.steps.merging import Supporter, Supporters
from services.intake.case.time_limits import Wait

_ARCHIVABLE = (
    "WHERE closed_at <= %(before)s AND archived_at IS NULL "
    "ORDER BY closed_at LIMIT %(limit)s FOR UPDATE SKIP LOCKED"
)
_NOT_LOCKED = "WHERE case_id = ANY(%(ids)s) ORDER BY case_id FOR UPDATE SKIP LOCKED"
_OPEN_AT = """
WHERE closed_at IS NULL AND aside_at IS NULL AND community = ANY(%(communities)s)
AND (community, grid) IN (SELECT * FROM unnest(%(communities)s::text[], %(grids)s::text[]))
LIMIT %(limit)s FOR UPDATE SKIP LOCKED
"""
_TIMELINES = "WHERE case_id = ANY(%(ids)s) ORDER BY case_id, position"
# Locks the day's row and reads it, whether it stood there or not.
_COUNT_ON = (
    "INSERT INTO case_number (day, last) SELECT day, 0 FROM unnest(%(days)s::date[]) AS given(day) "
    "ON CONFLICT (day) DO UPDATE SET last = case_number.last RETURNING day, last"
)
_SUPPORTERS = (
    "SELECT case_id, account_id, since, from_case FROM case_supporter WHERE case_id = ANY(%(ids)s) "
    "ORDER BY case_id, since, account_id"
)
# The same expression as in the index: a yellow card is due first, then a red one, then none.
_REMINDERS_DUE = sa.text(
    "SELECT case_id FROM case_wait "
    "WHERE (CASE WHEN card IS NULL THEN yellow_at WHEN card = 'yellow' THEN due_at END) <= :now "
    "ORDER BY (CASE WHEN card IS NULL THEN yellow_at WHEN card = 'yellow' THEN due_at END) LIMIT :limit"
)
_DELETE_WAITS = "DELETE FROM case_wait WHERE case_id = ANY(%(ids)s)"
_REINDEX = (
    "ON CONFLICT (case_id) DO UPDATE SET keys = EXCLUDED.keys, text = EXCLUDED.text, "
    "address = EXCLUDED.address, redacted = EXCLUDED.redacted"
)


class CaseStore(TableStore[UUID, Case], table=cases, lock="UPDATE"):
    """The cases of one unit of work, locked."""

    @classmethod
    def from_row(cls, row: Mapping[str, Any]) -> Case:
        """Convert a row to a case, whose point is stored in two columns."""
        return msgspec.convert(
            {**row, "point": row if row["longitude_deg"] or row["latitude_deg"] else None}, Case
        )

    def save_many(self, changes: list[Change[UUID, Case]]) -> None:
        """Write cases, and their search index where the indexed texts have changed."""
        super().save_many(changes)
        anew = [
            {"case_id": each.key, "reported_at": each.new.reported_at}
            | msgspec.structs.asdict(_findable(each.new))
            for each in changes
            if each.old is None or not _found_alike(each.old, each.new)
        ]
        bulk.insert(self.connection, words, anew, on_conflict=_REINDEX)

    def lock_archivable(self, *, closed_before: datetime, limit: int) -> list[Case]:
        """Lock and read cases closed before a time and not archived; skip those locked elsewhere."""
        return self.lock_where(_ARCHIVABLE, {"before": closed_before, "limit": limit})

    def lock_open_at(self, places: list[tuple[str, str]], *, limit: int) -> list[Case]:
        """Lock and read open cases by community and grid; skip those locked elsewhere."""
        given = {"communities": [each for each, _ in places], "grids": [each for _, each in places]}
        return self.lock_where(_OPEN_AT, {**given, "limit": limit})

    def lock_unlocked(self, ids: list[UUID]) -> list[Case]:
        """Lock and read those of the cases that are not locked elsewhere."""
        return self.lock_where(_NOT_LOCKED, {"ids": ids})


def _findable(case: Case) -> terms.Findable:
    found = terms.findable(terms.told_of(case))
    if not case.confidential:
        return found
    return terms.as_confidential(found, "" if case.redaction is None else case.redaction.text)


def _found_alike(old: Case, new: Case) -> bool:
    disclosed_alike = (old.confidential, old.redaction) == (new.confidential, new.redaction)
    return disclosed_alike and terms.found_alike(terms.told_of(old), terms.told_of(new))


class Timeline(TableJournal[Entry], table=timeline):
    """The timeline entries added by this unit of work."""

    def timeline_of(self, case: Case) -> tuple[Entry, ...]:
        """Return a case's whole timeline, with what this unit has added and not written yet."""
        written = self._uow.store(StoredTimelines).get(case.case_id) or ()
        if len(written) == case.version:
            return written
        unwritten = (*self._kept, *self._staged)
        return (*written, *(each for each in unwritten if each.case_id == case.case_id))


class StoredTimelines(Store[UUID, tuple[Entry, ...]]):
    """The timelines as they stand in the database; only read."""

    def load_many(self, keys: list[UUID]) -> dict[UUID, tuple[Entry, ...]]:
        """Read complete timelines."""
        lives: dict[UUID, tuple[Entry, ...]] = {}
        for entry in Timeline.read(self.connection, _TIMELINES, {"ids": keys}):
            lives[entry.case_id] = (*lives.get(entry.case_id, ()), entry)
        return lives


class NumberStore(Store[date, int]):
    """The last case number of each day; the day's row stays locked from the first read to the commit."""

    flush_order: ClassVar[int] = 5

    def load_many(self, keys: list[date]) -> dict[date, int]:
        """Lock and read the numbers; a new day starts at zero."""
        return dict(direct.rows(self.connection, _COUNT_ON, {"days": keys}))

    def save_many(self, changes: list[Change[date, int]]) -> None:
        """Write the last number of each day."""
        counted = [{"day": change.key, "last": change.new} for change in changes]
        bulk.update(self.connection, numbers, counted, key=("day",))

    def next_on(self, day: date) -> int:
        """Return the next number of a day, from 1. The number of a refused report is used again."""
        following = (self.get(day) or 0) + 1
        self.put(day, following)
        return following


class Seals(TableJournal[Seal], table=seals):
    """The seals that this unit of work adds."""

    def write_many(self, rows: list[Seal]) -> None:
        """Write seals, and their salts to a table of their own."""
        super().write_many(rows)
        kept_apart = [{"case_id": seal.case_id, "salt": seal.salt} for seal in rows]
        bulk.insert(self.connection, salts, kept_apart)


class SupporterStore(Store[UUID, Supporters]):
    """The supporters of cases, protected by the lock on the case; they are only ever added."""

    def load_many(self, keys: list[UUID]) -> dict[UUID, Supporters]:
        """Read supporters, the earliest first."""
        found: dict[UUID, Supporters] = {}
        for case_id, account_id, since, from_case in direct.rows(self.connection, _SUPPORTERS, {"ids": keys}):
            supporter = Supporter(account_id=account_id, since=since, from_case=from_case)
            found[case_id] = (*found.get(case_id, ()), supporter)
        return found

    def save_many(self, changes: list[Change[UUID, Supporters]]) -> None:
        """Write the new supporters."""
        come = [
            {"case_id": change.key} | msgspec.structs.asdict(each)
            for change in changes
            for each in change.new
            if each not in (change.old or ())
        ]
        bulk.insert(self.connection, supporters, come)


class WaitStore(TableStore[UUID, Wait | None], table=waits, upsert=True):
    """The time limit of each case's present state, None without one; guarded by the case's own lock."""

    def save_many(self, changes: list[Change[UUID, Wait | None]]) -> None:
        """Write the limits of states that were entered, and delete those of states that were left."""
        super().save_many([change for change in changes if change.new is not None])
        over = [change.key for change in changes if change.new is None]
        if over:
            direct.execute(self.connection, _DELETE_WAITS, {"ids": over})

    def reminders_due(self, *, limit: int) -> list[UUID]:
        """Return cases whose next card is due, the longest overdue first; none is locked."""
        found = self.connection.execute(_REMINDERS_DUE, {"now": self._uow.now, "limit": limit})
        return [row[0] for row in found]
