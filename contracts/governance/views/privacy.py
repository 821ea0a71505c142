"""Views of the votes and statements of one person, for that person."""

from datetime import datetime
from uuid import UUID

import msgspec


class OwnVote(msgspec.Struct, frozen=True, kw_only=True):
    """A vote whose roll lists a person.

    `used` says whether anyone has voted with this entitlement; several people may share one. `choice` is the
    person's own open ballot once the votes are counted. It cannot be known for a secret vote.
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


class OwnStatement(msgspec.Struct, frozen=True, kw_only=True):
    """A text that a person has written: a `topic`, an `opinion` at a hearing, or an `objection`.

    `about` is the topic, the hearing, the vote or the assembly, whose title is `title`.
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
