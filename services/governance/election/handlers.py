"""Command handlers for an election: its committee, its rounds, and the winners' taking office."""

from collections.abc import Sequence
from datetime import datetime, timedelta
from uuid import UUID

from msgspec import UNSET, UnsetType
from msgspec.structs import replace

from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from chassis.processing.commands import CommandRoute, command
from chassis.refusal import Conflict, Forbidden, Invalid
from contracts.governance.commands import committee_elections as commands
from contracts.governance.commands.votes import RequestRoll
from contracts.governance.events import CommitteeElected, ElectedMember
from contracts.governance.views.assemblies import Seat
from contracts.governance.views.committee_elections import ElectionReceipt
from contracts.registry.views.electors import Housemates
from contracts.vocabulary import Role, RollKind
from services.governance.assembly import register as registers
from services.governance.assembly.errors import NoRepresentatives
from services.governance.assembly.register_handlers import load_register, save_register
from services.governance.assembly.repository import Assemblies
from services.governance.authority import authorize
from services.governance.election import election as elections
from services.governance.election import rounds, vacancies
from services.governance.election.candidate_handlers import list_accounts_on_roll, refuse_dead_candidates
from services.governance.election.election import MAX_REASON_LENGTH, Election
from services.governance.election.persistence import identify_actor, load, save
from services.governance.election.repository import Elections
from services.governance.election.result_day import find_result_day
from services.governance.reference.reorganisations import has_representatives, is_active, refuse_if_ended
from services.governance.vote import handlers as vote_handlers
from services.governance.vote import persistence as votes
from services.governance.vote.box_repository import Pollings
from services.governance.vote.boxes import copy_unopened
from services.governance.vote.departed import find_gone
from services.governance.vote.errors import PleaseConfirm
from services.governance.vote.mandate_repository import MandateStore
from services.governance.vote.roll_guards import MIN_ELECTORS
from services.governance.vote.vote import MIN_TEXT_LENGTH, Nominee, Vote
from services.refusals import UnknownPlace
from services.wording import fit_text


def form_election_committee(message: commands.FormElectionCommittee, uow: UnitOfWork) -> ElectionReceipt:
    """推选居民选举委员会: begin an election. Raises: Forbidden, UnknownPlace, Conflict, Invalid."""
    authorize(uow.principal, message.community, Role.COMMITTEE, Role.DISPATCHER)
    is_own = message.community == uow.principal.scope.get("community")
    if not is_own and not is_active(uow.connection, message.community):
        raise UnknownPlace(place=message.community)
    refuse_if_ended(message.community, uow)
    last = uow.store(Elections).find_latest(message.community)
    if last is not None and not last.is_over:
        raise Conflict("this community has an election already; open that one", election_id=str(last.id))
    new = Election(id=message.election_id, community=message.community, formed_at=uow.now, chosen_at=uow.now)
    _check_choice(new, message, uow, after=None if last is None else last.chosen_at)
    return save(elections.seat_committee(new, message, candidates=(), now=uow.now), message, uow)


def replace_election_committee(
    message: commands.ReplaceElectionCommittee, uow: UnitOfWork
) -> ElectionReceipt:
    """改选: replace the election committee. Raises: NotFound, Conflict, Forbidden, Invalid."""
    election, held = load(message, uow)
    authorize(uow.principal, election.community, Role.COMMITTEE, Role.DISPATCHER)
    if held and not uow.principal.has(Role.DISPATCHER):
        raise Forbidden("the election has been called; ask the district to record the new members")
    _check_choice(election, message, uow, after=election.chosen_at)
    candidates = rounds.list_candidates(held)
    housemates = _keep_if_binding(message.found_housemates, held)
    chosen = elections.seat_committee(
        election, message, candidates=candidates, housemates=housemates, now=uow.now
    )
    return save(chosen, message, uow)


def _check_choice(
    election: Election, message: commands.ChooseCommittee, uow: UnitOfWork, *, after: datetime | None
) -> None:
    """Check that an assembly chose the election committee. Only the district may appoint it without one."""
    is_district = uow.principal.has(Role.DISPATCHER)
    assembly_id = message.assembly_id
    if assembly_id is not None or not is_district:
        assembly = None if assembly_id is None else uow.store(Assemblies).get(assembly_id)
        elections.check_assembly(assembly, election.community, after=None if is_district else after)


