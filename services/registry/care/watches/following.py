"""Lets a neighbour watch follow its person, and asks for new neighbours where the old ones are far."""

from collections.abc import Sequence
from uuid import UUID

import sqlalchemy as sa
from msgspec.structs import replace
from sqlalchemy.dialects.postgresql import ARRAY

from chassis.data.sql import equals_any, inline
from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from contracts.changes import Change
from contracts.intake.erasure import DeletedPerson
from contracts.registry.events import CareNews, WatchChange
from contracts.registry.views.rounds import CommitmentState as State
from contracts.registry.views.watches import WatchEnding
from services.registry.care.rounds import relocation, residents, watch
from services.registry.care.rounds.commitment import Commitment, Home
from services.registry.care.rounds.following import is_back
from services.registry.care.rounds.handlers import save
from services.registry.care.rounds.models import commitments
from services.registry.care.rounds.news import Newsletter
from services.registry.care.rounds.repository import Commitments
from services.registry.care.rounds.watch_events import report_change, report_end
from services.registry.care.rounds.watch_participants import list_neighbours
from services.registry.hooks import BuildingTransfer, PersonChange
from services.registry.sql import place_above

_row = commitments.c
_other = commitments.alias("other").c
_WATCHES = (
    Commitments.select().where(_row.kind == inline("watch")).order_by(_row.commitment_id).with_for_update()
)
_RUNNING = _WATCHES.where(_row.alarm_at.is_not(None))
_ENDED = _WATCHES.where(
    _row.alarm_at.is_(None),
    ~sa.exists().where(
        _other.kind == inline("watch"), _other.person_id == _row.person_id, _other.made_at > _row.made_at
    ),
)
_HAS_DIED = sa.text("SELECT died_on IS NOT NULL FROM person WHERE person_id = :person_id")


def follow_persons(changes: Sequence[PersonChange], uow: UnitOfWork) -> None:
    """Move, end or resume the watches over these people, and review those in which they are neighbours."""
    store = uow.store(Commitments)
    news = Newsletter(uow)
    by_person = {each.person_id: each for each in changes}
    is_theirs = equals_any(_row.person_id, by_person)
    they_help = _row.helpers.has_any(sa.cast([str(each) for each in by_person], ARRAY(sa.Text)))
    for running in store.lock_selected(_RUNNING.where(is_theirs | they_help)):
        changed = [by_person[each] for each in watch.get_terms(running).neighbours if each in by_person]
        is_undoing = any(each.is_undoing for each in changes if each.person_id == running.person_id)
        followed = follow_person(_note_former_homes(running, changed), news, uow, is_undoing=is_undoing)
        save(followed, uow)
        if followed.ended_at is None:
            _review_neighbours(followed, changed, news, uow)
    for ended in store.lock_selected(_ENDED.where(is_theirs)):
        _resume(ended, [each for each in changes if each.person_id == ended.person_id], news, uow)
    news.send()


def follow_buildings(transfers: Sequence[BuildingTransfer], uow: UnitOfWork) -> None:
    """Hand the watches in these buildings to their new grids, with any alarm that is running."""
    news = Newsletter(uow)
    buildings = [each.building for each in transfers]
    query = _RUNNING.where(equals_any(place_above(_row.household, "building"), buildings))
    for running in uow.store(Commitments).lock_selected(query):
        save(follow_person(running, news, uow), uow)
    news.send()


