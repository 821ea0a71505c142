"""What the system knows of one person, as that person sees it."""

from datetime import date, datetime
from uuid import UUID

import msgspec

from contracts.commands.data_requests import DataRequestView
from contracts.commands.party import OfferView
from contracts.commands.people import CorrectionView, Relation, RevealView, UnitUse
from contracts.commands.volunteers import ServiceLine
from contracts.vocabulary import Name, Point


class PersonDetails(msgspec.Struct, frozen=True, kw_only=True):
    """The register's data of a person, without masks."""

    name: str
    birthday: date
    id_number: str | None
    phone: str | None
    address: str | None
    died_on: date | None


class HomeOfPerson(msgspec.Struct, frozen=True, kw_only=True):
    """Where a person lives or lived, up to, not including, the day `until`."""

    household: str
    address: Name
    relation: Relation
    since: date
    until: date | None


class PropertyOfPerson(msgspec.Struct, frozen=True, kw_only=True):
    """A unit that a person owns or owned, up to, not including, the day `until`."""

    code: str
    address: Name
    use: UnitUse
    area_hundredths_m2: int
    since: date
    until: date | None


class HomeNote(msgspec.Struct, frozen=True, kw_only=True):
    """What the person told a grid worker, or what was agreed with them, such as a promise or an errand."""

    at: datetime
    text: str


class PersonRecord(msgspec.Struct, frozen=True, kw_only=True):
    """What the register knows of a person, who has seen it without masks, and what they have asked about it.

    `person` is None for an account of somebody who is not on the register.
    """

    person: PersonDetails | None
    homes: tuple[HomeOfPerson, ...] = ()
    property: tuple[PropertyOfPerson, ...] = ()
    corrections: tuple[CorrectionView, ...] = ()
    seen_by: tuple[RevealView, ...] = ()
    requests: tuple[DataRequestView, ...] = ()
    notes: tuple[HomeNote, ...] = ()
    volunteered: tuple[ServiceLine, ...] = ()
    # Never in a copy that a clerk hands out.
    offers: tuple[OfferView, ...] = ()


class OwnReport(msgspec.Struct, frozen=True, kw_only=True):
    """A report with everything that its reporter has said. `files` are the ids of photos and others."""

    case_id: UUID
    number: str
    state: str
    reported_at: datetime
    occurred_at: datetime
    channel: str
    category: str | None
    community: str
    grid: str
    text: str
    address: str
    point: Point | None
    question: str | None
    answer: str | None
    score: int | None
    resolved: bool | None
    files: tuple[UUID, ...]
    confidential: bool = False


class JoinedReport(msgspec.Struct, frozen=True, kw_only=True):
    """Somebody else's report that a person has joined 附议, or into which their own was merged.

    It is `confidential` if their own report is.
    """

    case_id: UUID
    number: str
    since: datetime
    confidential: bool = False


class OwnReports(msgspec.Struct, frozen=True, kw_only=True):
    """A page of a person's reports, newest first. The first page has all that they have joined."""

    items: tuple[OwnReport, ...]
    joined: tuple[JoinedReport, ...]
    next_cursor: str | None


class OwnVote(msgspec.Struct, frozen=True, kw_only=True):
    """A vote that a person is on the roll of.

    `used` says whether somebody has voted with this entitlement; several people may share one. `choice` is
    the person's own open ballot once the votes are counted. Nobody can tell it of a secret vote.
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
    """What a person has written: a `topic`, an `opinion` at a hearing, or an `objection`.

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
    """The votes that a person is on the roll of, newest first."""

    items: tuple[OwnVote, ...]
