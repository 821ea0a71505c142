"""The query handler for a household's members and a building's doors."""

from collections import defaultdict
from collections.abc import Sequence
from datetime import date
from uuid import UUID

from msgspec.structs import asdict, replace
from sqlalchemy import Connection

from chassis.data.engine import Database
from chassis.data.sql import equals_any, inline
from chassis.principal import Principal
from chassis.processing.queries import answer
from contracts.registry.events import Tier
from contracts.registry.queries.homes import GetHomeDetails
from contracts.registry.views.homes import (
    Door,
    HomeDetails,
    HomeWatch,
    HouseholdMember,
    PlaceAbove,
    RegularVisits,
)
from contracts.registry.views.lists import CareNeed
from contracts.registry.views.people import UNKNOWN_BIRTHDAY, Relation
from contracts.registry.views.rounds import CommitmentKind
from contracts.vocabulary import Name, Role
from services.registry.accounts.grids import group_workers_by_grid
from services.registry.accounts.staff_reads import list_open_accounts
from services.registry.care.rounds.cards import list_worker_names
from services.registry.care.rounds.history import find_last_visits
from services.registry.care.rounds.models import commitments
from services.registry.care.rounds.repository import EVERYBODY_HAS_LEFT, Commitments
from services.registry.care.rounds.watch_participants import list_neighbours
from services.registry.history_scope import HistoryScope
from services.registry.homes.history import build_scope
from services.registry.homes.looks import list_looks, log_look
from services.registry.homes.subject import Part, Subject, load_subject
from services.registry.places.organisation.place import Place
from services.registry.residents.people import reads
from services.registry.residents.people.left_alone import find_left_alone
from services.registry.residents.people.person import Person
from services.registry.residents.people.queries import build_person_view
from services.registry.residents.people.repository import PersonStore
from services.registry.residents.people.selection import compute_age
from services.registry.residents.property.buildings import load_building_facts

_row = commitments.c
_RUNNING = Commitments.select().where(_row.ended_at.is_(None), ~_row.confidential, ~EVERYBODY_HAS_LEFT)


def get_details(database: Database, principal: Principal, query: GetHomeDetails) -> HomeDetails:
    """Return a household or a building, and log the access if the caller is a carer.

    Raises: Forbidden, Invalid, NotFound.
    """
    with database.reading() as connection:
        subject = load_subject(connection, principal, place=query.place, person_id=query.person_id)
        scope = build_scope(connection, principal, subject)
        is_building = subject.building is not None
        people = _load_people(connection, subject) if subject.is_carer or not is_building else []
        homes = list(subject.persons.values())
        details = HomeDetails(
            path=tuple(map(_name_place, subject.path)),
            is_carer=subject.is_carer,
            workers=_list_workers(connection, subject, scope.today),
            doorways=tuple(_name_place(each) for each in subject.parts if each.tier == Tier.DOORWAY),
            doors=tuple(
                Door(
                    code=each.code,
                    name=_name_place(each).name,
                    doorway=each.parent,
                    residents=homes.count(each.code),
                )
                for each in subject.households
            ),
            members=() if is_building else _list_members(connection, subject, people, scope.today),
            looks=list_looks(connection, subject.persons)
            if subject.reads_register and not is_building
            else (),
        )
        if subject.is_carer:
            details = _add_care(connection, details, scope, people)
        if subject.is_carer and subject.reads_register and principal.has(Role.CLERK) and subject.path:
            details = _add_building_facts(connection, details, subject, people)
    if subject.is_carer:
        log_look(database, principal, subject.persons, is_building=is_building)
    return details


def _name_place(place: Place | Part) -> PlaceAbove:
    return PlaceAbove(code=place.code, tier=Tier(place.tier), name=Name(zh=place.name_zh, en=place.name_en))


