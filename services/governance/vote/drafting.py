"""What a vote is about, as long as it is a draft, and the way back to that. Pure."""

from datetime import datetime
from typing import Any, NamedTuple

import msgspec

from chassis.local_time import local_day
from chassis.principal import Principal
from chassis.refusal import Forbidden
from contracts.governance.commands import votes as asks
from contracts.governance.views.elections import ELECTING, RunOff
from contracts.governance.views.rules import Subject
from services.governance.topic import wording
from services.governance.topic.subjects import subject_of
from services.governance.topic.topic import Topic
from services.governance.vote.guards import Facts
from services.governance.vote.lifecycle import Row, State, Step, transition
from services.governance.vote.vote import (
    ABSTAIN,
    LONGEST_TEXT,
    LONGEST_TITLE,
    NO,
    SHORTEST,
    YES,
    Moved,
    Vote,
    moved,
    permitted,
    role_in,
)
from services.wording import fit_text

# What the step that has led to a state leaves behind, and what is there once it is taken back.
_BROUGHT_ABOUT: dict[State, dict[str, object]] = {
    State.STUDIED: {"studied_on": None, "study": None},
    State.RULE_BOUND: {"rule": None, "rule_hash": None},
    State.ROLL_REQUESTED: {"roll_id": None},
    State.ROLL_PUBLISHED: {"roll_id": None},
    State.ROLL_FROZEN: {},
}


class Before(NamedTuple):
    """The vote that a draft repeats, or the election whose run-off it is, and whether that has one."""

    repeats: Vote | None = None
    election: Vote | None = None
    run_off_exists: bool = False


def draft(
    command: asks.VoteContent, principal: Principal, *, community: str, before: Before, now: datetime
) -> Moved:
    """草拟, for a place in `community`.

    Raises: Forbidden, NotRepeatable, RuleUnfit, a text's length; for elections TooManySeats, NoElection,
    NoRunOff, RunOffDiffers, RunOffExists.
    """
    row = _draftable(command, principal, None, Step.DRAFT, community, before=before, now=now)
    vote = Vote(
        id=command.vote_id,
        community=community,
        drafted_at=now,
        drafted_by=principal.subject,
        state=row.target,
        **_content(command, before),
    )
    return Moved(vote, row)


def _draftable(
    command: asks.VoteContent,
    principal: Principal,
    state: State | None,
    step: Step,
    community: str,
    *,
    before: Before,
    now: datetime,
) -> Row:
    """Return the row by which a draft may say this. Raises: Forbidden, what a guard refuses."""
    if before.repeats is not None and before.repeats.community not in (community, *principal.communities):
        raise Forbidden("this vote belongs to another community")
    facts = Facts(
        by=role_in(principal, community, step, state),
        now=now,
        today=local_day(now),
        repeats=None if before.repeats is None else before.repeats.state.value,
        subject=command.subject,
        roll_kind=command.roll_kind,
        mode=command.mode,
        seats=command.seats,
        left=left_to_run_off(before.election),
        differs=_differs(command, before.election),
        run_off_exists=before.run_off_exists,
    )
    return transition(state, step, facts)


def _content(command: asks.VoteContent, before: Before) -> dict[str, Any]:
    """Return what a draft says. Raises: UnknownSubject, a text's length."""
    left = left_to_run_off(before.election)
    return {
        "place": command.place,
        "subject": command.subject,
        "roll_kind": command.roll_kind,
        "mode": command.mode,
        "title": fit_text(command.title, "title", SHORTEST, LONGEST_TITLE),
        "text": fit_text(command.text, "text", SHORTEST, LONGEST_TEXT),
        "options": () if command.subject in ELECTING else (YES, NO, ABSTAIN),
        "seats": command.seats or (1 if left is None else left.seats),
        "important": command.important,
        "topic_id": command.topic_id,
        "topic_subject": None if command.topic_subject is None else subject_of(command.topic_subject).code,
        "repeats": command.repeats,
        "run_off_of": command.run_off_of,
    }


def edit(
    vote: Vote, command: asks.EditDraft, principal: Principal, *, before: Before, now: datetime
) -> Moved:
    """修改草案: replace what a draft says. Raises: IllegalTransition, and as `draft`."""
    row = _draftable(command, principal, vote.state, Step.EDIT, vote.community, before=before, now=now)
    return moved(vote, row, **_content(command, before))


def take_back(vote: Vote, principal: Principal, *, now: datetime) -> Moved:
    """退回上一步: what the last step has brought about is dropped. Raises: Forbidden, IllegalTransition."""
    row = permitted(vote, Step.TAKE_BACK, principal, now=now)
    # Candidates are on the roll, so they are named again with it.
    options = () if vote.elects else vote.options
    return moved(vote, row, candidates=(), options=options, **_BROUGHT_ABOUT[vote.state])


def left_to_run_off(election: Vote | None) -> RunOff | None:
    """Return the run-off that an election leads to, None where there is none or the result is not final."""
    final = election is not None and election.state in (State.CERTIFIED, State.REJECTED)
    return election.run_off if election is not None and final else None


def _differs(command: asks.VoteContent, election: Vote | None) -> str | None:
    if election is None:
        return None
    same = {
        "run_off_of": command.subject is Subject.RUN_OFF,
        "place": command.place == election.place,
        "roll_kind": command.roll_kind is election.roll_kind,
    }
    return next((name for name, holds in same.items() if not holds), None)


def about(vote: Vote, topic: Topic | None) -> wording.Recognised:
    """Return what a question is about: as it was named, else by its topic, else by its own words.

    So nobody gets round a hearing or the majority of the law by naming nothing.
    """
    if vote.subject is not Subject.QUESTION:
        return wording.Recognised()
    code = vote.topic_subject or (None if topic is None else topic.subject)
    return wording.read(f"{vote.title}\n{vote.text}") if code is None else wording.named(code)


def newly_about(vote: Vote, command: asks.CorrectNotice, topic: Topic | None) -> wording.Recognised:
    """Return what corrected words are about; nothing where they stay as they are, and were judged before."""
    said = msgspec.structs.replace(vote, title=command.title or vote.title, text=command.text or vote.text)
    return wording.Recognised() if said == vote else about(said, topic)


def doubted(vote: Vote) -> tuple[str, ...]:
    """Return the listed subjects that a question may be about, although it is treated as an ordinary one."""
    if vote.topic_subject is None and (vote.topic_id is not None or vote.subject is not Subject.QUESTION):
        return ()
    return tuple(each.code for each in wording.doubted(f"{vote.title}\n{vote.text}", vote.topic_subject))
