"""Command handlers for volunteer teams, requests for help and hours served."""

from uuid import UUID

from msgspec.structs import replace

from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from chassis.processing.commands import CommandRoute, command
from chassis.refusal import Forbidden, Invalid, NotFound
from contracts.registry.commands.volunteers import (
    AcceptMember,
    AskForHelp,
    FoundTeam,
    JoinTask,
    JoinTeam,
    NameLeader,
    OfferTask,
    RecordHours,
)
from contracts.registry.views.rounds import CommitmentKind as Kind
from contracts.registry.views.rounds import CommitmentReceipt
from contracts.registry.views.volunteers import TeamReceipt
from contracts.vocabulary import Role
from services.registry.accounts.staff_reads import list_open_accounts
from services.registry.care.community.authority import require_own_community
from services.registry.care.rounds import residents
from services.registry.care.rounds.authority import Carer
from services.registry.care.rounds.commitment import (
    MAX_ABOUT_LENGTH,
    MIN_ABOUT_LENGTH,
    Home,
    build_commitment,
    require_transition,
    validate_due_date,
)
from services.registry.care.rounds.errors import UnknownCommitment
from services.registry.care.rounds.handlers import (
    load_commitment_for_carer,
    load_home_for_carer,
    load_place_for_carer,
    save,
)
from services.registry.care.rounds.lifecycle import GuardInput, Step, transition
from services.registry.care.rounds.repository import Commitments
from services.registry.care.rounds.staffing import is_in_charge
from services.registry.care.volunteers.repository import (
    Acceptance,
    Acceptances,
    Member,
    Membership,
    Memberships,
    Service,
    Services,
    Team,
    Teams,
    list_members,
)
from services.registry.residents.people.errors import ProofNeeded, UnknownPerson
from services.wording import fit_text

_MAX_NAME_LENGTH, _MAX_TASK_LENGTH = 40, 100


def create_team(command: FoundTeam, uow: UnitOfWork) -> TeamReceipt:
    """成立服务队: create a team. Raises: Forbidden, TextTooShort, TextTooLong."""
    community = require_own_community(uow.principal)
    name = fit_text(command.name, "name", MIN_ABOUT_LENGTH, _MAX_NAME_LENGTH)
    uow.store(Teams).put(command.team_id, Team(team_id=command.team_id, community=community, name=name))
    return TeamReceipt(team_id=command.team_id)


def join_team(command: JoinTeam, uow: UnitOfWork) -> TeamReceipt:
    """加入, 退出: join or leave a team. Raises: Forbidden, UnknownPerson, NotFound."""
    home, by = (
        _require_own_home(uow) if command.person_id is None else load_home_for_carer(command.person_id, uow)
    )
    _check_team(command.team_id, home.community, uow)
    uow.store(Memberships).append(
        Membership(command.team_id, command.person_id or by.account_id, command.joins)
    )
    return TeamReceipt(team_id=command.team_id)


def accept_member(command: AcceptMember, uow: UnitOfWork) -> TeamReceipt:
    """接收队员: accept a member, or remove one from the team.

    Raises: Forbidden, ProofNeeded, NotFound, UnknownPerson.
    """
    principal = uow.principal
    team = uow.store(Teams).get(command.team_id)
    if team is None:
        raise NotFound
    members = _load_team_members(team.team_id, team.community, uow)
    if not (principal.has(Role.CLERK) and principal.scope.get("community") == team.community):
        if not any(each.leads and each.person_id == principal.account for each in members.values()):
            raise Forbidden
        if not principal.is_proven:
            raise ProofNeeded
    if command.person_id not in members:
        raise UnknownPerson
    if command.accepts:
        uow.store(Acceptances).append(Acceptance(team.team_id, command.person_id, principal.account, uow.now))
    else:
        uow.store(Memberships).append(Membership(team.team_id, command.person_id, joins=False))
    return TeamReceipt(team_id=team.team_id)


def appoint_leader(command: NameLeader, uow: UnitOfWork) -> TeamReceipt:
    """指定队长: appoint a team's leader, which also accepts them as a member.

    Raises: Forbidden, UnknownPerson.
    """
    if command.person_id not in _load_team_members(
        command.team_id, require_own_community(uow.principal), uow
    ):
        raise UnknownPerson
    uow.store(Acceptances).append(
        Acceptance(command.team_id, command.person_id, uow.principal.account, uow.now, as_leader=True)
    )
    return TeamReceipt(team_id=command.team_id)


