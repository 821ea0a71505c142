"""Views of persons, their homes and their property."""

from datetime import date, datetime
from enum import StrEnum
from typing import Annotated
from uuid import UUID

import msgspec
from msgspec import UNSET, UnsetType

from contracts.limits import described
from contracts.registry.events import Tier
from contracts.vocabulary import Name


class Relation(StrEnum):
    """The relation of a person to the head of the household."""

    HEAD = "head"  # 户主
    SPOUSE = "spouse"  # 配偶
    CHILD = "child"  # 子女
    PARENT = "parent"  # 父母
    GRANDPARENT = "grandparent"  # 祖父母
    GRANDCHILD = "grandchild"  # 孙子女
    SIBLING = "sibling"  # 兄弟姐妹
    OTHER = "other"  # 其他


class UnitUse(StrEnum):
    """The use of a unit. Parking spaces do not count in an owners' vote."""

    DWELLING = "dwelling"  # 住宅
    COMMERCIAL = "commercial"  # 商业
    PARKING = "parking"  # 车位


class IdKind(StrEnum):
    """The kind of document 证件类型 that a person's `id_number` belongs to."""

    IDENTITY_CARD = "identity_card"  # 居民身份证
    PASSPORT = "passport"  # 护照
    HONG_KONG_MACAO_PERMIT = "hong_kong_macao_permit"  # 港澳居民来往内地通行证
    TAIWAN_PERMIT = "taiwan_permit"  # 台湾居民来往大陆通行证


# The birthday of an owner whose deed names none. Programs rely on there being a date.
UNKNOWN_BIRTHDAY = date.min


class Revealable(StrEnum):
    """The masked fields that can be revealed."""

    NAME = "name"  # 姓名
    BIRTHDAY = "birthday"  # 出生日期
    ID_NUMBER = "id_number"  # 身份证号
    PHONE = "phone"  # 电话
    ADDRESS = "address"  # 地址


class ImportKind(StrEnum):
    """The kind of rows in an imported file."""

    PERSONS = "persons"  # 居民
    UNITS = "units"  # 房屋


class PersonReceipt(msgspec.Struct, frozen=True, kw_only=True):
    """The household of a person after a command."""

    person_id: UUID
    household: str | None


class RowFault(msgspec.Struct, frozen=True, kw_only=True):
    """Why a row cannot be imported.

    It gives the row's number as in a spreadsheet, the column and an error code, but never the cell's value.
    """

    row: int
    column: str
    code: str
    text: Annotated[str, described("The same as readable text, in the language of the request.")] = ""


class ColumnRead(msgspec.Struct, frozen=True, kw_only=True):
    """A column of a file by its heading, and the name under which it is read; null if it is ignored."""

    heading: str
    read_as: str | None


class GrownBuilding(msgspec.Struct, frozen=True, kw_only=True):
    """A building that a file adds, or adds homes to, with the Chinese names of the places above it."""

    community: str
    grid: str
    name: str
    is_new: bool
    homes: Annotated[int, described("How many homes are new.")]
    resembles: Annotated[str | None, described("An estate nearby that a new name may be a misspelling of.")]
    estate: Annotated[str, described("Its estate, as `estates` of an import names it.")] = ""
    flats: Annotated[tuple[str, ...], described("The first 30 new homes of a building on record.")] = ()


class NewPlaces(msgspec.Struct, frozen=True, kw_only=True):
    """How many places the addresses in a file add, and the first 500 buildings, doubtful ones first."""

    buildings: int
    doorways: int
    homes: int
    items: tuple[GrownBuilding, ...]


class ImportReport(msgspec.Struct, frozen=True, kw_only=True):
    """The result of checking or importing a file. If it has any fault, nothing is imported.

    `passed_over` are the rows with totals, notes or a repeated heading. `other_phones` are the rows of known
    persons whose phone differs from the record, which only a correcting import changes.
    """

    kind: str
    rows: int
    new: int
    known: int
    faults: tuple[RowFault, ...]
    columns: tuple[ColumnRead, ...] = ()
    passed_over: tuple[int, ...] = ()
    corrected: int = 0
    other_phones: tuple[int, ...] = ()
    new_places: NewPlaces | None = None
    warnings: Annotated[
        tuple[RowFault, ...], described("Cells that are skipped; their rows are still imported.")
    ] = ()
    warned: Annotated[int, described("How many rows have warnings.")] = 0
    completed: Annotated[int, described("How many of the known persons get facts that they lacked.")] = 0
    vacant: Annotated[int, described("How many flats are newly marked as empty.")] = 0


class EarlierValue(msgspec.Struct, frozen=True, kw_only=True):
    """A field's masked value before a correction; null if it was empty. `place` names a household."""

    field: str
    value: str | None
    place: Name | msgspec.UnsetType = msgspec.UNSET