def leave_election_committee(message: commands.LeaveElectionCommittee, uow: UnitOfWork) -> ElectionReceipt:
    """退出居民选举委员会: remove a member from the election committee.

    Raises: NotFound, Conflict, Forbidden.
    """
    election, _ = load(message, uow)
    return save(elections.leave_committee(election, message, uow.principal, now=uow.now), message, uow)


def declare_relatives(message: commands.DeclareRelatives, uow: UnitOfWork) -> ElectionReceipt:
    """申报近亲属: set a member's relatives. Raises: NotFound, Conflict, Forbidden, Invalid."""
    election, held = load(message, uow)
    declared = elections.declare_relatives(
        election, message, uow.principal, candidates=rounds.list_candidates(held), now=uow.now
    )
    return save(declared, message, uow)


def call_election(message: commands.CallElection, uow: UnitOfWork) -> ElectionReceipt:
    """确定选举办法: begin the first round and request its roll.

    Raises: NotFound, Conflict, Forbidden, Invalid, NoRepresentatives.
    """
    election, held = _load_as_member(message, uow)
    if rounds.is_running(held) or rounds.list_winners(held):
        raise Conflict("the election is called already; correct its round, or void it first")
    step = rounds.begin_first_round(election, message, uow.principal, now=uow.now)
    vote = step.vote
    assert vote.rule is not None, "a round has its rule"
    if message.day <= to_local_day(uow.now + timedelta(days=vote.rule.roll_days)):
        raise Invalid(
            "the roll is published twenty days before the election; choose a later day", field="day"
        )
    if vote.roll_kind is RollKind.REPRESENTATIVES:
        vote = replace(vote, representatives=_list_representatives(election.community, uow))
    votes.save(step._replace(vote=vote), uow)
    vote_handlers.request_roll(
        RequestRoll(command_id=message.command_id, vote_id=vote.id, as_of=message.day), uow
    )
    called = replace(election, rounds=(*election.rounds, vote.id), is_by_election=message.is_by_election)
    return save(called, message, uow)


def _list_representatives(community: str, uow: UnitOfWork) -> tuple[UUID, ...]:
    """Return the electors of an election by representatives. Raises: NoRepresentatives, Invalid."""
    if not has_representatives(uow.connection, community):
        raise NoRepresentatives
    found = tuple(
        each.person_id for each in load_register(community, uow).members if each.seat is Seat.REPRESENTATIVE
    )
    if len(found) < MIN_ELECTORS:
        raise Invalid("fewer than ten representatives are registered; complete their register", field="form")
    return found


def change_posts(message: commands.ChangePosts, uow: UnitOfWork) -> ElectionReceipt:
    """更正职数: correct the title and the seats. Raises: NotFound, Conflict, Forbidden, Invalid."""
    election, held = _load_as_member(message, uow)
    votes.save_without_step(
        rounds.change_posts(_require_last_round(held), message), uow, action=message.method
    )
    return save(replace(election, is_by_election=message.is_by_election), message, uow)


def nominate_candidates(message: commands.NominateCandidates, uow: UnitOfWork) -> ElectionReceipt:
    """公布候选人: name the candidates. Raises: NotFound, and the refusals of `rounds.nominate`."""
    election, held = _load_as_member(message, uow)
    vote = _require_last_round(held)
    step = rounds.nominate(
        vote,
        message,
        uow.principal,
        electors=list_accounts_on_roll(vote, uow),
        holders={each.holder for each in uow.store(MandateStore).get(vote.id) or ()},
        now=uow.now,
    )
    refuse_dead_candidates(vote, step.vote, uow)
    housemates = _keep_if_binding(message.found_housemates, held)
    elections.refuse_conflict_of_interest(election, rounds.list_candidates([step.vote]), housemates)
    votes.save(step, uow)
    return save(election, message, uow)


def begin_next_round(message: commands.BeginNextRound, uow: UnitOfWork) -> ElectionReceipt:
    """另行选举: begin the round that is due. Raises: NotFound, Conflict, Forbidden, NoRunOff."""
    election, held = _load_as_member(message, uow)
    step = rounds.begin_next_round(election, held, uow.principal, now=uow.now)
    housemates = _keep_if_binding(message.found_housemates, held)
    elections.refuse_conflict_of_interest(election, rounds.list_candidates([step.vote]), housemates)
    votes.save(step, uow)
    earlier = next(each for each in held if each.id in (step.vote.run_off_of, step.vote.repeats))
    boxes = uow.store(Pollings).find_current(earlier)
    if boxes is not None:
        uow.store(Pollings).put(step.vote.id, copy_unopened(boxes, step.vote.id))
    return save(replace(election, rounds=(*election.rounds, step.vote.id)), message, uow)


