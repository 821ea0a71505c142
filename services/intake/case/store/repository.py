"""Stores through which handlers and timers load and save cases. Queries use `reads.py`."""

from collections.abc import Mapping
from datetime import date
from operator import attrgetter
from typing import Any, ClassVar
from uuid import UUID

import msgspec
import sqlalchemy as sa

from chassis.data import bulk, direct
from chassis.data.store import Change, Store
from chassis.data.table_store import TableJournal, TableStore
from services.intake.case.lifecycle.advancing import Entry
from services.intake.case.lifecycle.time_limits import Wait
from services.intake.case.model.case import PARTS, PATHS, Case, copy_fields
from services.intake.case.model.danger import DANGER_FIELDS
from services.intake.case.model.seal import Seal
from services.intake.case.model.tables import cases, numbers, salts, seals, supporters, timeline, waits, words
from services.intake.case.steps.merging import Supporter, Supporters
from services.intake.search import terms

_NOT_LOCKED = "WHERE case_id = ANY(%(ids)s) ORDER BY case_id FOR UPDATE SKIP LOCKED"
_TIMELINES = "WHERE case_id = ANY(%(ids)s) ORDER BY case_id, position"
# Locks the day's row and reads it, whether it stood there or not.
_COUNT_ON = (
    "INSERT INTO case_number (day, last) SELECT day, 0 FROM unnest(%(days)s::date[]) AS given(day) "
    "ON CONFLICT (day) DO UPDATE SET last = case_number.last RETURNING day, last"
)
_SUPPORTERS = (
    "SELECT case_id, account_id, since, from_case, affected FROM case_supporter "
    "WHERE case_id = ANY(%(ids)s) ORDER BY case_id, since, account_id"
)
_DELETE_SUPPORTERS = (
    "DELETE FROM case_supporter "
    "WHERE (case_id, account_id) IN (SELECT * FROM unnest(%(cases)s::uuid[], %(accounts)s::uuid[]))"
)
_MERGED = "SELECT master_id, case_id FROM cases WHERE master_id = ANY(%(ids)s) ORDER BY aside_at, case_id"
_SEPARATED = """
SELECT main_id, array_agg(case_id) FROM merged_answer WHERE main_id = ANY(%(ids)s) AND NOT fixed GROUP BY 1
"""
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
    """Loads, locks and saves the cases of one unit of work."""

    paths: ClassVar = PATHS

    @classmethod
    def from_row(cls, row: Mapping[str, Any]) -> Case:
        """Convert a row to a case, each of whose parts takes the columns that it names."""
        point = row if row["longitude_deg"] or row["latitude_deg"] else None
        danger = {field: row[column] for column, field in DANGER_FIELDS.items()}
        flat = {**row, "point": point, "danger": danger}
        return msgspec.convert(flat | dict.fromkeys(PARTS, flat), Case)

    def save_many(self, changes: list[Change[UUID, Case]]) -> None:
        """Write cases, and their search index where the indexed texts have changed."""
        super().save_many(changes)
        index_rows = [
            {"case_id": each.key, "reported_at": each.new.report.reported_at}
            | msgspec.structs.asdict(_build_index_entry(each.new))
            for each in changes
            if each.old is None or not _has_same_index_entry(each.old, each.new)
        ]
        bulk.insert(self.connection, words, index_rows, on_conflict=_REINDEX)

    def lock_unlocked(self, ids: list[UUID]) -> list[Case]:
        """Lock and read cases by id, skipping any case that another transaction has locked."""
        return self.lock_where(_NOT_LOCKED, {"ids": ids})


# What a handler of one case prefetches.
OF_CASE = (CaseStore, attrgetter("case_id"))


def collect_indexed_fields(case: Case) -> terms.IndexedFields:
    """Return the fields for the search index, with the transcripts of recordings added to the text.

    Transcripts of held recordings, and those in a case with papers, are left out, because fewer people may
    read them than the text.
    """
    fields = terms.IndexedFields(**copy_fields(case, terms.IndexedFields._fields))
    held = case.privacy.held.files if case.privacy.held else ()
    spoken = [each.transcript for each in case.documents if each.transcript and each.media_id not in held]
    if not spoken or case.has_papers:
        return fields
    return fields._replace(text="\n".join((case.report.text, *spoken)))


def _build_index_entry(case: Case) -> terms.IndexEntry:
    found = terms.index_entry(collect_indexed_fields(case))
    if not case.confidential:
        return found
    return terms.mark_confidential(found, "" if case.redaction is None else case.redaction.text)


def _has_same_index_entry(old: Case, new: Case) -> bool:
    disclosed_alike = (old.confidential, old.redaction) == (new.confidential, new.redaction)
    return disclosed_alike and terms.has_same_index_entry(
        collect_indexed_fields(old), collect_indexed_fields(new)
    )


class Timeline(TableJournal[Entry], table=timeline):
    """The timeline entries added by this unit of work."""

    def timeline_of(self, case: Case) -> tuple[Entry, ...]:
        """Return a case's whole timeline, including the unsaved entries of this unit of work."""
        written = self._uow.store(StoredTimelines).get(case.case_id) or ()
        if len(written) == case.version:
            return written
        unwritten = (*self._kept, *self._staged)
        return (*written, *(each for each in unwritten if each.case_id == case.case_id))