class CorrectionView(msgspec.Struct, frozen=True, kw_only=True):
    """A correction: when (real time), by whom, why, and what it replaced."""

    at: datetime
    corrected_by: str
    reason: str
    earlier: tuple[EarlierValue, ...]
    stock_reason: (
        Annotated[Name, described("`reason` in each language, unless a person typed it.")] | msgspec.UnsetType
    ) = msgspec.UNSET


class CorrectionPage(msgspec.Struct, frozen=True, kw_only=True):
    """The newest hundred corrections, newest first."""

    items: tuple[CorrectionView, ...]


class PersonView(msgspec.Struct, frozen=True, kw_only=True):
    """A person's masked data: `张*`, `110101********1234`, `138****0001`.

    Household and relation are the current ones. `born_in` is 1 for an owner whose birthday is not known.
    `since_assumed` says that `since` is the home's first day on record, as after an import without a date.
    """

    person_id: UUID
    name: str
    born_in: int
    id_number: str | None
    phone: str | None
    address: str | None
    household: str | None
    relation: str | None
    since: date | None
    died_on: date | None = None
    id_kind: IdKind | msgspec.UnsetType = msgspec.UNSET
    since_assumed: bool | msgspec.UnsetType = msgspec.UNSET
    home: (
        Annotated[Name, described("The name of `household`, in the results of a search.")] | msgspec.UnsetType
    ) = msgspec.UNSET


class PersonPage(msgspec.Struct, frozen=True, kw_only=True):
    """A page of persons, in the order of their households."""

    items: tuple[PersonView, ...]
    next_cursor: str | None


class PersonRevealed(msgspec.Struct, frozen=True, kw_only=True, omit_defaults=True):
    """The requested fields, unmasked. The disclosure is logged."""

    person_id: UUID
    name: str | None = None
    birthday: date | None = None
    id_number: str | None = None
    phone: str | None = None
    address: str | None = None


class CasePersonName(msgspec.Struct, frozen=True, kw_only=True):
    """An applicant, party or petitioner. What is unknown, or not for the caller, is null."""

    person_id: UUID
    name: str
    address: str | None = None
    phone: str | None = None
    id_number: str | None = None


class CasePersonNames(msgspec.Struct, frozen=True, kw_only=True):
    """The persons of a case, except those whose data has been deleted. The disclosure is logged.

    The window also gets the name and phone number of the `submitter`, who has applied for the applicant.
    """

    items: tuple[CasePersonName, ...]
    submitter: CasePersonName | UnsetType = UNSET


class PhoneRevealed(msgspec.Struct, frozen=True, kw_only=True):
    """A reporter's phone number. The disclosure is logged.

    `stated_phone` is another number, which the reporter gave in answer to a question. `name` is how a caller
    asked to be addressed; a name from the register is never returned.
    """

    phone: str
    stated_phone: str | None = None
    name: str | msgspec.UnsetType = msgspec.UNSET


class CallerFound(msgspec.Struct, frozen=True, kw_only=True):
    """The resident with a phone number: their account, masked name and home grid."""

    account_id: UUID
    name: str
    grid: str | None


class RevealView(msgspec.Struct, frozen=True, kw_only=True):
    """A logged disclosure of a person's data: its recipient, fields, time (real time) and reason.

    `name` is the display name of the account `revealed_to`.
    """

    at: datetime
    person_id: UUID
    revealed_to: str
    fields: tuple[str, ...]
    reason: str
    name: str | None = None
    stock_reason: (
        Annotated[Name, described("`reason` in each language, unless a person typed it.")] | msgspec.UnsetType
    ) = msgspec.UNSET


class RevealPage(msgspec.Struct, frozen=True, kw_only=True):
    """The newest hundred entries, newest first."""

    items: tuple[RevealView, ...]


class OwnerView(msgspec.Struct, frozen=True, kw_only=True):
    """An owner: an organisation with its name, or a person with a masked name."""

    owner_id: UUID
    name: str
    organisation: bool
    since: date
    has_died: bool = False


class UnitView(msgspec.Struct, frozen=True, kw_only=True):
    """A unit of property with its present owners."""

    unit_id: UUID
    code: str
    place: str
    use: str
    area_hundredths_m2: int
    owners: tuple[OwnerView, ...]


class UnitPage(msgspec.Struct, frozen=True, kw_only=True):
    """A page of units, in the order of their codes."""

    items: tuple[UnitView, ...]
    next_cursor: str | None


class CodeRequested(msgspec.Struct, frozen=True, kw_only=True):
    """The request for a one-time code. The answer is the same whether the phone is known or not.

    `registered_only` means that the day's codes for numbers that are not on the register have run out. Only a
    demo has `demo_code`: the code for an invented number, 120 and eight digits, which no real phone has.
    """

    request_id: UUID
    expires_at: datetime
    registered_only: bool = False
    demo_code: str | msgspec.UnsetType = msgspec.UNSET


