"""The steps of a vote's result, and objections to roll and result. Pure."""

from datetime import datetime
from typing import NamedTuple
from uuid import UUID

import msgspec

from chassis.lifecycle import Trigger
from chassis.principal import Principal
from chassis.refusal import Conflict, Forbidden
from contracts.governance.commands import votes as commands
from contracts.governance.events import VoteObjectionAnswered
from contracts.governance.views.votes import About
from contracts.vocabulary import Role
from services.governance.authority import authorize, require_account
from services.governance.errors import AlreadyResolved
from services.governance.roll.roll import Roll
from services.governance.vote.access import authorize_in_vote
from services.governance.vote.counting import plan_run_off_ballot
from services.governance.vote.lifecycle import FINAL, By, State, Step, transition
from services.governance.vote.stepping import StepOutcome, apply_row, build_guard_input, check_step
from services.governance.vote.vote import (
    MAX_TEXT_LENGTH,
    MIN_ONLINE_BALLOTS,
    MIN_TEXT_LENGTH,
    ObjectionStatus,
    Vote,
)
from services.wording import fit_text

_BALLOTS_LOST = (
    "系统从备份恢复时未能找回已投的选票，本次表决无效，须重新进行。"
    "The ballots were lost when the system was restored from a backup. The vote has to be held again."
)
_OUTDATED = "上一轮的结果已经改变，本轮无效。The result of the round before has changed."
_NONE = ObjectionStatus()
_BEFORE = frozenset({State.ROLL_PUBLISHED, State.ROLL_FROZEN, State.NOTICED})
_UNANNOUNCED: dict[str, object] = {
    "opens_at": None,
    "closes_at": None,
    "extended_until": None,
    "polls_open_at": None,
    "online_until": None,
    "min_online_ballots": MIN_ONLINE_BALLOTS,
    "candidates": (),
    "slate": (),
}


class Objection(msgspec.Struct, frozen=True, kw_only=True):
    """An objection to a roll or a result, and the answer to it.

    If it was made `in_person`, `raised_by` is the member of staff who recorded it.
    """

    id: UUID
    vote_id: UUID
    about: About
    text: str
    raised_at: datetime
    raised_by: UUID
    in_person: bool = False
    upheld: bool | None = None
    reason: str | None = None
    answered_at: datetime | None = None
    answered_by: UUID | None = None


class ObjectionCounts(NamedTuple):
    """The number of unanswered objections, the number of all objections, and when one was last upheld."""

    open: int = 0
    all: int = 0
    upheld_at: datetime | None = None


def publish_result(vote: Vote, principal: Principal, *, now: datetime) -> StepOutcome:
    """公示结果: publish the result. Raises: Forbidden, IllegalTransition."""
    return apply_row(vote, check_step(vote, Step.PUBLISH_RESULT, principal, now=now), published_at=now)


def certify(
    vote: Vote,
    command: commands.CertifyVote,
    principal: Principal,
    *,
    objections: ObjectionStatus,
    to_roll: ObjectionStatus,
    complaints: ObjectionStatus = _NONE,
    now: datetime,
) -> StepOutcome:
    """确认结果: finalise the result, as certified if the question passed and rejected otherwise.

    Raises: Forbidden, IllegalTransition, TooEarly, ObjectionsOpen, ObjectionUpheld, NothingDecided.
    """
    row = check_step(
        vote,
        Step.CERTIFY,
        principal,
        now=now,
        open_objections=objections.open + to_roll.open + complaints.open,
        complaint_upheld_at=complaints.upheld_at,
        upheld_at=objections.upheld_at,
        roll_upheld=was_roll_objection_upheld_late(vote, to_roll.upheld_at),
        items=len(command.items),
    )
    return apply_row(vote, row, ended_at=now)


def void_if_outdated(run_off: Vote, earlier: Vote, *, now: datetime) -> StepOutcome | None:
    """Void a run-off that the result of the previous round no longer requires; otherwise return None."""
    posts, slate = plan_run_off_ballot(msgspec.structs.replace(earlier, withdrawn=()))
    standing, called = ({(each.post, each.account) for each in one} for one in (run_off.nominees, slate))
    if earlier.state is not State.VOIDED and {*run_off.posts} <= {*posts} and standing <= called:
        return None
    facts = build_guard_input(run_off, by=By.SYSTEM, now=now, is_outdated=True)
    row = transition(run_off.state, Step.VOID, facts, kind=Trigger.FACT)
    return None if row is None else apply_row(run_off, row, void_reason=_OUTDATED, ended_at=now)


def was_roll_objection_upheld_late(vote: Vote, upheld_at: datetime | None) -> bool:
    """Return whether an objection to the roll was upheld only after the vote had opened."""
    return upheld_at is not None and vote.opens_at is not None and upheld_at > vote.opens_at


def add_work(vote: Vote, principal: Principal, *, now: datetime) -> StepOutcome:
    """增加交办事项: add work to a certified vote. Raises: Forbidden, IllegalTransition."""
    return apply_row(vote, check_step(vote, Step.ADD_WORK, principal, now=now))


