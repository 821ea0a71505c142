"""The stages of a hearing, from its draft to its archive. Pure."""

from datetime import datetime
from hashlib import sha256
from typing import Any, NamedTuple
from uuid import UUID

import msgspec

from chassis.refusal import Invalid
from contracts.governance.commands.hearings import DraftHearing, EditHearing, NoticeHearing, PlainStep
from contracts.governance.views.hearings import Answered
from services.governance.authority import Actor
from services.governance.hearing.drawing import draw
from services.governance.hearing.errors import UnknownOpinion
from services.governance.hearing.guards import Facts, ends_at, paused_s, speech_of
from services.governance.hearing.hearing import (
    LARGEST_PANEL,
    LONGEST_NOTICE_DAYS,
    LONGEST_SPEECH,
    MOST_ACTIONS,
    MOST_CORRECTIONS,
    MOST_NOTES,
    NOTICE_DAYS,
    SHORTEST_SPEECH,
    SMALLEST_PANEL,
    Hearing,
    Minutes,
    Note,
    Registration,
    Speech,
)
from services.governance.hearing.lifecycle import Row, Step, transition
from services.governance.topic.topic import Topic
from services.wording import fit_text

SHORTEST_TITLE, LONGEST_TITLE = 2, 200
SHORTEST_TEXT, LONGEST_TEXT = 2, 20_000
SHORTEST_REASON, LONGEST_REASON = 2, 5_000
_REASONED = frozenset({Step.ADJOURN, Step.CANCEL, Step.TO_ASSEMBLY, Step.TAKE_NO_ACTION})


class Seated(NamedTuple):
    """A hearing, and its registrations as far as they have changed."""

    hearing: Hearing
    registrations: tuple[Registration, ...]


def draft(
    command: DraftHearing, topic: Topic, *, under_way: bool = False, by: Actor, now: datetime
) -> Hearing:
    """拟定. `under_way` says that the topic has another hearing.

    Raises: Forbidden, HearingExists, IllegalTransition, Invalid, a text's length.
    """
    row = transition(None, Step.DRAFT, Facts(by=by.role, now=now, topic=topic, under_way=under_way))
    return Hearing(
        id=command.hearing_id,
        topic_id=topic.id,
        community=topic.community,
        state=row.target,
        **_content(command),
        drafted_by=by.account_id,
        drafted_at=now,
    )


def edit(hearing: Hearing, command: EditHearing, facts: Facts) -> Hearing:
    """修改草案. Raises: IllegalTransition, Invalid, a text's length."""
    row = transition(hearing.state, Step.EDIT, facts)
    return moved(hearing, row, **_content(command))


def notice(hearing: Hearing, command: NoticeHearing, facts: Facts) -> Seated:
    """公告, of the first sitting or, after an adjournment, of another. Seats are drawn anew.

    Raises: IllegalTransition, NoticeTooShort, Invalid, a text's length.
    """
    row = transition(hearing.state, Step.NOTICE, facts)
    noticed = moved(
        hearing,
        row,
        sitting=hearing.sitting + 1,
        venue=fit_text(command.venue, "venue", SHORTEST_TITLE, LONGEST_TITLE),
        noticed_at=facts.now,
        held_at=command.held_at,
        registration_until=command.registration_until,
        draw_source=fit_text(command.draw_source, "draw_source", SHORTEST_REASON, LONGEST_REASON),
        public_value=None,
        seed=None,
        reason=None,
    )
    free = (msgspec.structs.replace(each, seat=None, present=False) for each in facts.registrations)
    return Seated(noticed, tuple(free))


def lock_seats(hearing: Hearing, facts: Facts) -> Seated:
    """确定代表. Raises: IllegalTransition, RegistrationNotOver, Invalid, TooFewRepresentatives."""
    row = transition(hearing.state, Step.LOCK_SEATS, facts)
    drawn = draw(hearing.id, facts.registrations, seats=hearing.seats, value=facts.public_value)
    seats = {registration: seat for seat, registration in enumerate(drawn.panel, start=1)}
    seated = (msgspec.structs.replace(each, seat=seats.get(each.id)) for each in facts.registrations)
    locked = moved(hearing, row, public_value=facts.public_value.strip(), seed=drawn.seed)
    return Seated(locked, tuple(seated))


def take(hearing: Hearing, step: PlainStep, reason: str, facts: Facts) -> Hearing:
    """Take a step that needs no more than a reason.

    Raises: IllegalTransition, what a guard refuses, a text's length.
    """
    named = Step(step.value)
    row = transition(hearing.state, named, facts)
    changes: dict[str, object] = {}
    if named in _REASONED:
        changes["reason"] = fit_text(reason, "reason", SHORTEST_REASON, LONGEST_REASON)
    if named in (Step.TO_ASSEMBLY, Step.TAKE_NO_ACTION):
        changes["led_to"] = row.target
    if named is Step.OPEN:
        changes["opened_at"] = facts.now
    if named in (Step.PAUSE_SPEECH, Step.RESUME_SPEECH):
        changes["speeches"] = _paused(hearing, step=named, now=facts.now)
    if named in (Step.END_SPEECH, Step.CLOSE):
        changes["speeches"] = speeches_ended(hearing, now=facts.now)
    if named is Step.CLOSE:
        changes["closed_at"] = facts.now
    return moved(hearing, row, **changes)


