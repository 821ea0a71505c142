"""Guards for the steps of a hearing. Pure.

Each docstring states the condition that must hold; a `require_` guard raises a refusal otherwise.
"""

from collections.abc import Sequence
from datetime import datetime, timedelta

import msgspec

from chassis.local_time import get_day_start, to_local_day
from chassis.refusal import IllegalTransition, Invalid
from contracts.governance.commands.hearings import NoticeHearing, SignMinutes
from contracts.governance.views.hearings import Side
from contracts.governance.views.topics import TopicState
from contracts.vocabulary import Role
from services.governance.errors import NoticeTooShort, QuorumMissed, TooEarly
from services.governance.hearing.errors import (
    AskedBefore,
    FloorFree,
    FloorTaken,
    HearingExists,
    MinutesChanged,
    MinutesMissing,
    MustSignPersonally,
    NotAsked,
    NotPresent,
    OpinionsUnanswered,
    OtherSideWaits,
    RegisteredBefore,
    RegistrationNotOver,
    RegistrationOver,
    SignaturesMissing,
    SignedBefore,
    TooFewRepresentatives,
    UnknownRegistration,
    WorkNotDone,
)
from services.governance.hearing.hearing import MIN_PANEL_SIZE, REPRESENTING, Hearing, Registration, Speech
from services.governance.topic.topic import Topic

MAX_VALUE_LENGTH = 200
_OPPOSITE = {Side.FOR: Side.AGAINST, Side.AGAINST: Side.FOR}


class GuardInput(msgspec.Struct, frozen=True, kw_only=True):
    """The values that guards inspect; each handler fills in only the fields that its step needs.

    `person` is the registration that the step concerns. `registered` is true if the caller has already
    registered. `public_value` is None if everybody is seated without a draw. `under_way` is true
    if the topic has another open hearing. `work_open` is the number of unfinished work items.
    """

    by: Role
    now: datetime
    hearing: Hearing | None = None
    topic: Topic | None = None
    under_way: bool = False
    notice: NoticeHearing | None = None
    public_value: str | None = ""
    registrations: Sequence[Registration] = ()
    person: Registration | None = None
    registered: bool = False
    signing: SignMinutes | None = None
    work_open: int = 0

    @property
    def existing(self) -> Hearing:
        """The hearing, which exists for every step but the first."""
        assert self.hearing is not None, "only the first step has no hearing"
        return self.hearing


def is_automatic(facts: GuardInput) -> bool:
    """The hearing is automatic: it was drafted and announced in one command."""
    return facts.existing.automatic


def require_no_other_hearing(facts: GuardInput) -> None:
    """The topic has no other open hearing. Raises: HearingExists."""
    if facts.under_way:
        raise HearingExists


def require_topic_admitted(facts: GuardInput) -> None:
    """The topic is admitted. Raises: IllegalTransition."""
    assert facts.topic is not None, "a hearing is drafted on a topic"
    if facts.topic.state is not TopicState.ADMITTED:
        raise IllegalTransition(facts.topic.state, "hear")


def require_timely_notice(facts: GuardInput) -> None:
    """The hearing is announced ten days ahead, or more where the draft says so. Raises: NoticeTooShort."""
    assert facts.notice is not None, "a notice names the time"
    days = facts.existing.notice_days
    if facts.notice.held_at < facts.now + timedelta(days=days):
        raise NoticeTooShort(at_least=days, field="held_at")


def require_valid_registration_end(facts: GuardInput) -> None:
    """Registration ends after now and before the hearing. Raises: Invalid."""
    assert facts.notice is not None, "a notice names the last registration"
    if not facts.now < facts.notice.registration_until < facts.notice.held_at:
        raise Invalid("must be between now and the hearing", field="registration_until")


def require_registration_open(facts: GuardInput) -> None:
    """Registration has not ended. Raises: RegistrationOver."""
    until = facts.existing.registration_until
    if until is None or facts.now >= until:
        raise RegistrationOver


