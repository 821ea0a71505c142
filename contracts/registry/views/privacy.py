"""Views of a person's own data, and requests to correct or delete it."""

from datetime import date, datetime
from enum import StrEnum
from uuid import UUID

import msgspec

from contracts.registry.views.electors import RulingView
from contracts.registry.views.facts import PersonFacts
from contracts.registry.views.party import OfferView
from contracts.registry.views.people import CorrectionView, Relation, RevealView, UnitUse
from contracts.registry.views.volunteers import ServiceLine
from contracts.vocabulary import Name


class DataWish(StrEnum):
    """The kind of a data request: correction or deletion."""

    CORRECTION = "correction"  # 更正
    DELETION = "deletion"  # 删除


class DataRequestState(StrEnum):
    """The state of a data request."""

    OPEN = "open"  # 待办理
    CHECKED = "checked"  # 待复核
    DONE = "done"  # 已办理
    DECLINED = "declined"  # 不予办理


class StillNeeded(StrEnum):
    """Why a person's data cannot be deleted yet."""

    PROPERTY = "property"  # 名下有房屋
    ROLL = "roll"  # 在表决名册上
    CASE = "case"  # 有未办结案件


class DataRequestReceipt(msgspec.Struct, frozen=True, kw_only=True):
    """The state of a data request after a command."""

    request_id: UUID
    kind: DataWish
    state: DataRequestState


class DataRequestView(msgspec.Struct, frozen=True, kw_only=True):
    """A data request, as the person concerned sees it."""

    request_id: UUID
    kind: DataWish
    state: DataRequestState
    text: str
    asked_at: datetime
    answer: str | None = None
    answered_at: datetime | None = None


class DataRequestItem(msgspec.Struct, frozen=True, kw_only=True):
    """A pending data request, with the person's masked name.

    `checked_by` has approved a deletion, which a second member of staff must confirm. Data that is
    `still_needed` cannot be deleted; open reports are checked only when the deletion is approved.
    """

    request_id: UUID
    person_id: UUID
    name: str
    kind: DataWish
    state: DataRequestState
    text: str
    asked_at: datetime
    checked_by: str | None
    still_needed: tuple[StillNeeded, ...]


class DataRequestList(msgspec.Struct, frozen=True, kw_only=True):
    """The pending data requests, oldest first."""

    items: tuple[DataRequestItem, ...]


class PersonDetails(msgspec.Struct, frozen=True, kw_only=True):
    """A person's unmasked data in the register. `birthday` is 0001-01-01 if it is not known."""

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
    """A diary note of what a person said, or a commitment to that person such as a promise or an errand."""

    at: datetime
    text: str


class PersonRecord(msgspec.Struct, frozen=True, kw_only=True):
    """A person's full record: their data, the log of its disclosures, and their data requests.

    `person` is None for an account whose owner is not on the register.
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
    # Never in a copy that the residents' committee hands out.
    facts: PersonFacts | msgspec.UnsetType = msgspec.UNSET
    # Left out if no election committee has ruled on the person.
    rulings: tuple[RulingView, ...] | msgspec.UnsetType = msgspec.UNSET
