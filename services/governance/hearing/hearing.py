"""A hearing, its registrations, speeches and opinions. Pure."""

from datetime import datetime, timedelta
from uuid import UUID

import msgspec

from contracts.governance.views.hearings import Answered, Capacity, Side
from contracts.governance.views.hearings import HearingState as State
from contracts.vocabulary import Evidence

# Local hearing rules: ten days' notice, a third of the seats for interested parties or the public, and two
# thirds of the panel present.
NOTICE_DAYS, MAX_NOTICE_DAYS = 10, 60
MIN_PANEL_SIZE, MAX_PANEL_SIZE = 3, 500
MIN_SPEECH_MINUTES, MAX_SPEECH_MINUTES = 1, 60
MAX_EVIDENCE, MAX_OPINIONS, MAX_ACTIONS, MAX_NOTES, MAX_CORRECTIONS = 100, 1_000, 20, 200, 20
REPRESENTING = frozenset({Capacity.INTERESTED, Capacity.PUBLIC})


class Registration(msgspec.Struct, frozen=True, kw_only=True):
    """A person's registration for a hearing: by account, or by a name that staff entered.

    `seat` starts at 1 and is None for people who were not drawn. `signed` is False if the person refused to
    sign, and stays None if the person was `absent` at the signing. A withdrawn registration is ignored, and
    the person may register again.
    """

    id: UUID
    hearing_id: UUID
    capacity: Capacity
    side: Side
    account_id: UUID | None
    name: str
    code: str
    registered_at: datetime
    seat: int | None = None
    present: bool = False
    signed: bool | None = None
    signed_at: datetime | None = None
    refusal: str | None = None
    withdrawn_at: datetime | None = None
    on_paper: bool = False
    absent: bool = False


class Minutes(msgspec.Struct, frozen=True, kw_only=True):
    """An earlier version of the minutes, replaced after somebody refused to sign it."""

    text: str
    sha256: str
    signed: int
    refusals: tuple[str, ...]
    replaced_at: datetime


class Speech(msgspec.Struct, frozen=True, kw_only=True):
    """A request for the floor, and the speech that followed.

    `paused_at` is set while the speech is paused, and `paused_s` is the total of earlier pauses.
    """

    registration_id: UUID
    side: Side
    asked_at: datetime
    started_at: datetime | None = None
    ended_at: datetime | None = None
    paused_at: datetime | None = None
    paused_s: int = 0


class Opinion(msgspec.Struct, frozen=True, kw_only=True):
    """An opinion and the answer to it. `recorded_at` is the time of its present wording."""

    id: UUID
    registration_id: UUID
    side: Side
    text: str
    recorded_at: datetime
    answer: Answered | None = None
    reason: str | None = None
    earlier: tuple[str, ...] = ()


class Note(msgspec.Struct, frozen=True, kw_only=True):
    """A follow-up note on the results of the hearing."""

    at: datetime
    text: str


class Hearing(msgspec.Struct, frozen=True, kw_only=True):
    """A hearing on one topic.

    `sitting` is the number of the current sitting: it starts at 1 and increases with each further notice. A
    hearing decides nothing. `led_to` records its result: cases, a question for an assembly, or no action. An
    `automatic` hearing takes by itself the steps that need no input.
    """

    id: UUID
    topic_id: UUID
    community: str
    title: str
    state: State
    seats: int
    speech_minutes: int
    notice_days: int
    drafted_by: UUID
    drafted_at: datetime
    sitting: int = 0
    venue: str = ""
    noticed_at: datetime | None = None
    held_at: datetime | None = None
    registration_until: datetime | None = None
    draw_source: str = ""
    public_value: str | None = None
    seed: str | None = None
    opened_at: datetime | None = None
    closed_at: datetime | None = None
    minutes: str | None = None
    minutes_sha256: str | None = None
    earlier_minutes: tuple[Minutes, ...] = ()
    report: str | None = None
    reason: str | None = None
    led_to: State | None = None
    speeches: tuple[Speech, ...] = ()
    opinions: tuple[Opinion, ...] = ()
    evidence: tuple[Evidence, ...] = ()
    notes: tuple[Note, ...] = ()
    automatic: bool = False
    earlier_venues: tuple[str, ...] = ()
    earlier_titles: tuple[str, ...] = ()
    version: int = 1

    @property
    def speech_limit(self) -> timedelta:
        """The longest time for a speech."""
        return timedelta(minutes=self.speech_minutes)