def _list_workers(connection: Connection, subject: Subject, today: date) -> tuple[str, ...]:
    grid = next((each.code for each in subject.path if each.tier is Tier.GRID), "")
    return list_worker_names(
        today, group_workers_by_grid(list_open_accounts(connection), today).get(grid, ())
    )


def _load_people(connection: Connection, subject: Subject) -> list[Person]:
    """Return the subject's persons, oldest first, with `lives_alone` as it counts today."""
    alone = find_left_alone(connection, [key for key, household in subject.persons.items() if household])
    found = sorted(PersonStore.find(connection, subject.persons).values(), key=lambda each: each.birthday)
    return [
        replace(each, facts=replace(each.facts, lives_alone=True)) if each.person_id in alone else each
        for each in found
    ]


def _list_needs(people: Sequence[Person]) -> tuple[CareNeed, ...]:
    living = [each for each in people if each.died_on is None]
    return tuple(need for need in CareNeed if any(getattr(each.facts, need) for each in living))


def _list_members(
    connection: Connection, subject: Subject, people: Sequence[Person], today: date
) -> tuple[HouseholdMember, ...]:
    """Return the members, the head first. Whoever does not read the register gets no identity number."""
    members = []
    for person in people:
        member = HouseholdMember(**asdict(build_person_view(reads.find_person(connection, person.person_id))))
        if subject.is_carer:
            is_known = person.birthday != UNKNOWN_BIRTHDAY
            age = compute_age(person.birthday, person.died_on or today) if is_known else None
            member = replace(member, name=person.name, age=age, needs=_list_needs([person]))
        members.append(member if subject.reads_register else replace(member, id_number=None, address=None))
    return tuple(sorted(members, key=lambda each: each.relation != Relation.HEAD))


def _group_by_household(
    people: Sequence[Person], homes: dict[UUID, str | None]
) -> dict[str | None, list[Person]]:
    found = defaultdict(list)
    for each in people:
        found[homes[each.person_id]].append(each)
    return found


def _add_care(
    connection: Connection, details: HomeDetails, scope: HistoryScope, people: Sequence[Person]
) -> HomeDetails:
    """Add the doors' care needs and visits, and a household's watches."""
    running = _RUNNING.where(equals_any(_row.household, scope.households))
    plans = {
        each.household: RegularVisits(
            commitment_id=each.commitment_id, every_days=each.every_days, due_on=each.due_on
        )
        for each in Commitments.fetch(connection, running.where(_row.kind == inline(CommitmentKind.VISIT)))
    }
    visited = find_last_visits(connection, scope)
    members = _group_by_household(people, dict(scope.persons))
    doors = tuple(
        replace(
            each,
            needs=_list_needs(members[each.code]),
            visited_at=visited.get(each.code),
            visits=plans.get(each.code),
        )
        for each in details.doors
    )
    watched = running.where(
        _row.kind == inline(CommitmentKind.WATCH), equals_any(_row.person_id, scope.persons)
    )
    watches = tuple(
        HomeWatch(
            commitment_id=each.commitment_id,
            person_id=each.person_id,
            state=each.state,
            neighbours=len(list_neighbours(connection, each)),
            seen_on=each.seen_on,
        )
        for each in ([] if scope.building else Commitments.fetch(connection, watched))
    )
    return replace(details, doors=doors, watches=watches)


def _add_building_facts(
    connection: Connection, details: HomeDetails, subject: Subject, people: Sequence[Person]
) -> HomeDetails:
    """Add what only the service centre keeps: empty flats, tenure and premises."""
    facts = load_building_facts(
        connection, next(each.code for each in subject.path if each.tier is Tier.BUILDING)
    )
    members = _group_by_household(people, subject.persons)
    doors = tuple(
        replace(
            door,
            is_vacant=door.code in facts.vacant,
            tenure=next((each.facts.tenure for each in members[door.code] if each.facts.tenure), None),
        )
        for door in details.doors
    )
    return replace(details, doors=doors, premises=facts.premises if subject.building else ())


QUERIES = (answer(GetHomeDetails, get_details),)
