"""An incident's roll call: a canvass of the people with care needs, under the incident's id."""

from collections import Counter, defaultdict
from collections.abc import Collection
from uuid import UUID, uuid5

import sqlalchemy as sa
from msgspec import UNSET
from msgspec.structs import replace
from sqlalchemy import Connection

from chassis.context import Context
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from chassis.principal import Principal, require_account_id
from chassis.processing.commands import command
from chassis.processing.queries import answer, answer_in_context
from chassis.refusal import Forbidden, NotFound
from contracts.envelope import uuid7
from contracts.registry.events import RollCallStarted
from contracts.registry.roll_calls import (
    GetRollCall,
    ListUnfinishedRollCalls,
    RevealUnreached,
    RollCall,
    RollCallBuilding,
    StartRollCall,
    UnfinishedRollCalls,
    UnreachedCount,
    UnreachedPeople,
    UnreachedPerson,
)
from contracts.registry.views.canvasses import CanvassReceipt, CanvassTargetView
from contracts.registry.views.canvasses import CanvassResult as Result
from contracts.registry.views.people import Revealable
from contracts.vocabulary import Role
from services.registry import metrics
from services.registry.care.canvasses import closing, repository, unreached
from services.registry.care.canvasses.at_risk import find_people_at_risk, sort_by_risk
from services.registry.care.canvasses.canvass import Canvass, Target, build_roll_call
from services.registry.care.canvasses.queries import build_target_views
from services.registry.care.canvasses.repository import Canvasses, Part, Parts, Targets
from services.registry.care.rounds.lookups import list_grids
from services.registry.care.rounds.queries import list_own_grids
from services.registry.care.rounds.staffing import load_workers
from services.registry.residents.people import reads
from services.registry.residents.people.repository import log_reveal
from services.registry.residents.people.sealed import decrypt_person
from services.registry.residents.people.settings import get_person_settings

_REVEALED = (Revealable.ADDRESS, Revealable.NAME, Revealable.PHONE)
_GRIDS = sa.text("SELECT code FROM place WHERE tier = 'grid'")
_PARENTS = sa.text("SELECT code, parent FROM place WHERE code = ANY(:codes)")
_HOUSEHOLDS = sa.text("""
SELECT count(*) FROM place doorway JOIN place home ON home.parent = doorway.code
WHERE doorway.parent = ANY(:buildings) AND home.valid_to IS NULL
""")


def start_roll_call(message: StartRollCall, uow: UnitOfWork) -> CanvassReceipt:
    """Add everybody at risk to an incident's roll call, and notify their grid workers. Raises: Forbidden."""
    if not uow.principal.has(Role.DISPATCHER):
        raise Forbidden
    canvass_id = message.incident_id
    targets = uow.store(Targets)
    canvass = uow.store(Canvasses).get(canvass_id)
    if canvass is None or canvass.started_by is None:
        started = build_roll_call(
            canvass_id, now=uow.now, title=message.title, by=require_account_id(uow.principal)
        )
        uow.store(Canvasses).put(canvass_id, started)
    buildings = repository.list_buildings(uow.connection, message.places)
    doors = repository.list_doors(uow.connection, buildings)
    selected = [
        Target(
            target_id=uuid5(canvass_id, str(person_id)),
            canvass_id=canvass_id,
            building=doors[each.household],
            household=each.household,
            person_id=person_id,
            listed_at=uow.now,
        )
        for person_id, each in find_people_at_risk(
            uow.connection, buildings, today=to_local_day(uow.now)
        ).items()
        if each.household in doors
    ]
    targets.prefetch([each.target_id for each in selected])
    missing = [each for each in selected if targets.get(each.target_id) is None]
    for each in missing:
        uow.store(Parts).put((canvass_id, each.building), Part(canvass_id=canvass_id, building=each.building))
        targets.put(each.target_id, each)
    _notify_workers(canvass_id, {each.building for each in missing}, uow, covers_area=True)
    return CanvassReceipt(canvass_id=canvass_id)


