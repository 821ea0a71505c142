"""The steps of a hearing's participants: registering, checking in, speaking, signing. Pure."""

from typing import NamedTuple
from uuid import UUID

import msgspec

from chassis.refusal import Invalid
from contracts.governance.commands.hearings import (
    CorrectOpinion,
    RecordOpinion,
    RegisterForHearing,
    SignMinutes,
)
from contracts.vocabulary import Evidence, Role
from services.governance.hearing.errors import RegisteredBefore, UnknownOpinion
from services.governance.hearing.guards import GuardInput
from services.governance.hearing.hearing import (
    MAX_CORRECTIONS,
    MAX_EVIDENCE,
    MAX_OPINIONS,
    Hearing,
    Opinion,
    Registration,
    Speech,
)
from services.governance.hearing.lifecycle import Step, transition
from services.governance.hearing.stages import (
    MAX_REASON_LENGTH,
    MIN_REASON_LENGTH,
    apply_row,
    end_current_speech,
)
from services.wording import fit_text

MIN_NAME_LENGTH, MAX_NAME_LENGTH = 1, 64
MIN_OPINION_LENGTH, MAX_OPINION_LENGTH = 2, 5_000


class ParticipantOutcome(NamedTuple):
    """A hearing after a participant's step, and that participant's registration."""

    hearing: Hearing
    registration: Registration


def register(
    hearing: Hearing, command: RegisterForHearing, facts: GuardInput, *, account_id: UUID | None, code: str
) -> ParticipantOutcome:
    """报名: register a participant by account, or by name if there is none.

    Raises: IllegalTransition, RegistrationOver, RegisteredBefore, TextTooShort, TextTooLong.
    """
    row = transition(hearing.state, Step.REGISTER, facts)
    name = ""
    if account_id is None:
        name = fit_text(command.name, "name", MIN_NAME_LENGTH, MAX_NAME_LENGTH)
        if any(each.name == name for each in facts.registrations):
            raise RegisteredBefore
    registration = Registration(
        id=command.registration_id,
        hearing_id=hearing.id,
        capacity=command.capacity,
        side=command.side,
        account_id=account_id,
        name=name,
        code=code,
        registered_at=facts.now,
    )
    return ParticipantOutcome(apply_row(hearing, row), registration)


def withdraw(hearing: Hearing, facts: GuardInput) -> ParticipantOutcome:
    """取消报名: withdraw a registration. Raises: IllegalTransition, RegistrationOver."""
    row = transition(hearing.state, Step.WITHDRAW, facts)
    return ParticipantOutcome(
        apply_row(hearing, row),
        msgspec.structs.replace(_require_registration(facts), withdrawn_at=facts.now),
    )


def check_in(hearing: Hearing, code: str, facts: GuardInput) -> ParticipantOutcome:
    """签到: check in a panel member, who is `facts.person` or else is found by the check-in code.

    Raises: IllegalTransition, TooEarly, UnknownRegistration.
    """
    sought = facts.person.code if facts.person else code.strip().upper()
    seated = (each for each in facts.registrations if each.seat is not None)
    facts = msgspec.structs.replace(
        facts, person=next((each for each in seated if each.code == sought), None)
    )
    row = transition(hearing.state, Step.CHECK_IN, facts)
    return ParticipantOutcome(
        apply_row(hearing, row), msgspec.structs.replace(_require_registration(facts), present=True)
    )


def undo_check_in(hearing: Hearing, facts: GuardInput) -> ParticipantOutcome:
    """撤销签到: undo a check-in. Raises: IllegalTransition."""
    row = transition(hearing.state, Step.UNDO_CHECK_IN, facts)
    return ParticipantOutcome(
        apply_row(hearing, row), msgspec.structs.replace(_require_registration(facts), present=False)
    )


def ask_floor(hearing: Hearing, facts: GuardInput) -> Hearing:
    """申请发言: ask for the floor. Raises: IllegalTransition, NotPresent, AskedBefore."""
    row = transition(hearing.state, Step.ASK_FLOOR, facts)
    person = _require_registration(facts)
    speech = Speech(registration_id=person.id, side=person.side, asked_at=facts.now)
    return apply_row(hearing, row, speeches=(*hearing.speeches, speech))