def write_minutes(hearing: Hearing, text: str, facts: Facts) -> Seated:
    """制作笔录. Where somebody has refused to sign the minutes before, everybody signs again.

    Raises: IllegalTransition, SignedBefore, Invalid, a text's length.
    """
    row = transition(hearing.state, Step.WRITE_MINUTES, facts)
    minutes = fit_text(text, "text", SHORTEST_TEXT, LONGEST_TEXT)
    answered = tuple(each for each in facts.registrations if each.signed is not None)
    earlier = hearing.earlier_minutes
    if answered:
        earlier = (*earlier, _replaced(hearing, answered, now=facts.now))
        _within(len(earlier), 0, MOST_CORRECTIONS, "text")
    written = moved(
        hearing,
        row,
        minutes=minutes,
        minutes_sha256=sha256(minutes.encode()).hexdigest(),
        earlier_minutes=earlier,
    )
    unsigned = (msgspec.structs.replace(each, signed=None, signed_at=None, refusal=None) for each in answered)
    return Seated(written, tuple(unsigned))


def _replaced(hearing: Hearing, answered: tuple[Registration, ...], *, now: datetime) -> Minutes:
    assert hearing.minutes is not None, "nobody signs what is not written"
    return Minutes(
        text=hearing.minutes,
        sha256=hearing.minutes_sha256 or "",
        signed=sum(each.signed is True for each in answered),
        refusals=tuple(each.refusal for each in answered if each.refusal is not None),
        replaced_at=now,
    )


def answer(hearing: Hearing, opinion_id: UUID, answer: Answered, reason: str, facts: Facts) -> Hearing:
    """答复意见; again until the report is out. Raises: IllegalTransition, UnknownOpinion, a length."""
    row = transition(hearing.state, Step.ANSWER_OPINION, facts)
    if not any(each.id == opinion_id for each in hearing.opinions):
        raise UnknownOpinion
    reason = fit_text(reason, "reason", SHORTEST_REASON, LONGEST_REASON)
    opinions = tuple(
        msgspec.structs.replace(each, answer=answer, reason=reason) if each.id == opinion_id else each
        for each in hearing.opinions
    )
    return moved(hearing, row, opinions=opinions)


def publish(hearing: Hearing, text: str, facts: Facts) -> Hearing:
    """公布报告. Raises: IllegalTransition, OpinionsUnanswered, a text's length."""
    row = transition(hearing.state, Step.PUBLISH_REPORT, facts)
    return moved(hearing, row, report=fit_text(text, "text", SHORTEST_TEXT, LONGEST_TEXT))


def dispatch(hearing: Hearing, number: int, facts: Facts) -> Hearing:
    """交办, of `number` actions. Raises: IllegalTransition, Invalid."""
    row = transition(hearing.state, Step.DISPATCH, facts)
    _within(number, 1, MOST_ACTIONS, "actions")
    return moved(hearing, row, led_to=row.target)


def note(hearing: Hearing, text: str, facts: Facts) -> Hearing:
    """记录落实情况. Raises: IllegalTransition, Invalid, a text's length."""
    row = transition(hearing.state, Step.RECORD_FOLLOW_UP, facts)
    _within(len(hearing.notes) + 1, 1, MOST_NOTES, "follow_up")
    written = Note(at=facts.now, text=fit_text(text, "text", SHORTEST_REASON, LONGEST_REASON))
    return moved(hearing, row, notes=(*hearing.notes, written))


def speeches_ended(hearing: Hearing, *, now: datetime) -> tuple[Speech, ...]:
    """Return the speeches with the current one ended, at the latest when its time was up."""
    current = speech_of(hearing)
    if current is None:
        return hearing.speeches
    ended = msgspec.structs.replace(
        current,
        ended_at=min(now, ends_at(hearing, current, now=now)),
        paused_at=None,
        paused_s=paused_s(current, now=now),
    )
    return tuple(ended if each is current else each for each in hearing.speeches)


def _paused(hearing: Hearing, *, step: Step, now: datetime) -> tuple[Speech, ...]:
    """Return the speeches with the clock of the current one stopped, or running again."""
    current = speech_of(hearing)
    assert current is not None, "somebody speaks"
    paused_at = (current.paused_at or now) if step is Step.PAUSE_SPEECH else None
    passed = current.paused_s if step is Step.PAUSE_SPEECH else paused_s(current, now=now)
    changed = msgspec.structs.replace(current, paused_at=paused_at, paused_s=passed)
    return tuple(changed if each is current else each for each in hearing.speeches)


def moved(hearing: Hearing, row: Row, **changes: object) -> Hearing:
    """Return a hearing after a step."""
    return msgspec.structs.replace(hearing, state=row.target, version=hearing.version + 1, **changes)


def _content(command: DraftHearing | EditHearing) -> dict[str, Any]:
    """Return what a draft says. Raises: Invalid, a text's length."""
    _within(command.seats, SMALLEST_PANEL, LARGEST_PANEL, "seats")
    _within(command.speech_minutes, SHORTEST_SPEECH, LONGEST_SPEECH, "speech_minutes")
    _within(command.notice_days, NOTICE_DAYS, LONGEST_NOTICE_DAYS, "notice_days")
    return {
        "title": fit_text(command.title, "title", SHORTEST_TITLE, LONGEST_TITLE),
        "seats": command.seats,
        "speech_minutes": command.speech_minutes,
        "notice_days": command.notice_days,
    }


def _within(number: int, low: int, high: int, field: str) -> None:
    if not low <= number <= high:
        raise Invalid(f"from {low} to {high}", field=field)
