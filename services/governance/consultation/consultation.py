"""A consultation, its answers and its steps. Pure."""

from datetime import datetime, timedelta
from uuid import UUID

import msgspec
from msgspec.structs import replace

from chassis.refusal import Conflict, Forbidden, Invalid
from contracts.governance.commands.courtyard import CorrectConsultation, OpenConsultation
from contracts.governance.views.courtyard import Amendment, ConcernedPlace
from contracts.governance.views.courtyard import ConsultationState as State
from contracts.registry.views.reference import PlacePath
from services.governance.amendments import add_amendment
from services.governance.concerned import list_current_codes, resolve_places
from services.wording import fit_text

MAX_DURATION = timedelta(days=30)
MIN_OPTIONS, MAX_OPTION_LENGTH = 2, 100


class Consultation(msgspec.Struct, frozen=True, kw_only=True):
    """A question with the committee's own options. `reason` is set once it is cancelled."""

    id: UUID
    community: str
    topic_id: UUID | None
    title: str
    text: str
    places: tuple[ConcernedPlace, ...]
    options: tuple[str, ...]
    asked_at: datetime
    closes_at: datetime
    reason: str | None = None
    amendments: tuple[Amendment, ...] = ()
    version: int = 1

    def compute_state(self, now: datetime) -> State:
        """Return the consultation's state at a given time."""
        if self.reason is not None:
            return State.CANCELLED
        return State.OPEN if now < self.closes_at else State.CLOSED


class Answer(msgspec.Struct, frozen=True, kw_only=True):
    """A household's answer, and the account that gave or entered it. `option` is None if it was retracted."""

    consultation_id: UUID
    household: str
    grid: str | None
    option: int | None
    at_door: bool
    by: UUID
    at: datetime


def open_consultation(command: OpenConsultation, *, community: str, now: datetime) -> Consultation:
    """发起: open a consultation, which takes answers from now on.

    Raises: Invalid, TextTooShort, TextTooLong.
    """
    options = tuple(fit_text(each, "options", 1, MAX_OPTION_LENGTH) for each in command.options)
    if len(set(options)) < max(len(options), MIN_OPTIONS):
        raise Invalid("give at least two options, all of them different", field="options")
    if not now < command.closes_at <= now + MAX_DURATION:
        raise Invalid("choose an end within the next thirty days", field="closes_at")
    return Consultation(
        id=command.consultation_id,
        community=community,
        topic_id=command.topic_id,
        title=fit_text(command.title, "title", 2, 200),
        text=fit_text(command.text, "text", 0, 5_000),
        places=resolve_places(command.places, command.found_places, community),
        options=options,
        asked_at=now,
        closes_at=command.closes_at,
    )


def check_answer(consultation: Consultation, home: PlacePath, new: Answer, earlier: Answer | None) -> None:
    """Check that an answer may be accepted. Raises: Conflict, Forbidden, Invalid."""
    if consultation.compute_state(new.at) is not State.OPEN:
        raise Conflict("this consultation has ended; tell the residents' committee what you think")
    if set(list_current_codes(consultation.places)).isdisjoint(home.within):
        raise Forbidden("this consultation asks other households; you can follow its result")
    if new.option is not None and not 0 <= new.option < len(consultation.options):
        raise Invalid("choose one of the options", field="option")
    if new.at_door and earlier is not None and not earlier.at_door:
        raise Conflict("this household has answered by itself, and can change its answer on its phone")


def correct(consultation: Consultation, command: CorrectConsultation, *, now: datetime) -> Consultation:
    """更正: correct the wording or the closing time. Raises: Conflict, Invalid, TextTooShort, TextTooLong."""
    _refuse_if_cancelled(consultation)
    if command.closes_at > now + MAX_DURATION:
        raise Invalid("choose an end within the next thirty days", field="closes_at")
    amendment = Amendment(
        at=now,
        reason=fit_text(command.reason, "reason", 2, 5_000),
        earlier=(consultation.title, consultation.text),
        earlier_time=consultation.closes_at,
    )
    return replace(
        consultation,
        title=fit_text(command.title, "title", 2, 200),
        text=fit_text(command.text, "text", 0, 5_000),
        closes_at=max(command.closes_at, min(now, consultation.closes_at)),
        amendments=add_amendment(consultation.amendments, amendment, erase=command.erase_earlier),
    )


def check_same_question(asked: Consultation, corrected: Consultation) -> None:
    """Check that a correction only masks characters with `*`, as required once households have answered.

    Raises: Conflict.
    """
    for old, new in ((asked.title, corrected.title), (asked.text, corrected.text)):
        if len(old) != len(new) or any(
            now not in (was, "*", "＊") for was, now in zip(old, new, strict=True)
        ):
            raise Conflict("households have answered; cover personal data with *, or cancel and ask anew")


def cancel(consultation: Consultation, reason: str) -> Consultation:
    """取消: cancel a consultation. Raises: Conflict, TextTooShort, TextTooLong."""
    _refuse_if_cancelled(consultation)
    return replace(consultation, reason=fit_text(reason, "reason", 2, 5_000))


def _refuse_if_cancelled(consultation: Consultation) -> None:
    if consultation.reason is not None:
        raise Conflict("this was cancelled; begin a new one")
