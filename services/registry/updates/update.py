"""An update to the register 居民变动, from the door to the clerk's decision. Pure."""

from datetime import date, datetime
from uuid import UUID

import msgspec
from msgspec.structs import replace

from chassis.refusal import Invalid
from chassis.tables import values
from chassis.tables.addresses import normalise_address, parse_flat
from chassis.tables.values import normalise_name
from contracts.registry.views.facts import HomeTenure
from contracts.registry.views.people import Relation
from contracts.registry.views.updates import NewOwner, UpdateDetails, UpdateState
from contracts.registry.views.updates import UpdateKind as Kind
from contracts.vocabulary import Name
from services.registry.residents.people import documents, id_number
from services.registry.residents.people.caller import parse_phone
from services.registry.residents.people.documents import normalise_number
from services.registry.residents.people.errors import InvalidPerson
from services.registry.residents.people.person import MAX_NAME_LENGTH, Person, Residence, check_person
from services.registry.residents.property.unit import Ownership, parse_area
from services.wording import is_printable_line

ARRIVALS = (Kind.MOVE_IN, Kind.BIRTH)
TRANSFERS = (Kind.SALE, Kind.INHERITANCE)
# These kinds name no single resident.
OF_HOUSEHOLD = (Kind.VACANCY, Kind.HOUSEHOLD_MOVE, Kind.SALE, Kind.DOOR_NUMBER)
# Stands in for the account that hands in the register's own questions.
REGISTER = UUID(int=0)


class Mover(msgspec.Struct, frozen=True, kw_only=True):
    """The residence from which somebody has moved, with the facts that the move has cleared."""

    residence: Residence
    tenure: HomeTenure | None
    lives_alone: bool | None


class Transfer(msgspec.Struct, frozen=True, kw_only=True):
    """What a sale or an inheritance has changed. `ended` holds the ownerships as they were before."""

    unit_id: UUID
    on: date
    is_new_unit: bool
    ended: tuple[Ownership, ...]
    begun: tuple[Ownership, ...]
    new_persons: tuple[UUID, ...]
    tenures: dict[UUID, HomeTenure | None]


class Replaced(msgspec.Struct, frozen=True, kw_only=True):
    """What a confirmation has replaced, so that it can be undone."""

    is_new_person: bool = False
    had_home: bool = False
    former_home: Residence | None = None
    was_vacant: bool = False
    phone: str | None = None
    had_id_number: bool = False
    tenure: HomeTenure | None = None
    lives_alone: bool | None = None
    lone_hosts: tuple[UUID, ...] = ()
    needs: dict[str, bool | None] = msgspec.field(default_factory=dict)
    movers: tuple[Mover, ...] = ()
    transfer: Transfer | None = None
    relations: dict[UUID, Relation] = msgspec.field(default_factory=dict)
    address: Name | None = None
    door: str = ""


class Content(msgspec.Struct, frozen=True, kw_only=True):
    """The encrypted part of an update.

    It includes the flat, because an update may reveal that it is empty.
    """

    details: UpdateDetails
    original: UpdateDetails | None = None
    reason: str | None = None
    replaced: Replaced | None = None


class RegisterUpdate(msgspec.Struct, frozen=True, kw_only=True):
    """A proposed change to the register. It belongs to the grid and the community that its building is in."""

    update_id: UUID
    state: UpdateState
    building: str
    content: Content
    submitted_by: UUID
    submitted_at: datetime
    due_at: datetime
    reminded_at: datetime | None = None
    settled_by: UUID | None = None
    settled_at: datetime | None = None

    @property
    def person_id(self) -> UUID | None:
        """The person on record whom the update is about."""
        return self.content.details.person_id

    def list_person_ids(self) -> set[UUID]:
        """Return everybody on record whom the update concerns: its person, those who move, and owners."""
        transfer = self.content.replaced.transfer if self.content.replaced else None
        owners = [each.person_id for each in (*transfer.ended, *transfer.begun)] if transfer else []
        return {each for each in (self.person_id, *self.content.details.members, *owners) if each}

    @property
    def is_question(self) -> bool:
        """Whether the register itself has raised the update, for the service centre to complete."""
        return self.submitted_by == REGISTER

    @property
    def paused_household(self) -> str | None:
        """The household of a reported death that is not confirmed yet; None for any other update.

        The household's regular visits are paused if nobody else lives there.
        """
        details = self.content.details
        return details.household if (self.state, details.kind) == (UpdateState.WAITING, Kind.DEATH) else None


