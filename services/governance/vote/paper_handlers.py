"""Command handlers for paper ballots."""

from secrets import token_hex
from uuid import UUID, uuid4

from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.commands import CommandRoute, command
from contracts.governance.commands.paper import (
    CorrectHandIn,
    EnterSlip,
    HandInPaper,
    RecordHandOut,
    ResolveSlip,
)
from contracts.governance.views.paper import HandInReceipt, HandOutReceipt, PaperChannel, SlipReceipt
from services.governance import metrics
from services.governance.authority import require_account
from services.governance.roll.repository import Electorate
from services.governance.vote import paper, paper_repository
from services.governance.vote.ballot import Ballot
from services.governance.vote.ballot_box import ClearBallot, PaperBallots
from services.governance.vote.ballots import OpenBallots, Participations
from services.governance.vote.casting import OpenBallot
from services.governance.vote.departed import refuse_dead_entries
from services.governance.vote.errors import UnknownVote
from services.governance.vote.paper import Entry, Slip
from services.governance.vote.persistence import load
from services.governance.vote.repository import RunningVotes, Votes
from services.governance.vote.vote import MAX_TEXT_LENGTH, MIN_TEXT_LENGTH, Vote
from services.wording import fit_text


def record_hand_out(command: RecordHandOut, uow: UnitOfWork) -> HandOutReceipt:
    """发出选票: record how many ballots were handed out.

    Raises: UnknownVote, and the refusals of `paper.hand_out`.
    """
    vote = load(command.vote_id, uow)
    paper.hand_out(
        vote, command, uow.principal, handed_in=paper_repository.count_handed_in(uow.connection, vote.id)
    )
    uow.store(paper_repository.HandOuts).append(
        paper_repository.HandOut(
            vote_id=vote.id, handed_out=command.handed_out, at=uow.now, by=require_account(uow.principal)
        )
    )
    return HandOutReceipt(vote_id=vote.id, handed_out=command.handed_out)


def hand_in_paper(command: HandInPaper, uow: UnitOfWork) -> HandInReceipt:
    """交票: register a handed-in envelope, unless all who could use the entitlement have died.

    Raises: UnknownVote, Conflict, and the refusals of `paper.hand_in`.
    """
    vote = uow.store(RunningVotes).get(command.vote_id)
    if vote is None:
        raise UnknownVote
    key = (command.vote_id, command.entitlement_id)
    entry = uow.store(Electorate).get(key)
    taken = paper.hand_in(
        vote,
        entry,
        command,
        uow.principal,
        used=uow.store(Participations).get(key),
        now=uow.now,
    )
    refuse_dead_entries([entry], uow)
    uow.store(Participations).put(key, taken)
    return HandInReceipt(vote_id=vote.id, entitlement_id=command.entitlement_id, channel=command.channel)


def correct_hand_in(command: CorrectHandIn, uow: UnitOfWork) -> HandInReceipt:
    """更正交票: correct a hand-in. Raises: UnknownVote, and the refusals of `paper.correct_hand_in`."""
    vote = load(command.vote_id, uow)
    participations = uow.store(Participations)
    wrong = (vote.id, command.entitlement_id)
    right = (vote.id, command.instead or command.entitlement_id)
    used = participations.get(wrong)
    moved = paper.correct_hand_in(
        vote,
        command,
        uow.principal,
        used=used,
        instead=uow.store(Electorate).get(right),
        instead_used=participations.get(right),
        opened=paper_repository.has_entered_slips(uow.connection, vote.id),
    )
    assert used is not None, "it was handed in"
    if moved is not None and right != wrong:
        refuse_dead_entries([uow.store(Electorate).get(right)], uow)
    uow.store(paper_repository.HandInCorrections).append(
        paper_repository.CorrectedHandIn(
            vote_id=vote.id,
            entitlement_id=command.entitlement_id,
            instead=command.instead,
            reason=fit_text(command.reason, "reason", MIN_TEXT_LENGTH, MAX_TEXT_LENGTH),
            at=uow.now,
            by=require_account(uow.principal),
        )
    )
    if moved is not None:
        participations.put(right, moved)
    return HandInReceipt(vote_id=vote.id, entitlement_id=right[1], channel=PaperChannel(used.channel.value))


