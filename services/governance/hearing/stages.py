"""The stages of a hearing, from draft to archive. Pure."""

from datetime import datetime
from hashlib import sha256
from typing import Any, NamedTuple
from uuid import UUID

import msgspec

from chassis.refusal import Invalid
from contracts.governance.commands.hearings import DraftHearing, EditHearing, NoticeHearing, PlainStep
from contracts.governance.views.hearings import Answered
from services.governance.authority import Actor
from services.governance.corrected_titles import build_title_changes
from services.governance.hearing.drawing import draw
from services.governance.hearing.errors import UnknownOpinion
from services.governance.hearing.guards import (
    GuardInput,
    compute_speech_end,
    find_current_speech,
    sum_pauses_s,
)
from services.governance.hearing.hearing import (
    MAX_ACTIONS,
    MAX_CORRECTIONS,
    MAX_NOTES,
    MAX_NOTICE_DAYS,
    MAX_PANEL_SIZE,
    MAX_SPEECH_MINUTES,
    MIN_PANEL_SIZE,
    MIN_SPEECH_MINUTES,
    NOTICE_DAYS,
    Hearing,
    Minutes,
    Note,
    Registration,
    Speech,
)
from services.governance.hearing.lifecycle import Row, Step, transition
from services.governance.topic.topic import Topic
from services.wording import fit_text

MIN_TITLE_LENGTH, MAX_TITLE_LENGTH = 2, 200
MIN_TEXT_LENGTH, MAX_TEXT_LENGTH = 2, 20_000
MIN_REASON_LENGTH, MAX_REASON_LENGTH = 2, 5_000
_REASONED = frozenset({Step.ADJOURN, Step.CANCEL, Step.TO_ASSEMBLY, Step.TAKE_NO_ACTION})


class StageOutcome(NamedTuple):
    """A hearing after a step, and the registrations that the step changed."""

    hearing: Hearing
    registrations: tuple[Registration, ...]


def draft(
    command: DraftHearing, topic: Topic, *, under_way: bool = False, by: Actor, now: datetime
) -> Hearing:
    """拟定: draft a hearing; `under_way` means that the topic has another open one.

    Raises: Forbidden, HearingExists, IllegalTransition, Invalid, TextTooShort, TextTooLong.
    """
    row = transition(None, Step.DRAFT, GuardInput(by=by.role, now=now, topic=topic, under_way=under_way))
    return Hearing(
        id=command.hearing_id,
        topic_id=topic.id,
        community=topic.community,
        state=row.target,
        **_validate_draft(command),
        drafted_by=by.account_id,
        drafted_at=now,
    )


def edit(hearing: Hearing, command: EditHearing, facts: GuardInput) -> Hearing:
    """修改草案: edit the draft. Raises: IllegalTransition, Invalid, TextTooShort, TextTooLong."""
    row = transition(hearing.state, Step.EDIT, facts)
    return apply_row(hearing, row, **_validate_draft(command))


def give_notice(hearing: Hearing, command: NoticeHearing, facts: GuardInput) -> StageOutcome:
    """公告: announce the first sitting, or a new sitting after an adjournment.

    The seats are drawn again for a new sitting. Raises: IllegalTransition, NoticeTooShort, Invalid,
    TextTooShort, TextTooLong.
    """
    row = transition(hearing.state, Step.NOTICE, facts)
    noticed = apply_row(
        hearing,
        row,
        sitting=hearing.sitting + 1,
        venue=fit_text(command.venue, "venue", MIN_TITLE_LENGTH, MAX_TITLE_LENGTH),
        noticed_at=facts.now,
        held_at=command.held_at,
        registration_until=command.registration_until,
        draw_source=fit_text(command.draw_source, "draw_source", MIN_REASON_LENGTH, MAX_REASON_LENGTH),
        public_value=None,
        seed=None,
        reason=None,
    )
    free = (msgspec.structs.replace(each, seat=None, present=False) for each in facts.registrations)
    return StageOutcome(noticed, tuple(free))


def correct_venue(hearing: Hearing, venue: str, facts: GuardInput) -> Hearing:
    """更正地点: correct the venue, and keep what the notice said before.

    Raises: IllegalTransition, Invalid, TextTooShort, TextTooLong.
    """
    row = transition(hearing.state, Step.CORRECT_VENUE, facts)
    corrected = fit_text(venue, "venue", MIN_TITLE_LENGTH, MAX_TITLE_LENGTH)
    if corrected == hearing.venue:
        raise Invalid("the notice names this venue already", field="venue")
    earlier = (*hearing.earlier_venues, hearing.venue)[-MAX_CORRECTIONS:]
    return apply_row(hearing, row, venue=corrected, earlier_venues=earlier)


