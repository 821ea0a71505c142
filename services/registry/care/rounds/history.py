"""The visits and errands in the history of a person, a household or a building.

Registry does not know whether a case is private, so whatever is tied to a case is left out.
"""

from datetime import datetime

import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data.sql import Condition, equals_any, inline, is_one_of
from contracts.history import MAX_OPEN_ENTRIES, HistoryEntry, HistoryKind
from contracts.registry.views.rounds import CommitmentKind, Met
from services.registry.care.rounds.diary_repository import Entries
from services.registry.care.rounds.lookups import load_account_names
from services.registry.care.rounds.models import commitments, entries
from services.registry.care.rounds.queries import load_reader
from services.registry.care.rounds.repository import OWED_SINCE, Commitments
from services.registry.history_scope import HistoryScope, get_day_end

_entry, _commitment = entries.c, commitments.c
_OWED_FROM = sa.func.timezone(inline("Asia/Shanghai"), sa.cast(OWED_SINCE, sa.DateTime))


def _is_listed_entry(connection: Connection, scope: HistoryScope) -> Condition:
    """Build the condition for the diary entries of a history; their readers are those of the diary."""
    is_readable = load_reader(connection, scope.principal).can_read(entries, author=_entry.written_by)
    return sa.and_(
        _entry.case_id.is_(None),
        _entry.withdrawn_at.is_(None),
        sa.or_(
            equals_any(_entry.person_id, scope.persons) & (is_readable | ~_entry.confidential),
            _entry.person_id.is_(None) & scope.is_in_households(_entry.household, _entry.at) & is_readable,
        ),
    )


def _is_listed_commitment(connection: Connection, scope: HistoryScope) -> Condition:
    """Build the condition that a commitment belongs to a history, and that the caller may read it."""
    is_of_household = _commitment.person_id.is_(None) & scope.is_in_households(
        _commitment.household, _OWED_FROM
    )
    is_readable = load_reader(connection, scope.principal).can_read(commitments, author=_commitment.made_by)
    return is_readable & (equals_any(_commitment.person_id, scope.persons) | is_of_household)


def list_visits(connection: Connection, scope: HistoryScope) -> list[HistoryEntry]:
    """Return a page of diary entries. Those of a canvass are listed by the canvass."""
    if not scope.range.includes(HistoryKind.VISIT):
        return []
    query = Entries.select().where(_is_listed_entry(connection, scope), _entry.canvass_id.is_(None))
    found = Entries.fetch(connection, scope.select_page(query, _entry.at, _entry.entry_id))
    names = load_account_names(connection, {each.written_by for each in found})
    return [
        HistoryEntry(
            kind=HistoryKind.VISIT,
            id=each.entry_id,
            title=each.heard,
            state=each.met,
            is_open=False,
            at=each.at,
            confidential=each.confidential,
            person_id=each.person_id,
            household=scope.get_household(each.person_id, each.household),
            by=names.get(each.written_by),
            detail=each.promise,
        )
        for each in found
    ]


def find_last_visits(connection: Connection, scope: HistoryScope) -> dict[str, datetime]:
    """Return the time of the last listed visit at which somebody was reached, by household."""
    query = sa.select(_entry.household, sa.func.max(_entry.at)).where(
        _is_listed_entry(connection, scope),
        equals_any(_entry.household, scope.households),
        is_one_of(_entry.met, (Met.SPOKE, Met.PHONED)),
    )
    return {row[0]: row[1] for row in connection.execute(query.group_by(_entry.household))}


def list_errands(connection: Connection, scope: HistoryScope) -> list[HistoryEntry]:
    """Return the open errands, and a page of the others."""
    query = Commitments.select().where(
        _commitment.kind == inline(CommitmentKind.ERRAND),
        _commitment.case_id.is_(None),
        _is_listed_commitment(connection, scope),
    )
    ended = scope.select_page(
        query.where(_commitment.ended_at.is_not(None)), _commitment.made_at, _commitment.commitment_id
    )
    running = query.where(_commitment.ended_at.is_(None)).order_by(_commitment.due_on).limit(MAX_OPEN_ENTRIES)
    found = {
        each.commitment_id: each for part in (running, ended) for each in Commitments.fetch(connection, part)
    }
    names = load_account_names(connection, {each.made_by for each in found.values()})
    return [
        HistoryEntry(
            kind=HistoryKind.ERRAND,
            id=each.commitment_id,
            title=each.about,
            state=each.state,
            is_open=each.ended_at is None,
            at=each.made_at,
            due_at=None if each.ended_at else get_day_end(each.due_on),
            is_late=each.ended_at is None and each.due_on < scope.today,
            person_id=each.person_id,
            household=scope.get_household(each.person_id, each.household),
            by=names.get(each.made_by),
        )
        for each in found.values()
    ]