def void(vote: Vote, command: commands.VoidVote, principal: Principal, *, now: datetime) -> StepOutcome:
    """宣告无效: void a vote, with a reason.

    Raises: Forbidden, IllegalTransition, TextTooShort, TextTooLong.
    """
    row = check_step(vote, Step.VOID, principal, now=now)
    reason = fit_text(command.reason, "reason", MIN_TEXT_LENGTH, MAX_TEXT_LENGTH)
    return apply_row(vote, row, void_reason=reason, ended_at=now)


def void_for_lost_ballots(vote: Vote, *, now: datetime) -> StepOutcome | None:
    """Void a vote whose ballots were lost in a restore; None if the vote no longer needs its ballots."""
    row = transition(vote.state, Step.VOID, build_guard_input(vote, by=By.SYSTEM, now=now), kind=Trigger.FACT)
    return None if row is None else apply_row(vote, row, void_reason=_BALLOTS_LOST, ended_at=now)


def object_to(
    vote: Vote,
    roll: Roll | None,
    command: commands.ObjectToVote,
    principal: Principal,
    *,
    elector: bool,
    now: datetime,
) -> tuple[StepOutcome, Objection]:
    """提出异议: object to the roll or the result.

    A local resident or any elector may send this command. Staff may also record an objection for them.

    Raises: Forbidden, IllegalTransition, TooLate, TextTooShort, TextTooLong.
    """
    by = By.RESIDENT if elector else authorize_in_vote(vote, principal, Step.OBJECT)
    row = transition(vote.state, Step.OBJECT, build_guard_input(vote, by=by, now=now, roll=roll))
    objection = Objection(
        id=command.objection_id,
        vote_id=vote.id,
        about=About.ROLL if vote.state in _BEFORE else About.RESULT,
        text=fit_text(command.text, "text", MIN_TEXT_LENGTH, MAX_TEXT_LENGTH),
        raised_at=now,
        raised_by=require_account(principal),
        in_person=by is not By.RESIDENT,
    )
    return apply_row(vote, row), objection


def complain(
    vote: Vote, command: commands.ComplainOfElection, principal: Principal, *, elector: bool, now: datetime
) -> Objection:
    """选举申诉: complain to the district. Raises: Forbidden, Conflict, TextTooShort, TextTooLong."""
    by = Role.RESIDENT if elector else authorize(principal, vote.community, Role.RESIDENT, Role.CLERK)
    # A missed quorum ends a round at once, but the complaint may be about exactly that.
    if not vote.presiding or vote.state in FINAL - {State.FAILED_QUORUM}:
        raise Conflict("no election is running here; report it as a complaint about staff instead")
    return Objection(
        id=command.objection_id,
        vote_id=vote.id,
        about=About.CONDUCT,
        text=fit_text(command.text, "text", MIN_TEXT_LENGTH, MAX_TEXT_LENGTH),
        raised_at=now,
        raised_by=require_account(principal),
        in_person=by is Role.CLERK,
    )


def is_for_district(vote: Vote, about: About) -> bool:
    """Return whether the district must answer an objection.

    In an election, the district answers all objections except those to the roll (article 22).
    """
    return vote.election_id is not None and about is not About.ROLL


def answer_for_district(
    objection: Objection, command: commands.AnswerObjection, principal: Principal, *, now: datetime
) -> Objection:
    """答复申诉: record the district's answer to a complaint. This is possible in any state of the vote.

    Raises: Forbidden, AlreadyResolved.
    """
    if not principal.has(Role.DISPATCHER):
        raise Forbidden("the district answers this")
    if objection.upheld is not None:
        raise AlreadyResolved
    return _record_answer(objection, command, principal, now)


def _record_answer(
    objection: Objection, command: commands.AnswerObjection, principal: Principal, now: datetime
) -> Objection:
    return msgspec.structs.replace(
        objection,
        upheld=command.upheld,
        reason=fit_text(command.reason, "reason", MIN_TEXT_LENGTH, MAX_TEXT_LENGTH),
        answered_at=now,
        answered_by=require_account(principal),
    )


def answer_objection(
    vote: Vote,
    objection: Objection,
    command: commands.AnswerObjection,
    principal: Principal,
    *,
    now: datetime,
) -> tuple[StepOutcome, Objection]:
    """答复异议: answer an objection.

    Upholding an objection to a frozen roll reopens the roll and voids the vote's notice. Raises: Forbidden,
    IllegalTransition, AlreadyResolved, TextTooShort, TextTooLong.
    """
    row = check_step(
        vote,
        Step.ANSWER_OBJECTION,
        principal,
        now=now,
        answered=objection.upheld is not None,
        upheld=command.upheld,
    )
    answered = _record_answer(objection, command, principal, now)
    back = row.target is State.ROLL_PUBLISHED and row.source is not row.target
    reset = _UNANNOUNCED | {"options": () if vote.elects else vote.options}
    return apply_row(vote, row, **(reset if back else {})), answered


def build_answered_event(objection: Objection) -> VoteObjectionAnswered:
    """Return the event that notifies the objector of the answer."""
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
