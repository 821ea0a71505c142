"""One function a message, from the end of a vote on: load, decide, save. No SQL, no broker call."""

from collections.abc import Sequence
from uuid import UUID

from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.commands import CommandRoute, command
from contracts.governance.commands import votes as asks
from contracts.governance.commands.assemblies import Action
from contracts.governance.views.votes import About, BallotMode, CertifiedVote, VoteReceipt
from services.governance.authority import account_of, actor
from services.governance.decided_work.handlers import commission_all
from services.governance.decided_work.work import Origin, Source
from services.governance.reference.repository import Categories, Grids
from services.governance.topic.errors import UnknownTopic
from services.governance.topic.handlers import save
from services.governance.topic.lifecycle import Step, roles_of
from services.governance.topic.repository import Topics
from services.governance.topic.topic import decide
from services.governance.vote import counting, paper, paper_repository, results
from services.governance.vote.ballots import OpenBallots, Reopened, Shuffled, TakenOut, ballots_of
from services.governance.vote.bundle import repository
from services.governance.vote.lifecycle import By
from services.governance.vote.persistence import keep, roll_if_any, wanted
from services.governance.vote.repository import Correction, Corrections, ObjectionStore, Votes, count_of
from services.governance.vote.vote import Moved, Vote


def begin_count(command: asks.BeginCount, uow: UnitOfWork) -> VoteReceipt:
    """开始计票."""
    return keep(counting.begin_count(wanted(command, uow), uow.principal, now=uow.now), uow)


def finish_count(command: asks.FinishCount, uow: UnitOfWork) -> VoteReceipt:
    """完成计票. Paper ballots entered since the end are shuffled among the others. Raises: SlipsMissing."""
    vote = wanted(command, uow)
    roll = roll_if_any(vote, uow)
    step = counting.finish_count(
        vote,
        roll,
        uow.principal,
        ballots_of(uow.connection, vote),
        quarantined=uow.store(OpenBallots).quarantined(vote.id),
        now=uow.now,
    )
    paper.refuse_unfinished(**paper_repository.progress(uow.connection, vote.id)._asdict())
    if vote.mode is BallotMode.SECRET:
        uow.store(Shuffled).append(vote.id)
    return keep(step, uow)


def publish_result(command: asks.PublishResult, uow: UnitOfWork) -> VoteReceipt:
    """公示结果."""
    return keep(results.publish_result(wanted(command, uow), uow.principal, now=uow.now), uow)


def recount(command: asks.RecountVote, uow: UnitOfWork) -> VoteReceipt:
    """重新计票. Paper ballots are taken out, until their slips have been entered anew."""
    vote = wanted(command, uow)
    step = counting.recount(
        vote,
        roll_if_any(vote, uow),
        uow.principal,
        ballots_of(uow.connection, vote),
        **paper_repository.counted(uow.connection, vote)._asdict(),
        now=uow.now,
    )
    if step.vote.readings > vote.readings:
        uow.store(TakenOut).append(Reopened(vote.id, uow.now))
        uow.store(Corrections).append(_recounted(vote, command, uow))
    return keep(step, uow)


def _recounted(vote: Vote, command: asks.RecountVote, uow: UnitOfWork) -> Correction:
    """Return what stays on record of the count before."""
    objection_id, reason = uow.store(ObjectionStore).upheld(vote.id, since=vote.counted_at)
    signed = repository.signed(uow.connection, vote.id)
    return Correction(
        vote_id=vote.id,
        count=count_of(vote, digest=None if signed is None else signed.digest),
        decided_at=uow.now,
        decided_by=By.COMMITTEE,
        objection_id=objection_id,
        reason=command.reason or reason,
    )


def certify_vote(command: asks.CertifyVote, uow: UnitOfWork) -> CertifiedVote:
    """确认结果: the decided work becomes cases. Raises: UnknownGrid, UnknownCategory, a text's length."""
    vote = wanted(command, uow)
    objections = uow.store(ObjectionStore).objected(vote.id, About.RESULT)
    to_roll = uow.store(ObjectionStore).objected(vote.id, About.ROLL)
    step = results.certify(vote, command, uow.principal, objections=objections, to_roll=to_roll, now=uow.now)
    if vote.topic_id is not None:
        _decide_topic(vote.topic_id, vote.community, uow)
    return _commission(step, command.items, uow)


def add_work(command: asks.AddWork, uow: UnitOfWork) -> CertifiedVote:
    """增加交办事项. Raises: as `results.add_work`, UnknownGrid, UnknownCategory, a text's length."""
    step = results.add_work(wanted(command, uow), uow.principal, now=uow.now)
    return _commission(step, command.items, uow, added_by=command.command_id)


def _commission(
    step: Moved, work: Sequence[asks.WorkItem], uow: UnitOfWork, *, added_by: UUID | None = None
) -> CertifiedVote:
    """Store a certified vote, and make a case of each piece of work."""
    vote = step.vote
    source = Source(Origin.VOTE, vote.id, vote.community, account_of(uow.principal), uow.now)
    actions = [Action(grid=each.grid, category=each.category, text=each.text) for each in work]
    items = commission_all(actions, source, uow, added_by=added_by)
    receipt = keep(step, uow)
    return CertifiedVote(
        vote_id=vote.id,
        state=receipt.state,
        version=receipt.version,
        cases=tuple(item.case_id for item in items),
    )


def _decide_topic(topic_id: UUID, community: str, uow: UnitOfWork) -> None:
    """Mark a topic as decided, adopted or not, by the committee that holds its vote.

    That is another community's if the vote has gone there with its grid.
    Raises: UnknownTopic, Forbidden, IllegalTransition.
    """
    topic = uow.store(Topics).get(topic_id)
    if topic is None:
        raise UnknownTopic
    by = actor(uow.principal, *roles_of(Step.DECIDE, topic.state), community=community)
    save(decide(topic, by=by.role), uow, step=Step.DECIDE, by=by)


def void_vote(command: asks.VoidVote, uow: UnitOfWork) -> VoteReceipt:
    """宣告无效. The ballots lapse, and stay as secret as if they had been counted."""
    vote = wanted(command, uow)
    step = results.void(vote, command, uow.principal, now=uow.now)
    if vote.mode is BallotMode.SECRET:
        uow.store(Shuffled).append(vote.id)
    return keep(step, uow)


_OF_VOTE = (Votes, lambda command: command.vote_id)
_OF_WORK = (
    _OF_VOTE,
    (Grids, lambda command: [each.grid for each in command.items]),
    (Categories, lambda command: [each.category for each in command.items]),
)

COMMANDS: tuple[CommandRoute, ...] = (
    command(asks.BeginCount, begin_count, loads=(_OF_VOTE,)),
    command(asks.FinishCount, finish_count, loads=(_OF_VOTE,)),
    command(asks.PublishResult, publish_result, loads=(_OF_VOTE,)),
    command(asks.RecountVote, recount, loads=(_OF_VOTE,)),
    command(asks.CertifyVote, certify_vote, loads=_OF_WORK),
    command(asks.AddWork, add_work, loads=_OF_WORK),
    command(asks.VoidVote, void_vote, loads=(_OF_VOTE,)),
)