def require_not_registered(facts: GuardInput) -> None:
    """The person has not registered yet. Raises: RegisteredBefore."""
    if facts.registered:
        raise RegisteredBefore


def require_registration_over(facts: GuardInput) -> None:
    """Registration has ended, so the draw cannot influence who registers. Raises: RegistrationNotOver."""
    until = facts.existing.registration_until
    if until is None or facts.now < until:
        raise RegistrationNotOver(not_before=until.isoformat() if until else None)


def require_single_line_value(facts: GuardInput) -> None:
    """The public value is a single line, since it forms one line of the seed's input. Raises: Invalid."""
    if facts.public_value is None:
        return
    value = facts.public_value.strip()
    if not value or len(value) > MAX_VALUE_LENGTH or not value.isprintable():
        raise Invalid("one line of 1 to 200 characters", field="public_value")


def require_enough_public_seats(facts: GuardInput) -> None:
    """Interested parties and the public have enough registrations to fill a third of the seats.

    Raises: TooFewRepresentatives.
    """
    registered = len(facts.registrations)
    size = min(facts.existing.seats, registered)
    representing = sum(each.capacity in REPRESENTING for each in facts.registrations)
    if size < MIN_PANEL_SIZE or 3 * representing < size:
        at_least = MIN_PANEL_SIZE if size < MIN_PANEL_SIZE else -(-size // 3)
        raise TooFewRepresentatives(registered=registered, at_least=at_least)


def require_seat(facts: GuardInput) -> None:
    """The person is a panel member. Raises: UnknownRegistration."""
    if facts.person is None:
        raise UnknownRegistration


def require_day_reached(facts: GuardInput) -> None:
    """Check-in is not before the day of the hearing. Raises: TooEarly."""
    held_at = facts.existing.held_at
    if held_at is not None and to_local_day(facts.now) < to_local_day(held_at):
        raise TooEarly(not_before=get_day_start(to_local_day(held_at)).isoformat())


def require_start_time_reached(facts: GuardInput) -> None:
    """The hearing opens no earlier than announced. Raises: TooEarly."""
    held_at = facts.existing.held_at
    if held_at is None or facts.now < held_at:
        raise TooEarly(not_before=held_at.isoformat() if held_at else None)


def require_quorum(facts: GuardInput) -> None:
    """Two thirds of the panel are present: 3A >= 2R. Raises: QuorumMissed."""
    panel = sum(each.seat is not None for each in facts.registrations)
    attending = sum(each.present for each in facts.registrations)
    if panel == 0 or 3 * attending < 2 * panel:
        raise QuorumMissed(present=attending, panel=panel)


def require_present(facts: GuardInput) -> None:
    """The person has a seat and has checked in. Raises: NotPresent."""
    if facts.person is None or facts.person.seat is None or not facts.person.present:
        raise NotPresent


def require_not_waiting(facts: GuardInput) -> None:
    """The person is not waiting for the floor already. Raises: AskedBefore."""
    if _is_waiting(facts.existing, facts.person):
        raise AskedBefore


def require_waiting(facts: GuardInput) -> None:
    """The person has asked for the floor. Raises: NotAsked."""
    if not _is_waiting(facts.existing, facts.person):
        raise NotAsked


def require_free_floor(facts: GuardInput) -> None:
    """Nobody is speaking, or the speaker's time is up. Raises: FloorTaken."""
    speech = find_current_speech(facts.existing)
    if speech is not None and facts.now < compute_speech_end(facts.existing, speech, now=facts.now):
        raise FloorTaken


def require_speaker(facts: GuardInput) -> None:
    """Somebody has the floor. Raises: FloorFree."""
    if find_current_speech(facts.existing) is None:
        raise FloorFree


def require_alternating_sides(facts: GuardInput) -> None:
    """The floor goes to the opposing side if one of its speakers is waiting. Raises: OtherSideWaits."""
    assert facts.person is not None, "the floor is given to somebody"
    speeches = facts.existing.speeches
    sided = [each for each in speeches if each.started_at and each.side in _OPPOSITE]
    last = max(sided, key=lambda each: each.started_at or facts.now, default=None)
    if last is None or last.side is not facts.person.side:
        return
    if any(each.started_at is None and each.side is _OPPOSITE[last.side] for each in speeches):
        raise OtherSideWaits(side=_OPPOSITE[last.side].value)


def require_minutes_editable(facts: GuardInput) -> None:
    """Nobody has signed the minutes yet, or somebody has refused to sign. Raises: SignedBefore."""
    answers = {each.signed for each in facts.registrations}
    if True in answers and False not in answers:
        raise SignedBefore


def require_personal_signature(facts: GuardInput) -> None:
    """Staff may record the signature of a person with an account only if it is on paper.

    Raises: MustSignPersonally.
    """
    has_account = facts.person is not None and facts.person.account_id is not None
    assert facts.signing is not None, "somebody signs or refuses"
    if facts.signing.signs and not facts.signing.on_paper and has_account and facts.by is not Role.RESIDENT:
        raise MustSignPersonally


def require_minutes(facts: GuardInput) -> None:
    """The minutes have been written. Raises: MinutesMissing."""
    if facts.existing.minutes is None:
        raise MinutesMissing


def require_minutes_unchanged(facts: GuardInput) -> None:
    """The minutes are those that the signer has read. Raises: MinutesChanged."""
    assert facts.signing is not None, "somebody signs or refuses"
    if facts.signing.minutes_sha256 not in (None, facts.existing.minutes_sha256):
        raise MinutesChanged


def require_not_signed(facts: GuardInput) -> None:
    """The person has neither signed nor refused yet, or staff only recorded their answer from paper.

    Raises: SignedBefore.
    """
    if facts.person is not None and facts.person.signed is not None and not facts.person.on_paper:
        raise SignedBefore


def require_signing_complete(facts: GuardInput) -> None:
    """Everybody who was present has signed the minutes, refused to, or left. Raises: SignaturesMissing."""
    missing = sum(each.present and each.signed is None and not each.absent for each in facts.registrations)
    if missing:
        raise SignaturesMissing(missing=missing)


def require_opinions_answered(facts: GuardInput) -> None:
    """Every opinion has been adopted, partly adopted or rejected, with a reason.

    Raises: OpinionsUnanswered.
    """
    unanswered = sum(each.answer is None for each in facts.existing.opinions)
    if unanswered:
        raise OpinionsUnanswered(unanswered=unanswered)


def require_work_done(facts: GuardInput) -> None:
    """The resulting cases are done, or the assembly has decided the question. Raises: WorkNotDone."""
    if facts.work_open:
        raise WorkNotDone(work_open=facts.work_open)


def find_current_speech(hearing: Hearing) -> Speech | None:
    """Return the speech in progress, or None if the floor is free."""
    return next((each for each in hearing.speeches if each.started_at and each.ended_at is None), None)


def compute_speech_end(hearing: Hearing, speech: Speech, *, now: datetime) -> datetime:
    """Return when a speech's time runs out, unless it is paused again."""
    assert speech.started_at is not None, "the speech has begun"
    return speech.started_at + hearing.speech_limit + timedelta(seconds=sum_pauses_s(speech, now=now))


def sum_pauses_s(speech: Speech, *, now: datetime) -> int:
    """Return how long a speech has been paused in total, in whole seconds."""
    pause = timedelta(0) if speech.paused_at is None else now - speech.paused_at
    return speech.paused_s + int(pause.total_seconds())


def _is_waiting(hearing: Hearing, person: Registration | None) -> bool:
    return person is not None and any(
        each.registration_id == person.id and each.started_at is None for each in hearing.speeches
    )
