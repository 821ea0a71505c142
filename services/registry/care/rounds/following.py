"""Lets visits, promises, errands and requests for help follow the people to whom they are owed."""

from collections.abc import Sequence
from datetime import date, timedelta
from typing import NamedTuple
from uuid import UUID, uuid4

import sqlalchemy as sa
from msgspec.structs import replace

from chassis.data.sql import equals_any, is_one_of
from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from contracts.changes import Change
from contracts.intake.erasure import DeletedPerson
from contracts.registry.events import CareNews
from contracts.registry.views.lists import CareNeed
from contracts.registry.views.rounds import CommitmentChange
from contracts.registry.views.rounds import CommitmentKind as Kind
from services.registry.care.rounds import relocation
from services.registry.care.rounds.commitment import Commitment, Home, amend_visits
from services.registry.care.rounds.lifecycle import Step
from services.registry.care.rounds.lookups import find_home
from services.registry.care.rounds.models import commitments
from services.registry.care.rounds.news import Newsletter
from services.registry.care.rounds.repository import OWED_SINCE, Commitments
from services.registry.hooks import BuildingTransfer, PersonChange
from services.registry.residents.people.models import residences
from services.registry.residents.people.repository import PersonStore
from services.registry.sql import is_valid_on, place_above

# A move between communities is often entered as a departure and, some days later, an arrival.
GRACE = timedelta(days=30)
_OLD_AGE = timedelta(days=60 * 365.25)
_row = commitments.c
_LOCKED = (
    Commitments.select()
    .where(is_one_of(_row.kind, ("visit", "promise", "errand", "help")))
    .order_by(_row.made_at, _row.commitment_id)
    .with_for_update()
)
_IS_OPEN = _row.ended_at.is_(None)
_DEPARTURES = (CommitmentChange.DIED, CommitmentChange.MOVED_AWAY)
_HAS_LAPSED = (_row.state == "ended") & is_one_of(_row.change, ("died", "moved_away"))
# Whoever ends a commitment clears `came_from`, so a plan that still has it went into its host's.
_WAS_MERGED = (_row.kind == "visit") & _row.came_from.is_not(None) & _row.person_id.is_(None)
_STAYS = sa.text("""
SELECT person_id, valid_from, least(valid_to, died_on) AS until FROM residence JOIN person USING (person_id)
WHERE household = :household
""")
_LAST_HOMES = sa.text("""
SELECT DISTINCT ON (person_id) person_id, household FROM residence
WHERE person_id = ANY(:ids) AND valid_to IS NOT NULL ORDER BY person_id, valid_to DESC
""")


class Stay(NamedTuple):
    """A person's time in a household. It lasts `until` they moved or died."""

    person_id: UUID
    valid_from: date
    until: date | None


def follow_persons(changes: Sequence[PersonChange], uow: UnitOfWork) -> None:
    """Move, end, resume or flag the commitments of people who have died or moved, and tell their owners."""
    returned = [each.person_id for each in changes if each.before is None]
    last_homes = {row[0]: row[1] for row in uow.connection.execute(_LAST_HOMES, {"ids": returned})}
    by_home: dict[str | None, list[PersonChange]] = {}
    for each in changes:
        # A departure that is undone leaves no former home: the person is back in the same one.
        homes = [each.before] if each.before else [each.after]
        former = {home.household for home in homes if home} | {last_homes.get(each.person_id)}
        for household in former - {None}:
            by_home.setdefault(household, []).append(each)
    by_person = {each.person_id: each for each in changes}
    is_of_household = _row.person_id.is_(None) & equals_any(_row.household, list(by_home))
    query = _LOCKED.where(
        equals_any(_row.person_id, by_person) | is_of_household, _IS_OPEN | _HAS_LAPSED | _WAS_MERGED
    )
    follower = _Follower(uow)
    for found in uow.store(Commitments).lock_selected(query):
        # An earlier one may have been merged into it.
        commitment = uow.store(Commitments).get(found.commitment_id) or found
        if commitment.person_id is None:
            follower.follow_household(commitment, by_home[commitment.household])
        else:
            follower.follow(commitment, [by_person[commitment.person_id]])
    follower.news.send()


def follow_buildings(transfers: Sequence[BuildingTransfer], uow: UnitOfWork) -> None:
    """Hand the open commitments in these buildings to their new grids, and tell the workers."""
    follower = _Follower(uow)
    by_building = [each.building for each in transfers]
    query = _LOCKED.where(_IS_OPEN, equals_any(place_above(_row.household, "building"), by_building))
    for commitment in uow.store(Commitments).lock_selected(query):
        home = find_home(uow.connection, commitment.household or commitment.grid)
        if home is not None and home != relocation.get_home(commitment):
            follower.hand_over(commitment, home)
    follower.news.send()


