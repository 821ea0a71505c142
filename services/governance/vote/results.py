"""The steps of a vote's result, and objections to roll and result. Pure."""

from datetime import datetime
from typing import NamedTuple
from uuid import UUID

import msgspec

from chassis.principal import Principal
from contracts.governance.commands import votes as asks
from contracts.governance.events import VoteObjectionAnswered
from contracts.governance.views.votes import About
from services.governance.authority import account_of
from services.governance.roll.roll import Roll
from services.governance.vote.lifecycle import By, State, Step, transition
from services.governance.vote.vote import (
    LONGEST_TEXT,
    SHORTEST,
    Moved,
    Objected,
    Vote,
    facts_of,
    moved,
    permitted,
    role_in,
)
from services.wording import fit_text

_BEFORE = frozenset({State.ROLL_PUBLISHED, State.ROLL_FROZEN, State.NOTICED})
_UNANNOUNCED: dict[str, object] = {
    "opens_at": None,
    "closes_at": None,
    "extended_until": None,
    "candidates": (),
}


class Objection(msgspec.Struct, frozen=True, kw_only=True):
    """An objection to a roll or a result, and the answer to it."""

    id: UUID
    vote_id: UUID
    about: About
    text: str
    raised_at: datetime
    raised_by: UUID
    upheld: bool | None = None
    reason: str | None = None
    answered_at: datetime | None = None
    answered_by: UUID | None = None


class AllObjected(NamedTuple):
    """The objections to a roll or a result: those without an answer, all, and when one was last upheld."""

    open: int = 0
    all: int = 0
    upheld_at: datetime | None = None


def publish_result(vote: Vote, principal: Principal, *, now: datetime) -> Moved:
    """公示结果. Raises: Forbidden, IllegalTransition."""
    return moved(vote, permitted(vote, Step.PUBLISH_RESULT, principal, now=now), published_at=now)


def certify(
    vote: Vote,
    command: asks.CertifyVote,
    principal: Principal,
    *,
    objections: Objected,
    to_roll: Objected,
    now: datetime,
) -> Moved:
    """确认结果: certified where it has passed, rejected where not.

    Raises: Forbidden, IllegalTransition, TooEarly, ObjectionsOpen, ObjectionUpheld, NothingDecided.
    """
    row = permitted(
        vote,
        Step.CERTIFY,
        principal,
        now=now,
        open_objections=objections.open + to_roll.open,
        upheld_at=objections.upheld_at,
        roll_upheld=roll_was_upheld_late(vote, to_roll.upheld_at),
        items=len(command.items),
    )
    return moved(vote, row, ended_at=now)


def roll_was_upheld_late(vote: Vote, upheld_at: datetime | None) -> bool:
    """Return whether an objection to the roll was upheld only after the vote had opened."""
    return upheld_at is not None and vote.opens_at is not None and upheld_at > vote.opens_at


def add_work(vote: Vote, principal: Principal, *, now: datetime) -> Moved:
    """增加交办事项, to a vote that was certified. Raises: Forbidden, IllegalTransition."""
    return moved(vote, permitted(vote, Step.ADD_WORK, principal, now=now))


def void(vote: Vote, command: asks.VoidVote, principal: Principal, *, now: datetime) -> Moved:
    """宣告无效, with the reason. Raises: Forbidden, IllegalTransition, a text's length."""
    row = permitted(vote, Step.VOID, principal, now=now)
    reason = fit_text(command.reason, "reason", SHORTEST, LONGEST_TEXT)
    return moved(vote, row, void_reason=reason, ended_at=now, swept=False)


def object_to(
    vote: Vote,
    roll: Roll | None,
    command: asks.ObjectToVote,
    principal: Principal,
    *,
    elector: bool,
    now: datetime,
) -> tuple[Moved, Objection]:
    """提出异议, to roll or result, by a resident of the place or an elector who lives elsewhere.

    Raises: Forbidden, IllegalTransition, TooLate, a text's length.
    """
    by = By.RESIDENT if elector else role_in(principal, vote.community, Step.OBJECT, vote.state)
    row = transition(vote.state, Step.OBJECT, facts_of(vote, by=by, now=now, roll=roll))
    objection = Objection(
        id=command.objection_id,
        vote_id=vote.id,
        about=About.ROLL if vote.state in _BEFORE else About.RESULT,
        text=fit_text(command.text, "text", SHORTEST, LONGEST_TEXT),
        raised_at=now,
        raised_by=account_of(principal),
    )
    return moved(vote, row), objection


def answer_objection(
    vote: Vote, objection: Objection, command: asks.AnswerObjection, principal: Principal, *, now: datetime
) -> tuple[Moved, Objection]:
    """答复异议. If one to a frozen roll is upheld, the vote is back at its roll, and its notice void.

    Raises: Forbidden, IllegalTransition, AlreadyResolved, a text's length.
    """
    row = permitted(
        vote,
        Step.ANSWER_OBJECTION,
        principal,
        now=now,
        answered=objection.upheld is not None,
        upheld=command.upheld,
    )
    answered = msgspec.structs.replace(
        objection,
        upheld=command.upheld,
        reason=fit_text(command.reason, "reason", SHORTEST, LONGEST_TEXT),
        answered_at=now,
        answered_by=account_of(principal),
    )
    back = row.target is State.ROLL_PUBLISHED and row.source is not row.target
    return moved(vote, row, **(_UNANNOUNCED if back else {})), answered


def answer_to(objection: Objection) -> VoteObjectionAnswered:
    """Return the event that tells whoever objected that there is an answer."""
    assert objection.upheld is not None, "it has been answered"
    assert objection.answered_at is not None, "it has been answered"
    return VoteObjectionAnswered(
        vote_id=objection.vote_id,
        objection_id=objection.id,
        objector_id=objection.raised_by,
        about=objection.about,
        upheld=objection.upheld,
        at=objection.answered_at,
    )