class RollReason(StrEnum):
    """The reason why a person joined or left a roll."""

    CAME_OF_AGE = "came_of_age"  # 年满十八周岁
    MOVED = "moved"  # 迁入或迁出
    DIED = "died"  # 去世
    PROPERTY = "property"  # 产权变更
    CORRECTED = "corrected"  # 登记或更正


class RollChange(msgspec.Struct, frozen=True, kw_only=True):
    """A person who joined or left since the previous roll."""

    person_id: UUID
    name: str
    joined: bool
    reason: RollReason


class RollChanges(msgspec.Struct, frozen=True, kw_only=True):
    """The changes since `before`, the previous roll of the same place and kind (null if there is none).

    `joined` and `left` count everybody; `items` are the first five hundred.
    """

    before: UUID | None
    joined: int
    left: int
    items: tuple[RollChange, ...]


class RollEntryView(msgspec.Struct, frozen=True, kw_only=True):
    """One voting right on a roll: the households or buildings that it stands for, and who may cast it.

    `electors` are names, masked unless revealed. `organisations` are owners that vote on paper. `addresses`
    name the `places`. For a voter whom a ruling has added, the place is the whole community.
    """

    entitlement_id: UUID
    places: tuple[str, ...]
    electors: tuple[str, ...]
    organisations: tuple[str, ...]
    area_hundredths_m2: int
    addresses: tuple[Name, ...] | msgspec.UnsetType = msgspec.UNSET


class RollEntryPage(msgspec.Struct, frozen=True, kw_only=True):
    """A page of a roll, in the order of places."""

    items: tuple[RollEntryView, ...]
    next_cursor: str | None


class PhoneHolder(msgspec.Struct, frozen=True, kw_only=True):
    """One of several residents with the same phone: the masked name and the year of birth."""

    person_id: UUID
    name: str
    born_in: int


class PhoneHolders(msgspec.Struct, frozen=True, kw_only=True):
    """The residents with a phone, the oldest first."""

    items: tuple[PhoneHolder, ...]


class BodyKind(StrEnum):
    """The three organisations of a community 一委一居一中心. Every community has one of each."""

    PARTY_COMMITTEE = "party_committee"  # 社区党委
    RESIDENTS_COMMITTEE = "residents_committee"  # 居民委员会
    SERVICE_CENTRE = "service_centre"  # 社区服务中心


class BodyView(msgspec.Struct, frozen=True, kw_only=True):
    """One of a community's three organisations 一委一居一中心."""

    code: str
    kind: str
    name_zh: str
    name_en: str
    valid_from: date


class GroupView(msgspec.Struct, frozen=True, kw_only=True):
    """A resident group 居民小组 and how many households it has."""

    code: str
    name_zh: str
    name_en: str
    households: int


class CommunityView(msgspec.Struct, frozen=True, kw_only=True):
    """The present organisation of a community."""

    code: str
    bodies: tuple[BodyView, ...]
    groups: tuple[GroupView, ...]


class CallerNoted(msgspec.Struct, frozen=True, kw_only=True):
    """The `caller` id to use in the report. Name and phone are deleted at `kept_until`."""

    caller: UUID
    kept_until: datetime


class HomeView(msgspec.Struct, frozen=True, kw_only=True):
    """A building, a doorway or a household."""

    code: str
    tier: Tier
    name_zh: str
    name_en: str
    residents: Annotated[int | None, described("How many people live in a household; null for the rest.")]


class Housemate(msgspec.Struct, frozen=True, kw_only=True):
    """Somebody who lives in the caller's `household`, or the caller."""

    person_id: UUID
    name: str
    household: str


class Homes(msgspec.Struct, frozen=True, kw_only=True):
    """Buildings first, then doorways, then households. `more` says whether there are others."""

    items: tuple[HomeView, ...]
    more: bool
    members: tuple[Housemate, ...] | msgspec.UnsetType = msgspec.UNSET


class RollPreview(msgspec.Struct, frozen=True, kw_only=True):
    """The number of entries that each kind of roll would have."""

    households: int
    adults: int
    owners: int


class AdultResident(msgspec.Struct, frozen=True, kw_only=True):
    """An adult who lives in a community today."""

    person_id: UUID
    household: str


class NamedPerson(msgspec.Struct, frozen=True, kw_only=True):
    """A person's full name and home; the home is empty if they have died or no longer live here."""

    person_id: UUID
    name: str
    home_zh: str
    home_en: str


class NamedPersons(msgspec.Struct, frozen=True, kw_only=True):
    """Persons by name. Those of other communities, and those whose data was deleted, are left out."""

    items: tuple[NamedPerson, ...]