def ask_for_help(command: AskForHelp, uow: UnitOfWork) -> CommitmentReceipt:
    """求助: create a request for volunteers.

    Raises: Forbidden, UnknownPerson, UnknownHousehold, Invalid, TextTooShort, TextTooLong.
    """
    home, by = _require_own_home(uow) if command.place is None else load_place_for_carer(command.place, uow)
    request = build_commitment(
        command.commitment_id,
        home,
        transition(None, Step.ASK, GuardInput(by=by.role, kind=Kind.HELP)),
        kind=Kind.HELP,
        about=fit_text(command.about, "about", MIN_ABOUT_LENGTH, MAX_ABOUT_LENGTH),
        due_on=validate_due_date(command.on, "on", now=uow.now),
        by=by,
        now=uow.now,
        person_id=by.account_id if command.place is None else None,
    )
    return save(request, uow)


def offer_task(command: OfferTask, uow: UnitOfWork) -> CommitmentReceipt:
    """招募: offer a request to a team as a task.

    Raises: Forbidden, UnknownCommitment, NotFound, IllegalTransition, TextTooShort, TextTooLong.
    """
    request, by = load_commitment_for_carer(command.commitment_id, uow)
    row = require_transition(request, Step.OFFER, by.role)
    _check_team(command.team_id, request.community, uow)
    task = fit_text(command.task, "task", MIN_ABOUT_LENGTH, _MAX_TASK_LENGTH)
    return save(
        replace(request, state=row.target, team_id=command.team_id, task=task, organiser=by.account_id), uow
    )


def join_task(command: JoinTask, uow: UnitOfWork) -> CommitmentReceipt:
    """报名: sign a team member up for a task, or withdraw them.

    Raises: Forbidden, UnknownPerson, UnknownCommitment, IllegalTransition.
    """
    home, by = (
        _require_own_home(uow) if command.person_id is None else load_home_for_carer(command.person_id, uow)
    )
    volunteer = command.person_id or by.account_id
    task = uow.store(Commitments).get(command.commitment_id)
    joined = {
        each.team_id for each in list_members(uow.connection, home.community) if each.person_id == volunteer
    }
    if task is None or (task.team_id not in joined and volunteer not in task.helpers):
        raise UnknownCommitment
    require_transition(task, Step.JOIN, by.role)
    others = tuple(each for each in task.helpers if each != volunteer)
    return save(replace(task, helpers=(*others, volunteer) if command.joins else others), uow)


def record_hours(command: RecordHours, uow: UnitOfWork) -> CommitmentReceipt:
    """记录时长: record the time that volunteers spent on a task.

    Raises: Forbidden, UnknownCommitment, IllegalTransition, Invalid.
    """
    task, by = load_commitment_for_carer(command.commitment_id, uow)
    row = require_transition(task, Step.RECORD, by.role)
    done_at = task.ended_at or uow.now
    is_other_worker = by.role is not Role.CLERK and by.account_id != task.organiser
    # The grid's workers take over from an organiser who has left, or whose grid the task has left.
    if is_other_worker and is_in_charge(
        task.organiser, task, list_open_accounts(uow.connection), to_local_day(uow.now)
    ):
        raise Forbidden
    if any(each.person_id not in task.helpers for each in command.given):
        raise Invalid("record time only for those who took the task", field="given")
    day = min(task.due_on, to_local_day(done_at))
    for each in command.given:
        uow.store(Services).append(
            Service(
                each.person_id,
                task.commitment_id,
                task.community,
                day,
                task.task or "",
                each.minutes,
                by.account_id,
            )
        )
    return save(replace(task, state=row.target, ended_at=done_at), uow)


def _require_own_home(uow: UnitOfWork) -> tuple[Home, Carer]:
    """Return the caller's own home. Raises: UnknownPerson."""
    account = uow.principal.account
    home = residents.find_person_home(uow.connection, account)
    if account is None or home is None:
        raise UnknownPerson
    return home, Carer(account, Role.RESIDENT)


def _load_team_members(team_id: UUID, community: str, uow: UnitOfWork) -> dict[UUID, Member]:
    return {
        each.person_id: each for each in list_members(uow.connection, community) if each.team_id == team_id
    }


def _check_team(team_id: UUID, community: str, uow: UnitOfWork) -> None:
    team = uow.store(Teams).get(team_id)
    if team is None or team.community != community:
        raise NotFound


COMMANDS: tuple[CommandRoute, ...] = (
    command(FoundTeam, create_team),
    command(JoinTeam, join_team),
    command(AcceptMember, accept_member),
    command(NameLeader, appoint_leader),
    command(AskForHelp, ask_for_help),
    command(OfferTask, offer_task),
    command(JoinTask, join_task),
    command(RecordHours, record_hours),
)
