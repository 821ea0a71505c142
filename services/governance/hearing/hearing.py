"""A hearing, its registrations, speeches and opinions. Pure."""

from datetime import datetime, timedelta
from uuid import UUID

import msgspec

from contracts.governance.views.hearings import Answered, Capacity, Side
from contracts.governance.views.hearings import HearingState as State
from contracts.vocabulary import Evidence

# Local hearing rules: a notice of ten days, a third interested or public, two thirds present.
NOTICE_DAYS, LONGEST_NOTICE_DAYS = 10, 60
SMALLEST_PANEL, LARGEST_PANEL = 3, 500
SHORTEST_SPEECH, LONGEST_SPEECH = 1, 60
MOST_EVIDENCE, MOST_OPINIONS, MOST_ACTIONS, MOST_NOTES, MOST_CORRECTIONS = 100, 1_000, 20, 200, 20
REPRESENTING = frozenset({Capacity.INTERESTED, Capacity.PUBLIC})


class Registration(msgspec.Struct, frozen=True, kw_only=True):
    """Somebody who wants to take part, by their account or, registered by a clerk, by name.

    `seat` counts from 1, None for people who were not drawn. `signed` is False where somebody refused to.
    A withdrawn registration counts nowhere; the same person may register again.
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


class Minutes(msgspec.Struct, frozen=True, kw_only=True):
    """Minutes that were corrected after somebody had refused to sign them."""

    text: str
    sha256: str
    signed: int
    refusals: tuple[str, ...]
    replaced_at: datetime


class Speech(msgspec.Struct, frozen=True, kw_only=True):
    """A request for the floor, and the speech that followed.

    `paused_at` is set while the clock of a speech stands still, and `paused_s` counts the pauses before.
    """

    registration_id: UUID
    side: Side
    asked_at: datetime
    started_at: datetime | None = None
    ended_at: datetime | None = None
    paused_at: datetime | None = None
    paused_s: int = 0


class Opinion(msgspec.Struct, frozen=True, kw_only=True):
    """An opinion and the answer to it."""

    id: UUID
    registration_id: UUID
    side: Side
    text: str
    recorded_at: datetime
    answer: Answered | None = None
    reason: str | None = None


class Note(msgspec.Struct, frozen=True, kw_only=True):
    """A note on what the hearing has led to."""

    at: datetime
    text: str


class Hearing(msgspec.Struct, frozen=True, kw_only=True):
    """A hearing on one topic. `sitting` counts the notices, from 1.

    It decides nothing: `led_to` says whether it leads to cases, to a question for an assembly, or to nothing.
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
    version: int = 1

    @property
    def speech_limit(self) -> timedelta:
        """The longest time for a speech."""
        return timedelta(minutes=self.speech_minutes)