def take_office(message: commands.TakeOffice, uow: UnitOfWork) -> ElectionReceipt:
    """就职: put the winners in office. Raises: NotFound, Conflict, Forbidden, PleaseConfirm, Invalid."""
    election, held = load(message, uow)
    elections.require_member_or_district(election, uow.principal)
    won = rounds.list_winners(held)
    if rounds.is_running(held) or not won:
        raise Conflict("the winners take office when every round is certified")
    if rounds.find_due_round(held) is not None and not message.confirmed:
        raise PleaseConfirm(
            "seats are still empty; hold the run-off, or confirm that they stay so", field="confirmed"
        )
    gone = find_gone(uow.connection, held[-1], [each.account for each in won])
    election = replace(election, left_out=vacancies.decide_left_out(held, message, uow.principal, gone=gone))
    won = rounds.drop_left_out(election, won)
    _seat_in_assembly(election, won, uow)
    event = CommitteeElected(
        election_id=election.id,
        community=election.community,
        members=tuple(ElectedMember(person_id=each.account, post=each.post) for each in won),
        presiding=tuple(each.person_id for each in election.sitting),
        is_by_election=election.is_by_election,
        first_day=to_local_day(uow.now),
        result_on=find_result_day(election, held) or UNSET,
        at=uow.now,
    )
    uow.outbox.event(event, subject=f"elected:{election.id}", sequence=1, ordering_key=str(election.id))
    return save(elections.end_election(election, took_office_on=event.first_day), message, uow)


def _seat_in_assembly(election: Election, won: Sequence[Nominee], uow: UnitOfWork) -> None:
    """Add the winners to the register of the representative assembly (article 28).

    Except after a by-election, the outgoing committee loses its seats.

    Raises: Forbidden.
    """
    register = load_register(election.community, uow)
    if not election.is_by_election:
        register = registers.remove_committee_seats(register, now=uow.now)
    seated = registers.add_members(
        register, (each.account for each in won), Seat.COMMITTEE, now=uow.now, vote_id=election.rounds[-1]
    )
    save_register(seated, uow, step="add_elected", by=identify_actor(election, uow))


def call_off_election(message: commands.CallOffElection, uow: UnitOfWork) -> ElectionReceipt:
    """终止选举: end an election without a new committee. Raises: NotFound, Conflict, Forbidden."""
    election, held = load(message, uow)
    authorize(uow.principal, election.community, Role.DISPATCHER)
    if rounds.is_running(held):
        raise Conflict("a round is running; void it first")
    reason = fit_text(message.reason, "reason", MIN_TEXT_LENGTH, MAX_REASON_LENGTH)
    return save(elections.end_election(election, called_off_for=reason), message, uow)


def _load_as_member(message: commands.ElectionCommand, uow: UnitOfWork) -> tuple[Election, list[Vote]]:
    election, held = load(message, uow)
    elections.require_member(election, uow.principal)
    refuse_if_ended(election.community, uow)
    return election, held


def _keep_if_binding(found: Sequence[Housemates] | UnsetType, held: Sequence[Vote]) -> Sequence[Housemates]:
    """Return the housemates that were found, or none if the election does not follow the register."""
    return (found or ()) if rounds.follows_register(held) else ()


def _require_last_round(held: Sequence[Vote]) -> Vote:
    if not held:
        raise Conflict("call the election first")
    return held[-1]


COMMANDS: tuple[CommandRoute, ...] = (
    command(commands.FormElectionCommittee, form_election_committee),
    command(commands.ReplaceElectionCommittee, replace_election_committee),
    command(commands.LeaveElectionCommittee, leave_election_committee),
    command(commands.DeclareRelatives, declare_relatives),
    command(commands.CallElection, call_election),
    command(commands.ChangePosts, change_posts),
    command(commands.NominateCandidates, nominate_candidates),
    command(commands.BeginNextRound, begin_next_round),
    command(commands.TakeOffice, take_office),
    command(commands.CallOffElection, call_off_election),
)
