"""Counts a visit at which a watched person was seen as their sign of life."""

from datetime import datetime, timedelta

import sqlalchemy as sa

from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from contracts.registry.events import WatchRole
from contracts.registry.views.rounds import Met
from services.registry.care.counts import Count, Counts
from services.registry.care.rounds import watch
from services.registry.care.rounds.authority import find_carer
from services.registry.care.rounds.commitment import Commitment
from services.registry.care.rounds.entry import Entry
from services.registry.care.rounds.repository import Commitments
from services.registry.care.rounds.watch_events import report_sign

_WATCHES = sa.text("""
SELECT commitment_id FROM commitment WHERE alarm_at IS NOT NULL
AND person_id IN (SELECT person_id FROM residence WHERE household = :household) ORDER BY commitment_id
""")
_OCCUPANTS = sa.text("""
SELECT person_id FROM residence JOIN person USING (person_id)
WHERE household = :household AND valid_from <= :day AND :day < coalesce(valid_to, died_on, 'infinity')
""")


def apply_entry(entry: Entry, uow: UnitOfWork) -> None:
    """Record a sign of life in the watch over the person whom a diary entry shows to be well.

    In the household's other watches, any sign that was taken from this entry is withdrawn.
    """
    by = find_carer(uow.principal, community=entry.community, grid=entry.grid)
    for each in _lock_watches(entry, uow):
        if by is not None and _shows_alive(entry, each, uow):
            seen = watch.record_visit(each, entry.entry_id, by=by.role, at=entry.at)
            count_response(each, seen, entry.at, uow)
            _save(each, seen, uow)
        else:
            _save(each, watch.retract_visit(each, entry.entry_id, now=uow.now), uow)


def apply_correction(found: Entry, corrected: Entry, uow: UnitOfWork) -> None:
    """Move or take back an entry's sign of life, if a correction changes who was seen."""
    if found.household != corrected.household:
        retract_entry(found, uow)
    if (found.household, found.met, found.person_id) != (
        corrected.household,
        corrected.met,
        corrected.person_id,
    ):
        apply_entry(corrected, uow)


def retract_entry(entry: Entry, uow: UnitOfWork) -> None:
    """Withdraw any sign of life that was taken from a diary entry."""
    for each in _lock_watches(entry, uow):
        _save(each, watch.retract_visit(each, entry.entry_id, now=uow.now), uow)


def count_response(before: Commitment, seen: Commitment, at: datetime, uow: UnitOfWork) -> None:
    """Count how long it took to reach the person, if a sign of life has ended an alarm."""
    late = at - watch.get_terms(before).expected_at
    if seen.state is not before.state and late > timedelta():
        minutes = late // timedelta(minutes=1)
        uow.store(Counts).append(Count(before.community, to_local_day(at), "minutes_to_door", minutes))


def _shows_alive(entry: Entry, watched: Commitment, uow: UnitOfWork) -> bool:
    """Return whether the worker met the watched person, or spoke to them on the phone.

    A visit that names nobody counts only for a home's only occupant. A call must name the person, and does
    not show that they are back from an absence.
    """
    if entry.met is Met.PHONED:
        return entry.person_id == watched.person_id and watch.get_terms(watched).away_until is None
    if entry.met is not Met.SPOKE:
        return False
    if entry.person_id is not None:
        return entry.person_id == watched.person_id
    params = {"household": entry.household, "day": to_local_day(entry.at)}
    return uow.connection.scalars(_OCCUPANTS, params).all() == [watched.person_id]


def _lock_watches(entry: Entry, uow: UnitOfWork) -> list[Commitment]:
    """Return the running watches over those who live or have lived in an entry's household."""
    ids = uow.connection.scalars(_WATCHES, {"household": entry.household}).all() if entry.household else ()
    return [each for each in map(uow.store(Commitments).get, ids) if each and each.alarm_at]


def _save(before: Commitment, after: Commitment, uow: UnitOfWork) -> None:
    if after != before:
        uow.store(Commitments).put(after.commitment_id, after)
        report_sign(before, after, WatchRole.STAFF, uow)
