"""What people do at a hearing: register, check in, speak, sign. Pure."""

from typing import NamedTuple
from uuid import UUID

import msgspec

from chassis.refusal import Invalid
from contracts.governance.commands.hearings import RecordOpinion, RegisterForHearing, SignMinutes
from contracts.vocabulary import Evidence
from services.governance.hearing.errors import RegisteredBefore
from services.governance.hearing.guards import Facts
from services.governance.hearing.hearing import (
    MOST_EVIDENCE,
    MOST_OPINIONS,
    Hearing,
    Opinion,
    Registration,
    Speech,
)
from services.governance.hearing.lifecycle import Step, transition
from services.governance.hearing.stages import (
    LONGEST_REASON,
    SHORTEST_REASON,
    moved,
    speeches_ended,
)
from services.wording import fit_text

SHORTEST_NAME, LONGEST_NAME = 1, 64
SHORTEST_OPINION, LONGEST_OPINION = 2, 5_000


class Attended(NamedTuple):
    """A hearing after a step of somebody who takes part, and that person's registration."""

    hearing: Hearing
    registration: Registration


def register(
    hearing: Hearing, command: RegisterForHearing, facts: Facts, *, account_id: UUID | None, code: str
) -> Attended:
    """报名, by an account or, where a clerk registers somebody, by name.

    Raises: IllegalTransition, RegistrationOver, RegisteredBefore, a text's length.
    """
    row = transition(hearing.state, Step.REGISTER, facts)
    name = ""
    if account_id is None:
        name = fit_text(command.name, "name", SHORTEST_NAME, LONGEST_NAME)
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
    return Attended(moved(hearing, row), registration)


def withdraw(hearing: Hearing, facts: Facts) -> Attended:
    """取消报名. Raises: IllegalTransition, RegistrationOver."""
    row = transition(hearing.state, Step.WITHDRAW, facts)
    return Attended(moved(hearing, row), msgspec.structs.replace(_person(facts), withdrawn_at=facts.now))


def check_in(hearing: Hearing, code: str, facts: Facts) -> Attended:
    """签到, by the code of a seat. Raises: IllegalTransition, TooEarly, UnknownRegistration."""
    sought = code.strip().upper()
    seated = (each for each in facts.registrations if each.seat is not None)
    facts = msgspec.structs.replace(
        facts, person=next((each for each in seated if each.code == sought), None)
    )
    row = transition(hearing.state, Step.CHECK_IN, facts)
    return Attended(moved(hearing, row), msgspec.structs.replace(_person(facts), present=True))


def ask_floor(hearing: Hearing, facts: Facts) -> Hearing:
    """申请发言. Raises: IllegalTransition, NotPresent, AskedBefore."""
    row = transition(hearing.state, Step.ASK_FLOOR, facts)
    person = _person(facts)
    asked = Speech(registration_id=person.id, side=person.side, asked_at=facts.now)
    return moved(hearing, row, speeches=(*hearing.speeches, asked))


def give_floor(hearing: Hearing, facts: Facts) -> Hearing:
    """请发言. A speaker whose time is up loses the floor.

    Raises: IllegalTransition, NotPresent, NotAsked, FloorTaken, OtherSideWaits.
    """
    row = transition(hearing.state, Step.GIVE_FLOOR, facts)
    person = _person(facts)
    speeches = [
        msgspec.structs.replace(each, started_at=facts.now)
        if each.registration_id == person.id and each.started_at is None
        else each
        for each in speeches_ended(hearing, now=facts.now)
    ]
    return moved(hearing, row, speeches=tuple(speeches))


def submit_evidence(hearing: Hearing, files: tuple[Evidence, ...], facts: Facts) -> Hearing:
    """提交材料. Raises: IllegalTransition, Invalid."""
    row = transition(hearing.state, Step.SUBMIT_EVIDENCE, facts)
    known = {each.media_id for each in hearing.evidence}
    evidence = (*hearing.evidence, *(each for each in files if each.media_id not in known))
    if not files or len(evidence) > MOST_EVIDENCE:
        raise Invalid(f"from 1 to {MOST_EVIDENCE}", field="evidence")
    return moved(hearing, row, evidence=evidence)


def record_opinion(hearing: Hearing, command: RecordOpinion, facts: Facts) -> Hearing:
    """记录意见, until the report. Raises: IllegalTransition, NotPresent, Invalid, a text's length."""
    row = transition(hearing.state, Step.RECORD_OPINION, facts)
    person = _person(facts)
    if len(hearing.opinions) >= MOST_OPINIONS or any(
        each.id == command.opinion_id for each in hearing.opinions
    ):
        raise Invalid("already recorded, or too many", field="opinion_id")
    opinion = Opinion(
        id=command.opinion_id,
        registration_id=person.id,
        side=person.side,
        text=fit_text(command.text, "text", SHORTEST_OPINION, LONGEST_OPINION),
        recorded_at=facts.now,
    )
    return moved(hearing, row, opinions=(*hearing.opinions, opinion))


def sign(hearing: Hearing, command: SignMinutes, facts: Facts) -> Attended:
    """签署笔录, or 拒绝签署 with the reason.

    Raises: IllegalTransition, NotPresent, SignsThemselves, MinutesMissing, SignedBefore, a text's length.
    """
    row = transition(hearing.state, Step.SIGN_MINUTES, facts)
    refusal = None
    if not command.signs:
        refusal = fit_text(command.reason, "reason", SHORTEST_REASON, LONGEST_REASON)
    signed = msgspec.structs.replace(
        _person(facts), signed=command.signs, signed_at=facts.now, refusal=refusal
    )
    return Attended(moved(hearing, row), signed)


def _person(facts: Facts) -> Registration:
    assert facts.person is not None, "the guards let nobody else through"
    return facts.person