def get_roll_call(database: Database, principal: Principal, query: GetRollCall) -> RollCall:
    """Return a roll call's counts for the buildings that the caller may see."""
    results: dict[str, Counter[Result | None]] = defaultdict(Counter)
    supplies: Counter[str] = Counter()
    with database.reading() as connection:
        canvass = _find_roll_call(connection, query.incident_id)
        area = list(repository.list_buildings(connection, query.places))
        households = connection.scalar(_HOUSEHOLDS, {"buildings": area})
        if canvass is None:
            return RollCall(started_at=None, households=households, buildings=())
        own = _list_visible_grids(connection, principal)
        unlisted = repository.list_buildings(connection, own).intersection(area)
        for found in repository.list_progress(connection, own, only=canvass.canvass_id):
            departed = repository.find_departed(connection, found)
            for each in repository.list_targets(connection, found):
                results[each.building][Result.GONE if each.target_id in departed else _get_result(each)] += 1
                supplies[each.building] += each.needs_supplies
        grids = _load_parents(connection, results)
        workers = load_workers(connection)
        ended = closing.list_buildings(connection, canvass, ended=True)
        closings = closing.list_closings(connection, canvass, results)
    buildings = tuple(
        RollCallBuilding(
            code=code,
            grid=grids[code],
            has_worker=bool(workers.get(grids[code])),
            reached=counts[Result.PASSED],
            needs_help=counts[Result.FAILED],
            not_reached=counts.total() - counts[Result.PASSED] - counts[Result.FAILED],
            not_home=counts[Result.NOT_HOME],
            refused=counts[Result.REFUSED],
            gone=counts[Result.GONE],
            needs_supplies=supplies[code],
            is_ended=code in ended,
        )
        for code, counts in results.items()
    )
    return RollCall(
        started_at=canvass.started_at if canvass.started_by else None,
        households=households,
        buildings=buildings,
        unlisted_buildings=tuple(sorted(unlisted.difference(results))) if canvass.started_by else (),
        closings=closings,
    )


def list_unfinished(
    database: Database, principal: Principal, _query: ListUnfinishedRollCalls
) -> UnfinishedRollCalls:
    """Return the incidents whose roll call has unvisited people in the caller's grids."""
    with database.reading() as connection:
        found = find_unreached(connection, principal)
        never_reached = closing.count_never_reached(connection, _list_visible_grids(connection, principal))
    groups = defaultdict(list)
    for each in found:
        groups[each.canvass_id, each.community].append(each)
    counts = tuple(
        UnreachedCount(
            incident_id=incident_id,
            community=community,
            people=sum(each.people for each in grids),
            due_at=min(each.due_at for each in grids),
        )
        for (incident_id, community), grids in sorted(groups.items())
    )
    return UnfinishedRollCalls(
        incident_ids=tuple(sorted({each.canvass_id for each in found})),
        unreached=counts,
        never_reached=never_reached,
    )


def find_unreached(connection: Connection, principal: Principal) -> list[unreached.Unreached]:
    """Return how many people the roll calls have yet to reach in each of the caller's grids."""
    found = unreached.list_by_grid(connection)
    grids = set(_list_visible_grids(connection, principal) if found else ())
    return [each for each in found if each.grid in grids]