def enter_slip(command: EnterSlip, uow: UnitOfWork) -> SlipReceipt:
    """录票: enter a slip. Raises: UnknownVote, LatePapersWaiting, and the refusals of `paper.enter`."""
    vote = load(command.vote_id, uow)
    used = None
    if command.entitlement_id is not None:
        used = uow.store(Participations).get((vote.id, command.entitlement_id))
    slip = paper.enter(
        vote,
        uow.store(paper_repository.Slips).get(paper.derive_slip_id(command)),
        command,
        uow.principal,
        handed_in=paper_repository.count_handed_in(uow.connection, vote.id),
        used=used,
    )
    if paper_repository.count_unconfirmed(uow.connection, vote.id):
        paper.refuse_to_open(vote, opened=paper_repository.has_entered_slips(uow.connection, vote.id))
    return _save_slip(slip, vote, uow)


def resolve_slip(command: ResolveSlip, uow: UnitOfWork) -> SlipReceipt:
    """核定: resolve a disputed slip. Raises: UnknownVote, and the refusals of `paper.resolve`."""
    vote = load(command.vote_id, uow)
    slip = uow.store(paper_repository.Slips).get(paper.derive_slip_id(command))
    return _save_slip(paper.resolve(vote, slip, command, uow.principal), vote, uow)


def _save_slip(slip: Slip, vote: Vote, uow: UnitOfWork) -> SlipReceipt:
    uow.store(paper_repository.Slips).put(slip.id, slip)
    if slip.counted is not None:
        _add_ballot(slip, slip.counted, vote, uow)
    return SlipReceipt(
        vote_id=vote.id, number=slip.number, entitlement_id=slip.entitlement_id, stage=slip.stage
    )


def _add_ballot(slip: Slip, counted: Entry, vote: Vote, uow: UnitOfWork) -> None:
    """Add a settled slip to the ballots, with an id and nonce generated on the server."""
    ballot = Ballot(id=uuid4(), choice=counted.choice, nonce=token_hex(32))
    if slip.entitlement_id is None:
        uow.store(PaperBallots).append(ClearBallot(vote.id, ballot, on_paper=True))
    else:
        uow.store(OpenBallots).put(
            (vote.id, slip.entitlement_id),
            (_to_open_ballot(ballot, slip.entitlement_id, counted, vote, uow),),
        )
    uow.after_commit(metrics.BALLOTS.labels(vote.mode.value).inc)


def _to_open_ballot(
    ballot: Ballot, entitlement_id: UUID, counted: Entry, vote: Vote, uow: UnitOfWork
) -> OpenBallot:
    """Return a paper ballot as an open ballot, with its entitlement and area from the roll."""
    entry = uow.store(Electorate).get((vote.id, entitlement_id))
    assert entry is not None, "what was handed in is on the roll"
    weighed = Ballot(
        id=ballot.id,
        choice=ballot.choice,
        nonce=ballot.nonce,
        entitlement_id=entitlement_id,
        area_hundredths_m2=entry.area_hundredths_m2,
    )
    return OpenBallot(ballot=weighed, vote_id=vote.id, cast_by=counted.by, cast_at=uow.now)


_OF_VOTE = (Votes, lambda command: command.vote_id)
_OF_SLIP = (paper_repository.Slips, paper.derive_slip_id)

COMMANDS: tuple[CommandRoute, ...] = (
    command(RecordHandOut, record_hand_out, loads=(_OF_VOTE,)),
    command(
        HandInPaper,
        hand_in_paper,
        loads=(
            (RunningVotes, lambda command: command.vote_id),
            (Electorate, lambda command: (command.vote_id, command.entitlement_id)),
            (Participations, lambda command: (command.vote_id, command.entitlement_id)),
        ),
    ),
    command(CorrectHandIn, correct_hand_in, loads=(_OF_VOTE,)),
    command(EnterSlip, enter_slip, loads=(_OF_VOTE, _OF_SLIP)),
    command(ResolveSlip, resolve_slip, loads=(_OF_VOTE, _OF_SLIP)),
)