def correct_title(hearing: Hearing, title: str, facts: GuardInput) -> Hearing:
    """更正标题: correct the title, and keep the earlier one on record.

    Raises: IllegalTransition, Invalid, TextTooShort, TextTooLong.
    """
    row = transition(hearing.state, Step.CORRECT_TITLE, facts)
    return apply_row(hearing, row, **build_title_changes(hearing.title, hearing.earlier_titles, title))


def seat_everybody(hearing: Hearing, facts: GuardInput) -> StageOutcome:
    """确定代表: seat everybody in order of registration, when there are enough seats to need no draw.

    Raises: IllegalTransition, RegistrationNotOver, TooFewRepresentatives.
    """
    assert len(facts.registrations) <= hearing.seats, "otherwise the seats are drawn"
    row = transition(hearing.state, Step.LOCK_SEATS, facts)
    order = sorted(facts.registrations, key=lambda each: (each.registered_at, each.id))
    seated = (msgspec.structs.replace(each, seat=seat) for seat, each in enumerate(order, start=1))
    return StageOutcome(apply_row(hearing, row), tuple(seated))


def lock_seats(hearing: Hearing, facts: GuardInput) -> StageOutcome:
    """确定代表: draw the panel.

    Raises: IllegalTransition, RegistrationNotOver, Invalid, TooFewRepresentatives.
    """
    row = transition(hearing.state, Step.LOCK_SEATS, facts)
    assert facts.public_value is not None, "a draw has a value"
    drawn = draw(hearing.id, facts.registrations, seats=hearing.seats, value=facts.public_value)
    seats = {registration: seat for seat, registration in enumerate(drawn.panel, start=1)}
    seated = (msgspec.structs.replace(each, seat=seats.get(each.id)) for each in facts.registrations)
    locked = apply_row(hearing, row, public_value=facts.public_value.strip(), seed=drawn.seed)
    return StageOutcome(locked, tuple(seated))


def take_plain_step(hearing: Hearing, step: PlainStep, reason: str, facts: GuardInput) -> Hearing:
    """Take a step whose only input is a reason.

    Raises: IllegalTransition, TextTooShort, TextTooLong, or a guard's refusal.
    """
    named = Step(step.value)
    row = transition(hearing.state, named, facts)
    changes: dict[str, object] = {}
    if named in _REASONED:
        changes["reason"] = fit_text(reason, "reason", MIN_REASON_LENGTH, MAX_REASON_LENGTH)
    if named in (Step.TO_ASSEMBLY, Step.TAKE_NO_ACTION):
        changes["led_to"] = row.target
    if named is Step.OPEN:
        changes["opened_at"] = facts.now
    if named in (Step.PAUSE_SPEECH, Step.RESUME_SPEECH):
        changes["speeches"] = _pause_or_resume(hearing, step=named, now=facts.now)
    if named in (Step.END_SPEECH, Step.CLOSE):
        changes["speeches"] = end_current_speech(hearing, now=facts.now)
    if named is Step.CLOSE:
        changes["closed_at"] = facts.now
    return apply_row(hearing, row, **changes)


def write_minutes(hearing: Hearing, text: str, facts: GuardInput) -> StageOutcome:
    """制作笔录: write the minutes.

    If they replace a version that somebody refused to sign, everybody signs again.

    Raises: IllegalTransition, SignedBefore, Invalid, TextTooShort, TextTooLong.
    """
    row = transition(hearing.state, Step.WRITE_MINUTES, facts)
    minutes = fit_text(text, "text", MIN_TEXT_LENGTH, MAX_TEXT_LENGTH)
    answered = tuple(each for each in facts.registrations if each.signed is not None)
    earlier = hearing.earlier_minutes
    if answered:
        earlier = (*earlier, _snapshot_minutes(hearing, answered, now=facts.now))
        _check_range(len(earlier), 0, MAX_CORRECTIONS, "text")
    written = apply_row(
        hearing,
        row,
        minutes=minutes,
        minutes_sha256=sha256(minutes.encode()).hexdigest(),
        earlier_minutes=earlier,
    )
    unsigned = (
        msgspec.structs.replace(each, signed=None, signed_at=None, refusal=None, on_paper=False, absent=False)
        for each in facts.registrations
        if each.signed is not None or each.absent
    )
    return StageOutcome(written, tuple(unsigned))


def _snapshot_minutes(hearing: Hearing, answered: tuple[Registration, ...], *, now: datetime) -> Minutes:
    assert hearing.minutes is not None, "nobody signs what is not written"
    return Minutes(
        text=hearing.minutes,
        sha256=hearing.minutes_sha256 or "",
        signed=sum(each.signed is True for each in answered),
        refusals=tuple(each.refusal for each in answered if each.refusal is not None),
        replaced_at=now,
    )


