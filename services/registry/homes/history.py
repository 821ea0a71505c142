"""The query handler that collects the features' parts of a history."""

from collections import defaultdict
from uuid import UUID

import sqlalchemy as sa
from msgspec.structs import replace
from sqlalchemy import Connection

from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.local_time import to_local_day
from chassis.principal import Principal
from chassis.processing.queries import answer
from chassis.refusal import NotFound
from contracts.history import HistoryEntry, HistoryPart, HistoryRange, HistoryResident, HistorySubject
from contracts.registry.events import Tier
from contracts.registry.queries.homes import ListHomeHistory
from contracts.registry.views.homes import HomeHistory
from contracts.vocabulary import Name
from services.registry.care.rounds.authority import require_carer
from services.registry.history_scope import HistoryScope
from services.registry.homes.looks import log_look
from services.registry.homes.subject import (
    Subject,
    find_arrivals,
    find_dead_members,
    find_household_starts,
    load_subject,
)
from services.registry.hooks import LIST_HISTORY
from services.registry.residents.people.repository import PersonStore

_FORMER_HOMES = sa.text(
    "SELECT DISTINCT person_id, household FROM residence WHERE person_id = ANY(:persons) ORDER BY household"
)


def list_history(database: Database, principal: Principal, query: ListHomeHistory) -> HomeHistory:
    """Return registry's part of a history, and log the access. Raises: Forbidden, Invalid, NotFound."""
    require_carer(principal)
    with database.reading() as connection:
        subject = load_subject(connection, principal, place=query.place, person_id=query.person_id)
        if not subject.is_carer:
            raise NotFound
        scope = build_scope(connection, principal, subject, person_id=query.person_id, wanted=query.range)
        entries = _list_entries(connection, scope)
        residents = _list_residents(connection, scope)
        names = {each.code: Name(zh=each.name_zh, en=each.name_en) for each in subject.households}
        is_household = query.person_id is None and subject.building is None
        dead = find_dead_members(subject.stays) if is_household else set()
        if dead:
            of_dead = replace(scope, persons=dict.fromkeys(dead), arrivals={}, households={})
            entries += [each for each in _list_entries(connection, of_dead) if each.is_open]
            residents += tuple(replace(each, open_only=True) for each in _list_residents(connection, of_dead))
            for key, each in PersonStore.find(connection, dead).items():
                names[str(key)] = Name(zh=f"{each.name}（已故）", en=f"{each.name} (deceased)")
    log_look(database, principal, [*scope.persons, *dead], is_building=subject.building is not None)
    doorways = (each for each in subject.parts if each.tier == Tier.DOORWAY)
    places = (*(each.code for each in subject.path), *(each.code for each in doorways))
    return HomeHistory(
        subject=HistorySubject(
            community=subject.community,
            residents=residents,
            building=subject.building,
            places=places if subject.building else (),
        ),
        part=HistoryPart.of(entries, query.range),
        names=names,
    )


def build_scope(
    connection: Connection,
    principal: Principal,
    subject: Subject,
    *,
    person_id: UUID | None = None,
    wanted: HistoryRange = HistoryRange(),  # noqa: B008
) -> HistoryScope:
    """Return what belongs to the history of a subject, or of one of its persons."""
    persons = subject.persons
    arrivals = find_arrivals(subject.stays)
    starts = find_household_starts(subject.stays)
    if person_id is not None:
        persons = {person_id: persons[person_id]}
        starts = {flat: max(day, arrivals[person_id]) for flat, day in starts.items()}
    return HistoryScope(
        principal=principal,
        persons=persons,
        arrivals=arrivals if person_id is None else {},
        households=starts,
        building=subject.building,
        range=wanted,
        today=to_local_day(cell_now(connection)),
    )


def _list_entries(connection: Connection, scope: HistoryScope) -> list[HistoryEntry]:
    return [entry for each in LIST_HISTORY.collect() for entry in each(connection, scope)]


def _list_residents(connection: Connection, scope: HistoryScope) -> tuple[HistoryResident, ...]:
    former = defaultdict(list)
    for person_id, household in connection.execute(_FORMER_HOMES, {"persons": list(scope.persons)}):
        if household != scope.persons[person_id]:
            former[person_id].append(household)
    return tuple(
        HistoryResident(person_id=person_id, household=household, former_households=tuple(former[person_id]))
        for person_id, household in scope.persons.items()
    )


QUERIES = (answer(ListHomeHistory, list_history),)