def follow_person(
    running: Commitment, news: Newsletter, uow: UnitOfWork, *, is_undoing: bool = False
) -> Commitment:
    """Return a watch at its person's present home, or ended if there is none; tell whom that concerns."""
    home = residents.find_person_home(uow.connection, running.person_id)
    if home is None:
        has_died = uow.connection.scalar(_HAS_DIED, {"person_id": running.person_id})
        ended = watch.lapse(running, WatchEnding.DIED if has_died else WatchEnding.MOVED, now=uow.now)
        report_end(ended, uow)
        return ended
    if home == relocation.get_home(running):
        return running
    moved = _relocate(running, home, uow, is_undoing=is_undoing)
    news.tell_owner(CareNews.WATCH_ARRIVED if moved.state is State.OPEN else CareNews.ALARM_ARRIVED, moved)
    if home.grid != running.grid:
        news.tell_former_owner(running)
    before, after = (set(list_neighbours(uow.connection, each)) for each in (running, moved))
    if before - after:
        news.tell_owner(CareNews.NEIGHBOURS_NEEDED, moved)
    news.tell_helpers(CareNews.NO_LONGER_NEAR, moved, before - after)
    news.tell_helpers(CareNews.NEAR_AGAIN, moved, after - before)
    return moved


def remove_deleted_helper(person: DeletedPerson, uow: UnitOfWork) -> None:
    """Take a deleted person out of the watches in which they help, and tell of a lost neighbour."""
    store = uow.store(Commitments)
    query = _RUNNING.where(_row.helpers.has_key(str(person.person_id)), _row.person_id != person.person_id)
    for found in store.lock_selected(query):
        running = store.get(found.commitment_id) or found
        if person.person_id in list_neighbours(uow.connection, running):
            report_change(running, WatchChange.NEIGHBOUR_LEFT, uow)
        save(watch.remove_helpers(running, {person.person_id}), uow)


def _relocate(commitment: Commitment, home: Home, uow: UnitOfWork, *, is_undoing: bool = False) -> Commitment:
    if home.household != commitment.household and commitment.person_id and commitment.household:
        commitment = _note_homes(commitment, {commitment.person_id: commitment.household})
    return relocation.relocate(commitment, home, today=to_local_day(uow.now), is_undoing=is_undoing)


def _note_former_homes(running: Commitment, changes: Sequence[PersonChange]) -> Commitment:
    return _note_homes(running, {each.person_id: each.before.household for each in changes if each.before})


def _note_homes(commitment: Commitment, homes: dict[UUID, str]) -> Commitment:
    terms = watch.get_terms(commitment)
    return replace(commitment, watch=replace(terms, agreed_homes=homes | terms.agreed_homes))


def _review_neighbours(
    running: Commitment, changes: Sequence[PersonChange], news: Newsletter, uow: UnitOfWork
) -> None:
    """Tell the grid worker if one of these neighbours is no longer near, and call her to a running alarm."""
    near = list_neighbours(uow.connection, running)
    gone = [each for each in changes if each.person_id not in near and each.change is not Change.DEATH_UNDONE]
    if gone:
        report_change(running, WatchChange.NEIGHBOUR_LEFT, uow)
        if not near and running.state is State.MISSED:
            news.tell_owner(CareNews.ALARM_ARRIVED, running)


def _resume(ended: Commitment, changes: Sequence[PersonChange], news: Newsletter, uow: UnitOfWork) -> None:
    """Start a watch again, if a death or a departure ended it and the person is back."""
    ending = watch.get_terms(ended).ending
    home = residents.find_person_home(uow.connection, ended.person_id)
    if home is None or ended.ended_at is None or ending not in {WatchEnding.DIED, WatchEnding.MOVED}:
        return
    if not is_back(changes, has_died=ending is WatchEnding.DIED, away_for=uow.now - ended.ended_at):
        return
    resumed = watch.restart(relocation.resume(ended), ended_at=ended.ended_at, now=uow.now)
    if home != relocation.get_home(resumed):
        resumed = _relocate(resumed, home, uow)
    save(resumed, uow)
    near = list_neighbours(uow.connection, resumed)
    news.tell_owner(CareNews.RESUMED, resumed)
    if len(near) < len(watch.get_terms(resumed).neighbours):
        news.tell_owner(CareNews.NEIGHBOURS_NEEDED, resumed)
    # Nobody but the staff was told of a death.
    if ending is WatchEnding.MOVED:
        news.tell_helpers(CareNews.NEAR_AGAIN, resumed, near)
