"""Command handlers for a closed vote: counting, publishing, certifying and voiding."""

from collections.abc import Sequence
from uuid import UUID

from chassis.data.unit_of_work import UnitOfWork
from chassis.principal import Principal
from chassis.processing.commands import CommandRoute, command
from chassis.refusal import Conflict, Invalid
from contracts.governance.commands import votes as commands
from contracts.governance.commands.assemblies import Action
from contracts.governance.events import MemberRecalled
from contracts.governance.views.votes import About, BallotMode, CertifiedVote, VoteReceipt
from contracts.vocabulary import Role
from services.governance.authority import Actor, require_account
from services.governance.decided_work.handlers import commission_all
from services.governance.decided_work.work import Origin, Source
from services.governance.reference.repository import Categories, Grids
from services.governance.topic.errors import UnknownTopic
from services.governance.topic.handlers import save as save_topic
from services.governance.topic.lifecycle import Step
from services.governance.topic.news import notify_of_outcome
from services.governance.topic.repository import Topics
from services.governance.topic.topic import decide
from services.governance.vote import counting, paper, paper_repository, results
from services.governance.vote.ballot_box import open_box
from services.governance.vote.ballots import OpenBallots, PaperRecount, PaperRecounts, list_ballots
from services.governance.vote.box_repository import Pollings
from services.governance.vote.boxes import reopen
from services.governance.vote.bundle import repository
from services.governance.vote.errors import BoxesMissing
from services.governance.vote.lifecycle import FINAL, By, State
from services.governance.vote.persistence import find_roll, load, load_for_command, save
from services.governance.vote.repository import (
    Correction,
    Corrections,
    ObjectionStore,
    Votes,
    find_successor,
    snapshot_count,
)
from services.governance.vote.stepping import StepOutcome
from services.governance.vote.vote import Vote


def begin_count(command: commands.BeginCount, uow: UnitOfWork) -> VoteReceipt:
    """开始计票: begin the count."""
    return save(counting.begin_count(load_for_command(command, uow), uow.principal, now=uow.now), uow)


def finish_count(command: commands.FinishCount, uow: UnitOfWork) -> VoteReceipt:
    """完成计票: finish the count. Raises: SlipsMissing, BoxesMissing, VoteKeyMissing."""
    return save(count_stored_ballots(load_for_command(command, uow), uow.principal, uow), uow)


def count_stored_ballots(vote: Vote, principal: Principal, uow: UnitOfWork) -> StepOutcome:
    """Count the stored ballots of a vote; the caller saves the step. Raises: SlipsMissing, BoxesMissing."""
    polling = uow.store(Pollings).find_current(vote)
    step = counting.finish_count(
        vote,
        find_roll(vote, uow),
        principal,
        list_ballots(uow.connection, vote),
        quarantined=uow.store(OpenBallots).count_quarantined(vote.id),
        sheets=() if polling is None else polling.sheets,
        now=uow.now,
    )
    if polling is not None and len(polling.sheets) < len(polling.counted):
        raise BoxesMissing(boxes=len(polling.counted), settled=len(polling.sheets))
    paper.refuse_unfinished(**paper_repository.read_progress(uow.connection, vote.id)._asdict())
    if vote.mode is BallotMode.SECRET:
        open_box(vote.id, uow)
    _void_outdated_run_offs(step.vote, uow)
    return step


def _void_outdated_run_offs(vote: Vote, uow: UnitOfWork) -> None:
    """Void the later rounds of an election that are no longer required after a recount or a voiding."""
    later = None if vote.election_id is None else find_successor(uow.connection, vote.id)
    run_off = None if later is None else load(later, uow)
    if run_off is None or run_off.run_off_of != vote.id:
        return
    step = results.void_if_outdated(run_off, vote, now=uow.now)
    if step is not None:
        save(step, uow, by=By.SYSTEM)
        _void_outdated_run_offs(step.vote, uow)


def publish_result(command: commands.PublishResult, uow: UnitOfWork) -> VoteReceipt:
    """公示结果: publish the result."""
    return save(results.publish_result(load_for_command(command, uow), uow.principal, now=uow.now), uow)


def recount(command: commands.RecountVote, uow: UnitOfWork) -> VoteReceipt:
    """重新计票: recount a vote. Its slips, or all its boxes, have to be entered again."""
    vote = load_for_command(command, uow)
    receipt = withdraw_count(vote, command.reason, uow)
    polling = uow.store(Pollings).find_current(vote)
    if polling is not None:
        reason = (
            command.reason or uow.store(ObjectionStore).find_upheld(vote.id, since=vote.counted_at).reason
        )
        for box in polling.counted:
            polling = polling.replace_box(
                reopen(box, by=require_account(uow.principal), reason=reason or "", now=uow.now)
            )
        uow.store(Pollings).put(vote.id, polling)
    return receipt


def withdraw_count(vote: Vote, reason: str, uow: UnitOfWork) -> VoteReceipt:
    """Withdraw a vote's result for a recount. Paper ballots are removed until they are entered again."""
    papers = paper_repository.count_papers(uow.connection, vote)
    step = counting.recount(
        vote,
        find_roll(vote, uow),
        uow.principal,
        list_ballots(uow.connection, vote),
        papers=papers.papers + vote.has_boxes,
        marked=papers.marked,
        now=uow.now,
    )
    if step.vote.readings > vote.readings:
        uow.store(PaperRecounts).append(PaperRecount(vote.id, uow.now))
        uow.store(Corrections).append(_build_recount_correction(vote, reason, uow))
    return save(step, uow)