def report_deletion(person: DeletedPerson, uow: UnitOfWork) -> None:
    """Tell the owners and volunteers of the open commitments that are about to be deleted with a person."""
    lived_there = sa.exists().where(
        residences.c.person_id == person.person_id,
        residences.c.household == _row.household,
        is_valid_on(residences, OWED_SINCE) | (residences.c.valid_to == OWED_SINCE),
    )
    is_theirs = (_row.person_id == person.person_id) | (_row.person_id.is_(None) & lived_there)
    news = Newsletter(uow)
    for each in Commitments.fetch(uow.connection, _LOCKED.where(_IS_OPEN, is_theirs)):
        news.tell_owner(CareNews.PAPERS_TO_RETURN if each.holds_originals else CareNews.DELETED, each)
        news.tell_helpers(CareNews.TASK_OFF, each, each.helpers)
    news.send()


def find_present_home(change: PersonChange) -> Home | None:
    """Return where a person lives after a change; None if they have died or left the district."""
    if change.change is Change.DEATH or (home := change.after) is None:
        return None
    return Home(community=home.community, grid=home.grid, household=home.household)


def is_back(changes: Sequence[PersonChange], *, has_died: bool, away_for: timedelta) -> bool:
    """Return whether a commitment that a death or a move has ended should resume.

    It should if the death or the move was recorded by mistake, or if the person was away only briefly.
    """
    if has_died:
        return any(each.change is Change.DEATH_UNDONE for each in changes)
    return away_for <= GRACE or any(each.is_undoing and each.before is None for each in changes)