def validate(submitted: UpdateDetails, *, demo: bool, today: date) -> UpdateDetails:
    """Validate and normalise an update's details, keeping only the fields that its kind uses.

    Raises: Invalid, InvalidPerson.
    """
    if submitted.on > today:
        raise Invalid("choose the day on which it happened, today at the latest", field="on")
    details = UpdateDetails(
        kind=submitted.kind, household=submitted.household, on=submitted.on, note=submitted.note.strip()
    )
    details = _add_household_details(details, submitted, demo=demo, today=today)
    if submitted.kind in OF_HOUSEHOLD:
        return details
    person_id = None if submitted.kind in ARRIVALS else submitted.person_id
    details = replace(details, name=normalise_name(submitted.name), person_id=person_id)
    if not details.name and person_id is None:
        raise InvalidPerson({"name": "required"})
    if submitted.kind is Kind.PHONE or (submitted.kind is Kind.MOVE_IN and submitted.phone):
        details = replace(details, phone=parse_phone(submitted.phone, demo=demo))
    if submitted.kind is Kind.CARE_NEED:
        if not submitted.needs:
            raise Invalid("choose at least one care need", field="needs")
        return replace(details, needs=tuple(dict.fromkeys(submitted.needs)))
    return (
        _add_newcomer_details(details, submitted, demo=demo, today=today)
        if submitted.kind in ARRIVALS
        else details
    )


def has_movers(details: UpdateDetails) -> bool:
    """Return whether an update moves the members of a household together."""
    return details.kind is Kind.HOUSEHOLD_MOVE or (details.kind is Kind.SALE and details.occupants_leave)


def _add_household_details(
    details: UpdateDetails, submitted: UpdateDetails, *, demo: bool, today: date
) -> UpdateDetails:
    """Add who moves and where to, who the new owners are, or the door's number."""
    if has_movers(submitted):
        details = replace(
            details,
            members=tuple(dict.fromkeys(submitted.members)),
            joins_household=submitted.joins_household,
            occupants_leave=submitted.kind is Kind.SALE,
        )
    if has_movers(submitted) or submitted.kind is Kind.MOVE_OUT:
        if submitted.destination == submitted.household:
            raise Invalid("they live in this flat already; choose the new one", field="destination")
        details = replace(
            details,
            destination=submitted.destination,
            stays_in_district=submitted.stays_in_district or submitted.destination is not None,
            relation=submitted.relation if submitted.kind is Kind.MOVE_OUT else Relation.OTHER,
        )
    if submitted.kind in TRANSFERS:
        area = values.normalise_number(submitted.area_m2) if submitted.area_m2 else ""
        if area and parse_area(area) is None:
            raise Invalid("enter the area in square metres, such as 68.25", field="area_m2")
        owners = tuple(
            dict.fromkeys(_validate_owner(each, demo=demo, today=today) for each in submitted.owners)
        )
        details = replace(details, owners=owners, unit_id=submitted.unit_id, area_m2=area)
    if submitted.kind is Kind.DOOR_NUMBER:
        door = parse_flat(normalise_address(submitted.door))
        if not door:
            raise Invalid("enter only the number on the door, such as 502", field="door")
        details = replace(details, door=door)
    return details


def _validate_owner(owner: NewOwner, *, demo: bool, today: date) -> NewOwner:
    name = normalise_name(owner.name)
    number = normalise_number(owner.id_number)
    if not is_printable_line(name, MAX_NAME_LENGTH):
        raise Invalid("enter the name of each new owner", field="owners")
    if owner.is_organisation:
        return NewOwner(name=name, is_organisation=True)
    if number and documents.find_fault(owner.id_kind, number, demo=demo, today=today):
        raise Invalid("a new owner's number is not valid; check it against the document", field="owners")
    return replace(owner, name=name, id_number=number)


def _add_newcomer_details(
    details: UpdateDetails, submitted: UpdateDetails, *, demo: bool, today: date
) -> UpdateDetails:
    number = normalise_number(submitted.id_number)
    birthday = submitted.on if submitted.kind is Kind.BIRTH else submitted.birthday
    if number:
        if fault := id_number.find_fault(number, demo=demo, today=today):
            raise InvalidPerson({"id_number": fault})
        birthday = birthday or id_number.extract_birthday(number)
    details = replace(
        details, id_number=number, birthday=birthday, relation=submitted.relation, tenure=submitted.tenure
    )
    if birthday is not None:
        check_person(build_newcomer(details, UUID(int=0)), demo=demo, today=today)
        if birthday > details.on:
            raise InvalidPerson({"birthday": "out_of_range"})
    return details


def anonymise(details: UpdateDetails) -> UpdateDetails:
    """Return the details without anything about the person."""
    return UpdateDetails(kind=details.kind, household=details.household, on=details.on)


def build_newcomer(details: UpdateDetails, person_id: UUID) -> Person:
    """Return the person who moves in or is born. Raises: InvalidPerson without a birthday."""
    if details.birthday is None:
        raise InvalidPerson({"birthday": "required"})
    return Person(
        person_id=person_id,
        name=details.name,
        birthday=details.birthday,
        id_number=details.id_number or None,
        phone=details.phone or None,
    )