def _build_recount_correction(vote: Vote, reason: str, uow: UnitOfWork) -> Correction:
    """Return the correction that keeps the previous count on record."""
    upheld = uow.store(ObjectionStore).find_upheld(vote.id, since=vote.counted_at)
    signed = repository.find_latest_summary(uow.connection, vote.id)
    return Correction(
        vote_id=vote.id,
        count=snapshot_count(vote, digest=None if signed is None else signed.digest),
        decided_at=uow.now,
        decided_by=vote.led_by,
        objection_id=upheld.objection_id,
        reason=reason or upheld.reason,
    )


def certify_vote(command: commands.CertifyVote, uow: UnitOfWork) -> CertifiedVote:
    """确认结果: certify the result, and create a case for each work item.

    Raises: UnknownGrid, UnknownCategory, TextTooShort, TextTooLong.
    """
    vote = load_for_command(command, uow)
    objections = uow.store(ObjectionStore).read_status(vote.id, About.RESULT)
    to_roll = uow.store(ObjectionStore).read_status(vote.id, About.ROLL)
    complaints = uow.store(ObjectionStore).read_status(vote.id, About.CONDUCT)
    step = results.certify(
        vote,
        command,
        uow.principal,
        objections=objections,
        to_roll=to_roll,
        complaints=complaints,
        now=uow.now,
    )
    if vote.election_id is not None and command.items:
        raise Invalid("an election gives no work to departments", field="items")
    if vote.election_id is not None and vote.run_off_of and load(vote.run_off_of, uow).state not in FINAL:
        raise Conflict("certify the round before this run-off first")
    if vote.topic_id is not None:
        _decide_topic(vote.topic_id, vote.community, uow)
        notify_of_outcome(vote.topic_id, uow, adopted=step.vote.state is State.CERTIFIED)
    if vote.recalled is not None and step.vote.state is State.CERTIFIED:
        event = MemberRecalled(
            vote_id=vote.id, election_id=vote.recalled.election_id, person_id=vote.recalled.person_id
        )
        uow.outbox.event(event, subject=f"recall:{vote.id}", sequence=1, ordering_key=str(vote.id))
    return _save_and_create_cases(step, command.items, uow)


def add_work(command: commands.AddWork, uow: UnitOfWork) -> CertifiedVote:
    """增加交办事项: add work to a certified vote.

    Raises: the refusals of `results.add_work`, UnknownGrid, UnknownCategory, TextTooShort, TextTooLong.
    """
    step = results.add_work(load_for_command(command, uow), uow.principal, now=uow.now)
    return _save_and_create_cases(step, command.items, uow, added_by=command.command_id)


def _save_and_create_cases(
    step: StepOutcome, work: Sequence[commands.WorkItem], uow: UnitOfWork, *, added_by: UUID | None = None
) -> CertifiedVote:
    """Save a certified vote, and create a case for each work item."""
    vote = step.vote
    source = Source(Origin.VOTE, vote.id, vote.community, require_account(uow.principal), uow.now)
    actions = [Action(grid=each.grid, category=each.category, text=each.text) for each in work]
    items = commission_all(actions, source, uow, added_by=added_by)
    receipt = save(step, uow)
    return CertifiedVote(
        vote_id=vote.id,
        state=receipt.state,
        version=receipt.version,
        cases=tuple(item.case_id for item in items),
    )


def _decide_topic(topic_id: UUID, community: str, uow: UnitOfWork) -> None:
    """Mark a topic as decided, adopted or not, on behalf of the committee that holds the vote.

    If a reorganisation has moved the vote with its grid, the committee and the topic belong to different
    communities. Raises: UnknownTopic, IllegalTransition.
    """
    topic = uow.store(Topics).get(topic_id)
    if topic is None:
        raise UnknownTopic
    by = Actor(require_account(uow.principal), Role.COMMITTEE, community)
    save_topic(decide(topic, by=by.role), uow, step=Step.DECIDE, by=by)


def void_vote(command: commands.VoidVote, uow: UnitOfWork) -> VoteReceipt:
    """宣告无效: void a vote."""
    vote = load_for_command(command, uow)
    step = results.void(vote, command, uow.principal, now=uow.now)
    _void_outdated_run_offs(step.vote, uow)
    return save(step, uow)


_OF_VOTE = (Votes, lambda command: command.vote_id)
_OF_WORK = (
    _OF_VOTE,
    (Grids, lambda command: [each.grid for each in command.items]),
    (Categories, lambda command: [each.category for each in command.items]),
)

COMMANDS: tuple[CommandRoute, ...] = (
    command(commands.BeginCount, begin_count, loads=(_OF_VOTE,)),
    command(commands.FinishCount, finish_count, loads=(_OF_VOTE,)),
    command(commands.PublishResult, publish_result, loads=(_OF_VOTE,)),
    command(commands.RecountVote, recount, loads=(_OF_VOTE,)),
    command(commands.CertifyVote, certify_vote, loads=_OF_WORK),
    command(commands.AddWork, add_work, loads=_OF_WORK),
    command(commands.VoidVote, void_vote, loads=(_OF_VOTE,)),
)