def reveal_unreached(database: Database, context: Context, query: RevealUnreached) -> UnreachedPeople:
    """Return the people in a building who have not been reached or need supplies, and log each disclosure.

    Raises: Forbidden, NotFound.
    """
    principal = context.require_principal()
    if not principal.has(Role.DISPATCHER, Role.CLERK):
        raise Forbidden
    with database.writing(context) as uow:
        connection = uow.connection
        canvass = _find_roll_call(connection, query.incident_id)
        grids = _list_visible_grids(connection, principal)
        running = repository.list_progress(connection, grids, only=query.incident_id, running=True)
        if canvass is None or not running or query.building not in running[0].buildings:
            raise NotFound
        found = running[0]._replace(buildings=[query.building])
        departed = repository.find_departed(connection, found)
        today = to_local_day(uow.now)
        left = [
            each
            for each in repository.list_targets(connection, found)
            if each.needs_supplies
            or (_get_result(each) not in {Result.PASSED, Result.FAILED} and each.target_id not in departed)
        ]
        ranked = sort_by_risk(
            build_target_views(connection, found, targets=left, today=today),
            find_people_at_risk(connection, found.buildings, today=today),
        )
        in_need = {each.target_id for each in left if each.needs_supplies}
        people = tuple(
            _reveal_person(each, canvass, uow, needs_supplies=each.target_id in in_need) for each in ranked
        )
    metrics.REVEALS.inc(len(people))
    return UnreachedPeople(items=people)


def _reveal_person(
    target: CanvassTargetView, canvass: Canvass, uow: UnitOfWork, *, needs_supplies: bool
) -> UnreachedPerson:
    """Return a target's name, address and phone, and log the disclosure. Its care needs are not disclosed."""
    door = UnreachedPerson(
        name="",
        address=target.address.zh,
        phone=None,
        result=target.result,
        case_id=target.report.case_id if target.report else UNSET,
        is_high_risk=bool(target.is_high_risk),
        needs_supplies=needs_supplies or UNSET,
    )
    if target.person is None:
        return door
    person_id = target.person.person_id
    why = "缺物资" if needs_supplies else "未联系上"
    log_reveal(
        uow.connection,
        person_id=person_id,
        revealed_to=uow.principal.subject,
        fields=list(_REVEALED),
        reason=f"突发事件中{why}（{to_local_day(canvass.started_at)}）",
        confidential=False,
    )
    person = decrypt_person(reads.find_person(uow.connection, person_id), get_person_settings().vault)
    return replace(door, name=person.name, phone=person.phone, person_id=person_id, age=target.person.age)


def _notify_workers(
    canvass_id: UUID, buildings: Collection[str], uow: UnitOfWork, *, covers_area: bool = False
) -> None:
    """Publish the start of a roll call, to notify the grid workers of its buildings.

    Where a grid has no worker, its community is notified.
    """
    grids = set(_load_parents(uow.connection, buildings).values())
    workers = load_workers(uow.connection)
    unstaffed = _load_parents(uow.connection, [each for each in grids if not workers.get(each)])
    event = RollCallStarted(
        canvass_id=canvass_id,
        workers=tuple(sorted({each for grid in grids for each in workers.get(grid, ())})),
        communities=tuple(sorted(set(unstaffed.values()))),
        at=uow.now,
        covers_area=covers_area,
    )
    subject = f"news:{uuid7()}"
    uow.outbox.event(event, subject=subject, sequence=1, ordering_key=subject)


def _list_visible_grids(connection: Connection, principal: Principal) -> Collection[str]:
    if principal.has(Role.DISPATCHER, Role.INSPECTOR):
        return connection.scalars(_GRIDS).all()
    if principal.has(Role.COMMITTEE) and (community := principal.scope.get("community")):
        return list_grids(connection, community)
    return list_own_grids(connection, principal)


def _find_roll_call(connection: Connection, incident_id: UUID) -> Canvass | None:
    """Return an incident's roll call, or None.

    A community's own canvass is never returned, because the district centre may not read it.
    """
    canvass = Canvasses.find(connection, [incident_id]).get(incident_id)
    return canvass if canvass and canvass.incident_id else None


def _load_parents(connection: Connection, codes: Collection[str]) -> dict[str, str]:
    return {row[0]: row[1] for row in connection.execute(_PARENTS, {"codes": list(codes)})}


def _get_result(target: Target) -> Result | None:
    return target.current.result if target.current else None


COMMANDS = (command(StartRollCall, start_roll_call),)
QUERIES = (
    answer(GetRollCall, get_roll_call),
    answer(ListUnfinishedRollCalls, list_unfinished),
    answer_in_context(RevealUnreached, reveal_unreached),
)