def give_floor(hearing: Hearing, facts: GuardInput) -> Hearing:
    """请发言: give a participant the floor. A speaker whose time is up loses the floor.

    Raises: IllegalTransition, NotPresent, NotAsked, FloorTaken, OtherSideWaits.
    """
    row = transition(hearing.state, Step.GIVE_FLOOR, facts)
    person = _require_registration(facts)
    speeches = [
        msgspec.structs.replace(each, started_at=facts.now)
        if each.registration_id == person.id and each.started_at is None
        else each
        for each in end_current_speech(hearing, now=facts.now)
    ]
    return apply_row(hearing, row, speeches=tuple(speeches))


def submit_evidence(hearing: Hearing, files: tuple[Evidence, ...], facts: GuardInput) -> Hearing:
    """提交材料: submit evidence. Raises: IllegalTransition, Invalid."""
    row = transition(hearing.state, Step.SUBMIT_EVIDENCE, facts)
    known = {each.media_id for each in hearing.evidence}
    evidence = (*hearing.evidence, *(each for each in files if each.media_id not in known))
    if not files or len(evidence) > MAX_EVIDENCE:
        raise Invalid(f"from 1 to {MAX_EVIDENCE} files", field="evidence")
    return apply_row(hearing, row, evidence=evidence)


def record_opinion(hearing: Hearing, command: RecordOpinion, facts: GuardInput) -> Hearing:
    """记录意见: record an opinion, which is possible until the report is published.

    Raises: IllegalTransition, NotPresent, Invalid, TextTooShort, TextTooLong.
    """
    row = transition(hearing.state, Step.RECORD_OPINION, facts)
    person = _require_registration(facts)
    if len(hearing.opinions) >= MAX_OPINIONS or any(
        each.id == command.opinion_id for each in hearing.opinions
    ):
        raise Invalid("already recorded, or too many", field="opinion_id")
    opinion = Opinion(
        id=command.opinion_id,
        registration_id=person.id,
        side=person.side,
        text=fit_text(command.text, "text", MIN_OPINION_LENGTH, MAX_OPINION_LENGTH),
        recorded_at=facts.now,
    )
    return apply_row(hearing, row, opinions=(*hearing.opinions, opinion))


def correct_opinion(hearing: Hearing, command: CorrectOpinion, facts: GuardInput) -> Hearing:
    """更正意见: correct an opinion. The old wording stays on record if it may have been signed.

    Raises: IllegalTransition, UnknownOpinion, Invalid, TextTooShort, TextTooLong.
    """
    row = transition(hearing.state, Step.CORRECT_OPINION, facts)
    found = next((each for each in hearing.opinions if each.id == command.opinion_id), None)
    if found is None:
        raise UnknownOpinion
    text = fit_text(command.text, "text", MIN_OPINION_LENGTH, MAX_OPINION_LENGTH)
    if text == found.text:
        return apply_row(hearing, row)
    has_signing_begun = any(each.signed_at for each in facts.registrations)
    earlier = (*found.earlier, found.text) if has_signing_begun else found.earlier
    if len(earlier) > MAX_CORRECTIONS:
        raise Invalid("this opinion was corrected too often; record another", field="text")
    corrected = msgspec.structs.replace(found, text=text, recorded_at=facts.now, earlier=earlier)
    opinions = tuple(corrected if each is found else each for each in hearing.opinions)
    return apply_row(hearing, row, opinions=opinions)


def sign(hearing: Hearing, command: SignMinutes, facts: GuardInput) -> ParticipantOutcome:
    """签署笔录, 拒绝签署: sign the minutes, refuse with a reason, or be recorded as absent.

    Raises: IllegalTransition, NotPresent, MustSignPersonally, MinutesMissing, MinutesChanged, SignedBefore,
    TextTooShort, TextTooLong.
    """
    row = transition(hearing.state, Step.SIGN_MINUTES, msgspec.structs.replace(facts, signing=command))
    person = _require_registration(facts)
    by_staff = facts.by is not Role.RESIDENT
    absent = by_staff and command.absent and not command.signs
    refusal = None
    if not command.signs and not absent:
        refusal = fit_text(command.reason, "reason", MIN_REASON_LENGTH, MAX_REASON_LENGTH)
    signed = msgspec.structs.replace(
        person,
        signed=None if absent else command.signs,
        signed_at=person.signed_at or facts.now,
        refusal=refusal,
        on_paper=by_staff and command.on_paper and command.signs,
        absent=absent,
    )
    return ParticipantOutcome(apply_row(hearing, row), signed)


def _require_registration(facts: GuardInput) -> Registration:
    assert facts.person is not None, "the guards let nobody else through"
    return facts.person