def answer_opinion(
    hearing: Hearing, opinion_id: UUID, answer: Answered, reason: str, facts: GuardInput
) -> Hearing:
    """答复意见: answer an opinion; the answer can be changed until the report is published.

    Raises: IllegalTransition, UnknownOpinion, TextTooShort, TextTooLong.
    """
    row = transition(hearing.state, Step.ANSWER_OPINION, facts)
    if not any(each.id == opinion_id for each in hearing.opinions):
        raise UnknownOpinion
    reason = fit_text(reason, "reason", MIN_REASON_LENGTH, MAX_REASON_LENGTH)
    opinions = tuple(
        msgspec.structs.replace(each, answer=answer, reason=reason) if each.id == opinion_id else each
        for each in hearing.opinions
    )
    return apply_row(hearing, row, opinions=opinions)


def publish_report(hearing: Hearing, text: str, facts: GuardInput) -> Hearing:
    """公布报告: publish the report.

    Raises: IllegalTransition, OpinionsUnanswered, TextTooShort, TextTooLong.
    """
    row = transition(hearing.state, Step.PUBLISH_REPORT, facts)
    return apply_row(hearing, row, report=fit_text(text, "text", MIN_TEXT_LENGTH, MAX_TEXT_LENGTH))


def dispatch(hearing: Hearing, number: int, facts: GuardInput) -> Hearing:
    """交办: record that the hearing leads to `number` actions. Raises: IllegalTransition, Invalid."""
    row = transition(hearing.state, Step.DISPATCH, facts)
    _check_range(number, 1, MAX_ACTIONS, "actions")
    return apply_row(hearing, row, led_to=row.target)


def add_follow_up_note(hearing: Hearing, text: str, facts: GuardInput) -> Hearing:
    """记录落实情况: add a follow-up note. Raises: IllegalTransition, Invalid, TextTooShort, TextTooLong."""
    row = transition(hearing.state, Step.RECORD_FOLLOW_UP, facts)
    _check_range(len(hearing.notes) + 1, 1, MAX_NOTES, "follow_up")
    written = Note(at=facts.now, text=fit_text(text, "text", MIN_REASON_LENGTH, MAX_REASON_LENGTH))
    return apply_row(hearing, row, notes=(*hearing.notes, written))


def end_current_speech(hearing: Hearing, *, now: datetime) -> tuple[Speech, ...]:
    """Return the speeches with the current one ended, no later than its time limit."""
    current = find_current_speech(hearing)
    if current is None:
        return hearing.speeches
    ended = msgspec.structs.replace(
        current,
        ended_at=min(now, compute_speech_end(hearing, current, now=now)),
        paused_at=None,
        paused_s=sum_pauses_s(current, now=now),
    )
    return tuple(ended if each is current else each for each in hearing.speeches)


def _pause_or_resume(hearing: Hearing, *, step: Step, now: datetime) -> tuple[Speech, ...]:
    """Return the speeches with the current one paused or resumed."""
    current = find_current_speech(hearing)
    assert current is not None, "somebody speaks"
    paused_at = (current.paused_at or now) if step is Step.PAUSE_SPEECH else None
    passed = current.paused_s if step is Step.PAUSE_SPEECH else sum_pauses_s(current, now=now)
    changed = msgspec.structs.replace(current, paused_at=paused_at, paused_s=passed)
    return tuple(changed if each is current else each for each in hearing.speeches)


def apply_row(hearing: Hearing, row: Row, **changes: object) -> Hearing:
    """Return the hearing in the row's target state, with the changes and a new version."""
    return msgspec.structs.replace(hearing, state=row.target, version=hearing.version + 1, **changes)


def _validate_draft(command: DraftHearing | EditHearing) -> dict[str, Any]:
    """Validate and return the fields of a draft. Raises: Invalid, TextTooShort, TextTooLong."""
    _check_range(command.seats, MIN_PANEL_SIZE, MAX_PANEL_SIZE, "seats")
    _check_range(command.speech_minutes, MIN_SPEECH_MINUTES, MAX_SPEECH_MINUTES, "speech_minutes")
    _check_range(command.notice_days, NOTICE_DAYS, MAX_NOTICE_DAYS, "notice_days")
    return {
        "title": fit_text(command.title, "title", MIN_TITLE_LENGTH, MAX_TITLE_LENGTH),
        "seats": command.seats,
        "speech_minutes": command.speech_minutes,
        "notice_days": command.notice_days,
    }


def _check_range(number: int, low: int, high: int, field: str) -> None:
    if not low <= number <= high:
        raise Invalid(f"from {low} to {high}", field=field)
