"""Loading and saving votes, shared by all handlers."""

from typing import Any
from uuid import UUID

import msgspec

from chassis.data.unit_of_work import UnitOfWork
from chassis.refusal import StaleVersion
from contracts.governance.commands.votes import EditDraft, VoteRequest
from contracts.governance.events import VoterEvent
from contracts.governance.views.votes import BallotMode, VoteReceipt
from services.governance import metrics
from services.governance.authority import require_account
from services.governance.live_notices import notify_pages
from services.governance.record import Record, RecordEntry
from services.governance.roll.repository import Rolls
from services.governance.roll.roll import Roll
from services.governance.vote.ballot_box import destroy_unopened
from services.governance.vote.ballots import list_ballots
from services.governance.vote.counting import is_quorum_met
from services.governance.vote.errors import UnknownVote
from services.governance.vote.lifecycle import By, State, Step
from services.governance.vote.online_minimum import end_online_voting
from services.governance.vote.paper_repository import sum_unentered_papers
from services.governance.vote.reads import count_participations
from services.governance.vote.repository import Timeline, TimelineEntry, Votes
from services.governance.vote.stepping import StepOutcome, is_extension_undecided, take_timed_step
from services.governance.vote.tally import Total
from services.governance.vote.vote import Vote


def load(vote_id: UUID, uow: UnitOfWork) -> Vote:
    """Lock a vote and apply any overdue timed steps, as the timer may lag. Raises: UnknownVote."""
    vote = uow.store(Votes).get(vote_id)
    if vote is None:
        raise UnknownVote
    return advance(vote, uow)


def load_for_command(command: VoteRequest[Any] | EditDraft, uow: UnitOfWork) -> Vote:
    """Load a command's vote and check its expected version. Raises: UnknownVote, StaleVersion."""
    vote = load(command.vote_id, uow)
    if command.expected_version not in (None, vote.version):
        raise StaleVersion(expected=command.expected_version, actual=vote.version)
    return vote


def advance(vote: Vote, uow: UnitOfWork) -> Vote:
    """Take the steps of a vote whose announced times have passed."""
    while True:
        enough = not is_extension_undecided(vote, uow.now) or _has_quorum(vote, uow)
        step = take_timed_step(vote, quorum_met=enough, now=uow.now)
        if step is None:
            return vote
        if step.row.step is Step.END_ONLINE:
            step = step._replace(vote=end_online_voting(step.vote, uow))
        vote = step.vote
        save(step, uow, by=By.SYSTEM)


def _has_quorum(vote: Vote, uow: UnitOfWork) -> bool:
    """Return whether enough have taken part so far.

    In a secret vote the voters are counted, so that no ballot has to be decrypted. Otherwise the ballots are
    counted, with the papers that were handed in but are not entered yet.
    """
    roll = load_roll(vote, uow)
    connection = uow.connection
    if vote.mode is BallotMode.SECRET:
        return is_quorum_met(vote, roll, (), waiting=Total(heads=count_participations(connection, vote.id)))
    waiting = sum_unentered_papers(connection, vote.id)
    return is_quorum_met(vote, roll, list_ballots(connection, vote), waiting=waiting)


def load_roll(vote: Vote, uow: UnitOfWork) -> Roll:
    """Return a vote's roll, locked."""
    roll = find_roll(vote, uow)
    assert roll is not None, "the roll has been requested"
    return roll


def find_roll(vote: Vote, uow: UnitOfWork) -> Roll | None:
    """Return a vote's roll, or None if none has been requested."""
    return None if vote.roll_id is None else uow.store(Rolls).get(vote.roll_id)


def notify_voters(kind: type[VoterEvent], vote: Vote, uow: UnitOfWork) -> None:
    """Publish one event for all voters on the roll; the notify service looks up the recipients."""
    assert vote.roll_id is not None, "a vote is announced with its roll"
    event = kind(vote_id=vote.id, roll_id=vote.roll_id, at=uow.now)
    uow.outbox.event(event, subject=f"vote:{vote.id}:{vote.version}", sequence=1, ordering_key=str(vote.id))


def save(step: StepOutcome, uow: UnitOfWork, *, by: str | None = None) -> VoteReceipt:
    """Save a vote after a step, with a timeline entry; `by` defaults to the caller."""
    vote, row = step
    uow.store(Votes).put(vote.id, vote)
    line = TimelineEntry(
        vote_id=vote.id,
        at=uow.now,
        kind=row.kind.value,
        step=row.step.value,
        state=vote.state.value,
        by=by or uow.principal.subject,
    )
    uow.store(Timeline).append(line)
    if vote.state is State.VOIDED:
        destroy_unopened(vote.id, uow)
    if row.emits is not None and issubclass(row.emits, VoterEvent):
        notify_voters(row.emits, vote, uow)
    notify_pages(vote.id, uow, community=vote.community, version=vote.version)
    uow.after_commit(metrics.VOTE_STEPS.labels(row.step.value).inc)
    return VoteReceipt(vote_id=vote.id, state=vote.state.value, version=vote.version)


def save_without_step(vote: Vote, uow: UnitOfWork, *, action: str) -> VoteReceipt:
    """Save a change that is not a step of the life cycle, and log `action` in the civic record."""
    vote = msgspec.structs.replace(vote, version=vote.version + 1)
    uow.store(Votes).put(vote.id, vote)
    role = min(uow.principal.roles)
    uow.store(Record).append(
        RecordEntry(vote.id, uow.now, action, vote.state, role, require_account(uow.principal))
    )
    notify_pages(vote.id, uow, community=vote.community, version=vote.version)
    return VoteReceipt(vote_id=vote.id, state=vote.state.value, version=vote.version)
