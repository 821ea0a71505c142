"""Query handlers for volunteer teams, tasks and certificates."""

from collections.abc import Collection, Iterable, Sequence
from datetime import timedelta
from hashlib import sha256
from uuid import UUID

import msgspec
import sqlalchemy as sa

from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.data.sql import (
    Query,
    equals_any,
    inline,
)
from chassis.local_time import to_local_day
from chassis.principal import Principal
from chassis.processing.queries import answer
from contracts.registry.queries.rounds import GetCertificate, GetVolunteering
from contracts.registry.views.rounds import Dweller
from contracts.registry.views.volunteers import Certificate, HelpView, MemberView, TeamView, Volunteering
from contracts.vocabulary import Name, Role
from services.registry.care.community.authority import require_own_community
from services.registry.care.rounds import residents
from services.registry.care.rounds.commitment import Commitment
from services.registry.care.rounds.lookups import load_addresses
from services.registry.care.rounds.models import commitments
from services.registry.care.rounds.queries import list_own_grids
from services.registry.care.rounds.repository import EVERYBODY_HAS_LEFT, Commitments
from services.registry.care.volunteers import repository
from services.registry.care.volunteers.repository import Member, Team
from services.registry.residents.people.errors import ProofNeeded, UnknownPerson
from services.registry.residents.people.repository import PersonStore, log_reveal

_ENDED_TASKS_SHOWN_FOR = timedelta(days=14)
_MAX_TASKS = 100


def get_volunteering(database: Database, principal: Principal, _query: GetVolunteering) -> Volunteering:
    """Return the volunteer teams of the caller's community, and the tasks that the caller may see."""
    with database.reading() as connection:
        home = residents.find_person_home(connection, principal.account)
        today = to_local_day(cell_now(connection))
        community = principal.scope.get("community") if home is None else home.community
        teams = repository.list_teams(connection, community)
        members = repository.list_members(connection, community)
        grids = list_own_grids(connection, principal)
        joined = [each.team_id for each in members if each.person_id == principal.account]
        found = Commitments.fetch(connection, _select_tasks(principal.account, grids, joined))
        addresses = load_addresses(connection, {each.household or each.grid for each in found})
        named = {one for each in found for one in each.helpers} | {each.person_id for each in members}
        people = residents.list_dwellers(connection, named, today=today)
    tasks = tuple(
        _build_task_view(
            each,
            principal,
            addresses[each.household or each.grid],
            people=people if each.grid in grids else None,
            accepted={one.person_id for one in members if one.team_id == each.team_id and one.accepted},
        )
        for each in found
    )
    residents.log_note_access(
        database, principal, (each for each, shown in zip(found, tasks, strict=True) if shown.address)
    )
    return Volunteering(
        teams=tuple(_build_team_view(each, principal, members, people) for each in teams), tasks=tasks
    )


def _select_tasks(account: UUID | None, grids: Collection[str], teams: Collection[UUID]) -> Query:
    """Build the query for the volunteer tasks that the caller may see.

    These are the tasks in the caller's grids, the tasks that help the caller, and the offered tasks that
    belong to one of the caller's teams or that the caller has signed up for.
    """
    task = commitments.c
    is_visible, can_help = equals_any(task.grid, grids), equals_any(task.team_id, teams)
    if account is not None:
        is_visible |= task.person_id == account
        can_help |= task.helpers.has_key(str(account))
    return (
        Commitments.select()
        .where(
            task.kind == inline("help"),
            task.ended_at.is_(None) | (task.ended_at > sa.func.cell_now() - _ENDED_TASKS_SHOWN_FOR),
            is_visible | ((task.state == inline("offered")) & can_help),
            ~EVERYBODY_HAS_LEFT,
        )
        .order_by(task.ended_at.desc().nulls_first(), task.due_on, task.commitment_id)
        .limit(_MAX_TASKS)
    )


def _build_team_view(
    team: Team, principal: Principal, members: Iterable[Member], people: Sequence[Dweller]
) -> TeamView:
    """Build a team's view; `members` and `people` may include other teams and are filtered here."""
    ours = {each.person_id: each for each in members if each.team_id == team.team_id}
    own = None if principal.account is None else ours.get(principal.account)
    leads = own is not None and own.leads
    is_clerk = principal.has(Role.CLERK) and principal.scope.get("community") == team.community
    roster = [
        MemberView(person=each, accepted=ours[each.person_id].accepted)
        for each in people
        if each.person_id in ours
    ]
    leader = next((each.person for each in roster if ours[each.person.person_id].leads), None)
    return TeamView(
        team_id=team.team_id,
        name=team.name,
        members=len(ours),
        joined=own is not None,
        accepted=own is not None and own.accepted,
        leads=leads,
        leader=leader if own or is_clerk else None,
        roster=tuple(sorted(roster, key=lambda each: each.accepted)) if leads or is_clerk else (),
    )


def _build_task_view(
    task: Commitment,
    principal: Principal,
    address: Name,
    *,
    people: Iterable[Dweller] | None,
    accepted: set[UUID],
) -> HelpView:
    """Build the view of a task.

    `people` is given only if the caller looks after the household. `accepted` holds the team's accepted
    members.
    """
    own = task.person_id == principal.account
    joined = principal.account in task.helpers
    reads_all = own or people is not None
    goes_there = joined and principal.account in accepted
    volunteers = tuple(each for each in people or () if each.person_id in task.helpers)
    return HelpView(
        commitment_id=task.commitment_id,
        state=task.state,
        about=task.about if reads_all else task.task or "",
        on=task.due_on,
        address=address if reads_all or goes_there or task.household is None else None,
        team_id=task.team_id,
        own=own,
        joined=joined,
        volunteers=volunteers,
        unaccepted=tuple(each.person_id for each in volunteers if each.person_id not in accepted),
    )


def get_certificate(database: Database, principal: Principal, query: GetCertificate) -> Certificate:
    """Return a volunteer's certificate. Raises: Forbidden, ProofNeeded, UnknownPerson."""
    person_id = query.person_id or principal.account
    if not principal.is_proven:
        raise ProofNeeded
    with database.engine.begin() as connection:
        person = None if person_id is None else PersonStore.find(connection, [person_id]).get(person_id)
        if person is None:
            raise UnknownPerson
        if person_id != principal.account:
            home = residents.find_person_home(connection, person_id)
            if require_own_community(principal) != (home and home.community):
                raise UnknownPerson
            log_reveal(
                connection,
                person_id=person.person_id,
                revealed_to=principal.subject,
                fields=["name"],
                reason="志愿服务记录证明 certificate",
            )
        lines = repository.list_services(connection, person.person_id)
        today = to_local_day(cell_now(connection))
    number = sha256(msgspec.json.encode((person_id, lines))).hexdigest()[:12].upper()
    return Certificate(number=number, name=person.name, issued_on=today, lines=lines)


QUERIES = (answer(GetVolunteering, get_volunteering), answer(GetCertificate, get_certificate))