class _Follower:
    """Applies one transaction's deaths and moves to commitments, and collects the news about them."""

    def __init__(self, uow: UnitOfWork) -> None:
        self._uow = uow
        self._store = uow.store(Commitments)
        self._today = to_local_day(uow.now)
        self.news = Newsletter(uow)

    def follow_household(self, commitment: Commitment, changes: Sequence[PersonChange]) -> None:
        """Apply changes to a commitment that names no person, and so is owed to a whole household."""
        rows = self._uow.connection.execute(_STAYS, {"household": commitment.household})
        stays = [Stay(*row) for row in rows]
        mistaken = [each for each in changes if each.is_undoing and each.before and each.before != each.after]
        for home in filter(None, map(find_present_home, mistaken)):
            if home.household == commitment.came_from:
                self._take_back(commitment, home)
                return
        if any(each.until is None for each in stays):
            # Those who were registered here by mistake do not count.
            changes = [each for each in changes if each not in mistaken]
        owed = _find_owed(stays, {each.person_id for each in changes}, since=commitment.owed_since)
        changed = [each for each in changes if each.person_id in owed]
        staying = {each.person_id for each in stays if each.until is None} & owed
        if not changed or (commitment.ended_at and commitment.change not in _DEPARTURES):
            return
        if not staying or commitment.ended_at or any(each.person_id in staying for each in changed):
            self.follow(commitment, changed)
            return
        divided = replace(commitment, change=CommitmentChange.HOUSEHOLD_CHANGED)
        self.news.tell_owner(CareNews.HOUSEHOLD_CHANGED, divided)
        self._save(divided)
        if commitment.kind is Kind.VISIT and (homes := self._list_homes_in_need(changed, staying)):
            self._spread(commitment, homes, stays_too=True)

    def follow(self, commitment: Commitment, changes: Sequence[PersonChange]) -> None:
        """Apply the changes of everybody to whom a commitment is still owed."""
        homes = self._list_homes_in_need(changes, set())
        if not homes:
            if commitment.ended_at is None:
                has_died = any(each.change is Change.DEATH for each in changes)
                self._lapse_or_ask(
                    commitment, CommitmentChange.DIED if has_died else CommitmentChange.MOVED_AWAY
                )
            return
        if commitment.ended_at is not None:
            has_died = commitment.change is CommitmentChange.DIED
            if is_back(changes, has_died=has_died, away_for=self._uow.now - commitment.ended_at):
                self._resume(commitment, homes[0])
        elif relocation.get_home(commitment) in homes:
            self._save(replace(commitment, change=None))
        elif homes[0].household == commitment.came_from and any(each.is_undoing for each in changes):
            self._take_back(commitment, homes[0])
        else:
            self._spread(commitment, homes if commitment.kind is Kind.VISIT else homes[:1], stays_too=False)

    def hand_over(self, commitment: Commitment, home: Home, *, is_undoing: bool = False) -> None:
        """Move a commitment, and tell whoever has to act."""
        moved = relocation.relocate(commitment, home, today=self._today, is_undoing=is_undoing)
        self._save_or_merge(moved)
        self.news.tell_owner(CareNews.ARRIVED, moved)
        if home.grid != commitment.grid:
            if commitment.holds_originals:
                self.news.tell_owner(CareNews.PAPERS_TO_HAND_OVER, commitment)
            else:
                self.news.tell_former_owner(commitment)
        if not moved.helpers:
            self.news.tell_helpers(CareNews.TASK_OFF, commitment, commitment.helpers)
        elif home.household != commitment.household:
            self.news.tell_helpers(CareNews.TASK_CHANGED, moved, moved.helpers)

    def _take_back(self, commitment: Commitment, home: Home) -> None:
        """Move a commitment back after a mistaken move.

        If it was merged into the visits of its new household, those are flagged for review.
        """
        if commitment.ended_at is None:
            self.hand_over(commitment, home, is_undoing=True)
        elif commitment.change is None:
            for hosts in self._store.lock_visits(commitment.household or ""):
                self._save(replace(hosts, change=CommitmentChange.HOUSEHOLD_CHANGED))
                self.news.tell_owner(CareNews.HOUSEHOLD_CHANGED, hosts)
            self.hand_over(relocation.resume(commitment), home, is_undoing=True)

    def _spread(self, commitment: Commitment, homes: Sequence[Home], *, stays_too: bool) -> None:
        """Move a commitment to the first home, and copy it to the others. `stays_too` leaves a copy."""
        self.hand_over(commitment, homes[0])
        for home in homes[1:]:
            self.hand_over(replace(commitment, commitment_id=uuid4()), home)
        if stays_too:
            self._save(replace(commitment, commitment_id=uuid4(), change=CommitmentChange.HOUSEHOLD_CHANGED))

    def _lapse_or_ask(self, commitment: Commitment, cause: CommitmentChange) -> None:
        """End visits and requests for help; ask the owner to decide about a promise or an errand."""
        if commitment.kind in {Kind.VISIT, Kind.HELP}:
            self._save(relocation.lapse(commitment, cause, now=self._uow.now))
            self.news.tell_owner(CareNews.ENDED, commitment)
            self.news.tell_helpers(CareNews.TASK_OFF, commitment, commitment.helpers)
        else:
            self._save(replace(commitment, change=cause))
            self.news.tell_owner(CareNews.TO_DECIDE, commitment)

    def _resume(self, lapsed: Commitment, home: Home) -> None:
        resumed = relocation.resume(lapsed)
        if home != relocation.get_home(resumed):
            resumed = relocation.relocate(resumed, home, today=self._today)
        self._save_or_merge(resumed)
        self.news.tell_owner(CareNews.RESUMED, resumed)
        self.news.tell_helpers(CareNews.TASK_CHANGED, resumed, resumed.helpers)

    def _list_homes_in_need(self, changes: Sequence[PersonChange], staying: set[UUID]) -> list[Home]:
        """Return the present homes of the oldest member and of the old or frail ones, oldest first.

        A plan of visits does not say whom it is for, so it follows these people, and not a son who moves out.
        """
        homes = {each.person_id: home for each in changes if (home := find_present_home(each))}
        people = sorted(
            PersonStore.find(self._uow.connection, {*homes, *staying}).values(),
            key=lambda each: each.birthday,
        )
        in_need = (
            each
            for each in people
            if each is people[0]
            or self._today - each.birthday >= _OLD_AGE
            or any(getattr(each.facts, need) for need in CareNeed if need is not CareNeed.LIVES_ALONE)
        )
        return list(dict.fromkeys(homes[each.person_id] for each in in_need if each.person_id in homes))

    def _save_or_merge(self, arriving: Commitment) -> None:
        """Store a commitment. A household has one plan of visits, so two are merged."""
        plans = self._store.lock_visits(arriving.household or "") if arriving.kind is Kind.VISIT else []
        theirs = next((each for each in plans if each.commitment_id != arriving.commitment_id), None)
        if theirs is None:
            self._save(arriving)
            return
        state = relocation.take_step(arriving, Step.LAPSE)
        self._save(replace(arriving, state=state, ended_at=self._uow.now, change=None))
        merged = replace(
            amend_visits(theirs, arriving),
            every_days=min(theirs.every_days or 0, arriving.every_days or 0),
            due_on=min(theirs.due_on, arriving.due_on),
            moved_on=self._today,
            change=CommitmentChange.ARRIVED,
        )
        self._save(merged)

    def _save(self, commitment: Commitment) -> None:
        """Write a commitment at once, since the next step may look for the visits of its household."""
        self._store.put(commitment.commitment_id, commitment)
        self._store.keep()
        self._store.flush()


def _find_owed(stays: Sequence[Stay], changed: set[UUID], *, since: date) -> set[UUID]:
    """Return the persons to whom a household's commitment is owed.

    They are those who lived there when it began or, if nobody did, all who have since. The `changed` persons
    count even if their departure was dated back, or a corrected address has left no record of their stay.
    """
    recent = [
        each
        for each in stays
        if each.until is None or each.until >= since - (GRACE if each.person_id in changed else timedelta())
    ]
    early = [each for each in recent if each.valid_from <= since]
    return {each.person_id for each in early or recent} | (changed - {each.person_id for each in stays})
