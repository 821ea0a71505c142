"""Views of the replies that go back to the city's 12345 platform."""

from datetime import datetime
from enum import StrEnum
from uuid import UUID

import msgspec

# A longest result with its corrections and the district's frame.
MAX_REPLY_LENGTH = 10_000
MAX_REPLIES_AT_ONCE = 100


class ConfirmedReply(msgspec.Struct, frozen=True, kw_only=True):
    """A reply as a person confirmed it, in one `round` of its ticket: 1, and one more for each return.

    `sequence` grows with every confirmation in the district, and none is stored behind a higher one. `text`
    is empty if the case has since become confidential. The gateway adds `by_name`.
    """

    sequence: int
    round: int
    text: str
    at: datetime
    by: UUID
    by_name: str | None = None


class ReplyRecord(msgspec.Struct, frozen=True, kw_only=True):
    """What has been replied to a ticket, which is now in this `round`.

    `basis` changes whenever the result does. `current` is the reply that may go to the city: the latest one,
    if the basis has not changed since. `earlier` has all others, latest first.
    """

    round: int
    basis: str
    current: ConfirmedReply | None = None
    earlier: tuple[ConfirmedReply, ...] = ()

    @property
    def latest_sequence(self) -> int:
        """The sequence of the latest reply, or 0."""
        return next((each.sequence for each in (self.current, *self.earlier) if each), 0)


class ReplyWarningKind(StrEnum):
    """Why a reply may not be fit to send."""

    NO_FINDING = "no_finding"  # it does not say what was found or done
    PROMISE = "promise"  # it only says what will be done, or who was told
    BLANK = "blank"  # it has a blank of a ready-made text, such as X月X日
    NAME = "name"  # it names a person
    NUMBER = "number"  # it has a phone or identity number that is not the district's


class ReplyWarning(msgspec.Struct, frozen=True, kw_only=True):
    """A doubt about a reply, with the `words` that caused it. It never prevents a confirmation."""

    kind: ReplyWarningKind
    words: tuple[str, ...] = ()


class ReplyReceipts(msgspec.Struct, frozen=True, kw_only=True):
    """The cases whose replies were `confirmed`, and those that are `outdated` and have to be read again.

    The gateway adds the `warnings` of each text, by case id.
    """

    confirmed: tuple[UUID, ...]
    outdated: tuple[UUID, ...] = ()
    warnings: dict[UUID, tuple[ReplyWarning, ...]] = {}


class ReplyDraft(msgspec.Struct, frozen=True, kw_only=True):
    """A ticket's reply for a person to read: the `current` one, or else its result in the district's frame.

    To confirm it, send `basis` and `follows` back with the text. `earlier` are the replies that were
    corrected, or that answered an earlier result or round, latest first. `state` is that of the case.
    `has_outcome` is false while it has no result and has not ended; a reply then tells of the progress.
    """

    ticket: str
    case_id: UUID
    state: str
    has_outcome: bool
    confidential: bool
    round: int
    basis: str
    follows: int
    text: str
    warnings: tuple[ReplyWarning, ...]
    current: ConfirmedReply | None
    earlier: tuple[ConfirmedReply, ...]


class ReplyDrafts(msgspec.Struct, frozen=True, kw_only=True):
    """Replies, the earliest deadline first."""

    items: tuple[ReplyDraft, ...]
