"""Views of the votes and statements of one person, for that person."""

from datetime import date, datetime
from uuid import UUID

import msgspec


class OwnVote(msgspec.Struct, frozen=True, kw_only=True):
    """A vote whose roll lists a person.

    `used` says whether anyone has voted with this entitlement; several people may share one. `choice` is the
    person's own open ballot once the votes are counted. In a secret vote, the choice cannot be known.
    """

    vote_id: UUID
    title: str
    community: str
    mode: str
    state: str
    opens_at: datetime | None
    closes_at: datetime | None
    entitlement_id: UUID
    used: bool
    choice: tuple[str, ...] | None


class OwnHome(msgspec.Struct, frozen=True, kw_only=True):
    """A household in which a person lives or lived, up to, not including, the day `until`."""

    household: str
    since: date
    until: date | None


class OwnStatement(msgspec.Struct, frozen=True, kw_only=True):
    """A text that a person has written: a `topic`, an `opinion` at a hearing, or an `objection`.

    An `answer` is the option that they chose in a consultation, and a `door_answer` is an option that staff
    entered for their household. `about` is the id of the matter, and `title` its title.
    """

    kind: str
    about: UUID
    title: str
    text: str
    at: datetime


class OwnStatements(msgspec.Struct, frozen=True, kw_only=True):
    """Everything that a person has written in residents' decisions, newest first."""

    items: tuple[OwnStatement, ...]


class OwnVotes(msgspec.Struct, frozen=True, kw_only=True):
    """The votes whose roll lists a person, newest first."""

    items: tuple[OwnVote, ...]
