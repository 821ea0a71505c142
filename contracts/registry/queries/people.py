"""Queries about persons, their homes and their property.

Passwords and personal data are only sent by RPC, which is not persistent, and are never logged.
"""

from typing import Annotated, ClassVar
from uuid import UUID

from msgspec import UNSET, UnsetType

from contracts.limits import Code, Cursor, PageSize, described, limited
from contracts.registry.queries.base import RegistryQuery, RegistryWritingQuery
from contracts.registry.views.facts import PersonFacts
from contracts.registry.views.people import (
    AdultResident,
    CallerFound,
    CasePersonNames,
    CommunityView,
    CorrectionPage,
    Homes,
    NamedPersons,
    PersonPage,
    PersonRevealed,
    PersonView,
    PhoneRevealed,
    Revealable,
    RevealPage,
    RollChanges,
    RollEntryPage,
    RollPreview,
    UnitPage,
)

_Place = Annotated[Code, described("A community, a grid, or anything below it.")]


class GetCommunity(RegistryQuery[CommunityView]):
    """A community's three organisations 一委一居一中心, and its resident groups."""

    method: ClassVar[str] = "community"
    code: str


class GetPerson(RegistryQuery[PersonView]):
    """A person's masked data."""

    method: ClassVar[str] = "person"
    person_id: UUID


class FindCaller(RegistryQuery[CallerFound]):
    """The resident who calls from a phone number."""

    method: ClassVar[str] = "find_caller"
    phone: str
    name: str | None = None


class ListCallers(RegistryQuery[tuple[UUID, ...]]):
    """The ids of the residents and noted callers who have a phone number; none if it is no phone number."""

    method: ClassVar[str] = "list_callers"
    phone: str


class ListPersons(RegistryQuery[PersonPage]):
    """A page of the persons who live at a place, masked."""

    method: ClassVar[str] = "list_persons"
    place: _Place
    cursor: Cursor | None = None
    limit: PageSize = 20


class FindPersons(RegistryWritingQuery[PersonPage]):
    """Search your community by name, phone or identity number; returns up to fifty persons, masked.

    Part of a name is enough. Persons who have left or died are included, unless `address` names a part of
    the address where they must live now. A clerk gets full names, which is logged.
    """

    method: ClassVar[str] = "find_persons"
    name: Annotated[str, limited(minLength=2, maxLength=64)] | None = None
    phone: Annotated[str, limited(minLength=1, maxLength=32)] | None = None
    id_number: Annotated[str, limited(minLength=1, maxLength=32)] | None = None
    address: Annotated[str, limited(minLength=1, maxLength=64)] | UnsetType = UNSET


class RevealPerson(RegistryWritingQuery[PersonRevealed]):
    """Unmasked data of a person. The request and its reason are recorded.

    A dispatcher sets `confidential` to ask for the reporter of a confidential case. The community's staff do
    not see the record of such a request.
    """

    method: ClassVar[str] = "reveal_person"
    person_id: UUID
    fields: tuple[Revealable, ...]
    reason: str
    confidential: bool = False


class RevealPhone(RegistryWritingQuery[PhoneRevealed]):
    """A reporter's phone number, for whoever handles the case with this `number`. The request is recorded.

    With `danger`, a dispatcher or a grid worker asks because of a danger to life. `confidential` is as in
    `RevealPerson`. `stated_phone` is a number that the reporter gave in the case. With `question`, staff ask
    in order to pass a question on to a caller. With `correction`, staff want to correct a wrong answer, and
    there is no case. With `ticket`, the hotline answers one of the city's tickets itself. With `outcome`,
    staff ask the caller of a merged case whether it is fixed.
    """

    method: ClassVar[str] = "reveal_phone"
    person_id: UUID
    number: str
    danger: bool = False
    confidential: bool = False
    stated_phone: str | None = None
    question: bool = False
    correction: bool = False
    ticket: bool = False
    outcome: bool = False


class RevealCasePersons(RegistryWritingQuery[CasePersonNames]):
    """The persons of the case with this `number`, as far as intake has allowed. The request is recorded.

    With `community`, residents of other communities are left out. `confidential` is as in `RevealPerson`.
    Of whoever submitted an application for its applicant, only the name and the phone number are shown.
    """

    method: ClassVar[str] = "reveal_case_persons"
    person_ids: tuple[UUID, ...]
    number: str
    community: str | None = None
    with_contact: bool = False
    with_identity: bool = False
    confidential: bool = False
    submitter_id: UUID | UnsetType = UNSET