class StoredTimelines(Store[UUID, tuple[Entry, ...]]):
    """Read-only access to the timelines that are already in the database."""

    def load_many(self, keys: list[UUID]) -> dict[UUID, tuple[Entry, ...]]:
        """Read complete timelines."""
        timelines: dict[UUID, tuple[Entry, ...]] = {}
        for entry in Timeline.read(self.connection, _TIMELINES, {"ids": keys}):
            timelines[entry.case_id] = (*timelines.get(entry.case_id, ()), entry)
        return timelines


class NumberStore(Store[date, int]):
    """The last case number of each day. A day's row stays locked from first read to commit."""

    flush_order: ClassVar[int] = 5

    def load_many(self, keys: list[date]) -> dict[date, int]:
        """Lock and read the numbers; a new day starts at zero."""
        return dict(direct.rows(self.connection, _COUNT_ON, {"days": keys}))

    def save_many(self, changes: list[Change[date, int]]) -> None:
        """Write the last number of each day."""
        counted = [{"day": change.key, "last": change.new} for change in changes]
        bulk.update(self.connection, numbers, counted, key=("day",))

    def next_on(self, day: date) -> int:
        """Return a day's next number, starting at 1. A refused report does not use one up."""
        following = (self.get(day) or 0) + 1
        self.put(day, following)
        return following


class Seals(TableJournal[Seal], table=seals):
    """The seals that this unit of work adds."""

    def write_many(self, rows: list[Seal]) -> None:
        """Insert the seals; their salts go into a separate table."""
        super().write_many(rows)
        salt_rows = [{"case_id": seal.case_id, "salt": seal.salt} for seal in rows]
        bulk.insert(self.connection, salts, salt_rows)


class SupporterStore(Store[UUID, Supporters]):
    """The supporters of cases, protected by the lock on the case."""

    def load_many(self, keys: list[UUID]) -> dict[UUID, Supporters]:
        """Read supporters, the earliest first."""
        found: dict[UUID, Supporters] = {}
        rows = direct.rows(self.connection, _SUPPORTERS, {"ids": keys})
        for case_id, account_id, since, from_case, affected in rows:
            supporter = Supporter(account_id=account_id, since=since, from_case=from_case, affected=affected)
            found[case_id] = (*found.get(case_id, ()), supporter)
        return found

    def save_many(self, changes: list[Change[UUID, Supporters]]) -> None:
        """Delete the supporters who have left, and write the new ones."""
        left = [
            (change.key, each) for change in changes for each in change.old or () if each not in change.new
        ]
        if left:
            keys = {"cases": [key for key, _ in left], "accounts": [each.account_id for _, each in left]}
            direct.execute(self.connection, _DELETE_SUPPORTERS, keys)
        added = [
            {"case_id": change.key} | msgspec.structs.asdict(each)
            for change in changes
            for each in change.new
            if each not in (change.old or ())
        ]
        bulk.insert(self.connection, supporters, added)


class MergedStore(Store[UUID, tuple[UUID, ...]]):
    """The ids of the reports merged into each main case, protected by the lock on that case."""

    def load_many(self, keys: list[UUID]) -> dict[UUID, tuple[UUID, ...]]:
        """Read the ids, the earliest merge first."""
        found: dict[UUID, tuple[UUID, ...]] = {}
        for master_id, case_id in direct.rows(self.connection, _MERGED, {"ids": keys}):
            found[master_id] = (*found.get(master_id, ()), case_id)
        return found

    def save_many(self, changes: list[Change[UUID, tuple[UUID, ...]]]) -> None:
        """Write nothing: each merged case stores the id of its main case."""


class SeparatedStore(Store[UUID, tuple[UUID, ...]]):
    """The reports that left each main case because their own problem was not fixed; read-only."""

    def load_many(self, keys: list[UUID]) -> dict[UUID, tuple[UUID, ...]]:
        """Read the ids of the reports that left these main cases."""
        return {key: tuple(ids) for key, ids in direct.rows(self.connection, _SEPARATED, {"ids": keys})}


class WaitStore(TableStore[UUID, Wait | None], table=waits, upsert=True):
    """The time limit of each case's current state, or None; protected by the lock on the case."""

    def save_many(self, changes: list[Change[UUID, Wait | None]]) -> None:
        """Save the time limits of newly entered states, and delete the limits that no longer apply."""
        super().save_many([change for change in changes if change.new is not None])
        ended = [change.key for change in changes if change.new is None]
        if ended:
            direct.execute(self.connection, _DELETE_WAITS, {"ids": ended})

    def reminders_due(self, *, limit: int) -> list[UUID]:
        """Return the ids of cases whose next card is due, longest overdue first, without locking."""
        found = self.connection.execute(_REMINDERS_DUE, {"now": self._uow.now, "limit": limit})
        return [row[0] for row in found]