class CheckCasePersons(RegistryQuery[bool]):
    """Check that each person is a noted caller, or a resident whom the caller may name in a case."""

    method: ClassVar[str] = "check_case_persons"
    person_ids: tuple[UUID, ...]


class KeepPersons(RegistryWritingQuery[bool]):
    """Protect these persons from removal from the register, since another service is about to refer to them.

    The answer is always true. It is refused with `conflict` if one of them is gone or being deleted.
    """

    method: ClassVar[str] = "keep_persons"
    person_ids: tuple[UUID, ...]


class ListCorrections(RegistryQuery[CorrectionPage]):
    """The corrections of a person's record, with their reasons."""

    method: ClassVar[str] = "corrections"
    person_id: UUID


class ListRollChanges(RegistryQuery[RollChanges]):
    """The persons who joined or left a roll since the previous one of its place, with the reasons."""

    method: ClassVar[str] = "roll_changes"
    roll_id: UUID


class ListRollEntries(RegistryQuery[RollEntryPage]):
    """名册内容: a page of a roll with masked names. Electors see their own entries, staff see all.

    Clerks find a paper voter's entitlement by `place`: their household, or the flat that an organisation
    owns.
    """

    method: ClassVar[str] = "roll_entries"
    roll_id: UUID
    place: _Place | None = None
    cursor: Cursor | None = None
    limit: PageSize = 20


class RevealRoll(RegistryWritingQuery[RollEntryPage]):
    """选民名单: a page of a roll with full names. Access is logged once per person and day."""

    method: ClassVar[str] = "reveal_roll"
    roll_id: UUID
    entitlements: Annotated[
        tuple[UUID, ...], limited(maxItems=100), described("Return these entries instead of a page.")
    ] = ()
    place: _Place | None = None
    cursor: Cursor | None = None
    limit: PageSize = 20


class FindAdults(RegistryWritingQuery[tuple[AdultResident, ...]]):
    """The persons among these who are adults and live in the caller's community today."""

    method: ClassVar[str] = "find_adults"
    person_ids: tuple[UUID, ...]


class RevealNames(RegistryWritingQuery[NamedPersons]):
    """The full names of people at an assembly. Access is logged once per person and day."""

    method: ClassVar[str] = "reveal_names"
    person_ids: Annotated[tuple[UUID, ...], limited(minItems=1, maxItems=500)]


class PreviewRoll(RegistryQuery[RollPreview]):
    """名册预览: how many would be on a roll today.

    `places` are codes in the caller's community, separated by commas; without any, the whole community is
    counted.
    """

    method: ClassVar[str] = "preview_roll"
    places: str = ""


class ListReveals(RegistryQuery[RevealPage]):
    """The requests for unmasked data of a person. Only inspectors get those that name a case."""

    method: ClassVar[str] = "reveals"
    person_id: UUID


class ListUnits(RegistryQuery[UnitPage]):
    """A page of the units of property at a place, with their owners."""

    method: ClassVar[str] = "list_units"
    place: _Place
    cursor: Cursor | None = None
    limit: PageSize = 20


class FindHomes(RegistryQuery[Homes]):
    """Up to fifty homes in your community that match an address."""

    method: ClassVar[str] = "find_homes"
    address: Annotated[str, limited(minLength=1, maxLength=64)]


class GetOwnHome(RegistryQuery[Homes]):
    """Your building and household on the register.

    If you signed in with a shared phone, the answer is empty until you prove who you are. With `members`,
    it also names the relatives in your household, for whom you may apply for a service.
    """

    method: ClassVar[str] = "get_own_home"
    members: bool = False


class ListHomes(RegistryQuery[Homes]):
    """A home, and up to a thousand doorways and households in it."""

    method: ClassVar[str] = "list_homes"
    place: Annotated[Code, described("A building, a doorway or a household.")]


class RevealPersonFacts(RegistryWritingQuery[PersonFacts]):
    """A person's circumstances, care needs and emergency contact. Access is logged."""

    method: ClassVar[str] = "reveal_person_facts"
    person_id: UUID
