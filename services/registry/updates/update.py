"""An update to the register 居民变动, from the door to the clerk's decision. Pure."""

from datetime import date, datetime
from uuid import UUID

import msgspec
from msgspec.structs import replace

from chassis.refusal import Invalid
from chassis.tables.values import normalise_name
from contracts.registry.views.facts import HomeTenure
from contracts.registry.views.updates import UpdateDetails, UpdateState
from contracts.registry.views.updates import UpdateKind as Kind
from services.registry.residents.people import id_number
from services.registry.residents.people.caller import parse_phone
from services.registry.residents.people.documents import normalise_number
from services.registry.residents.people.errors import InvalidPerson
from services.registry.residents.people.person import Person, check_person

ARRIVALS = (Kind.MOVE_IN, Kind.BIRTH)


class Replaced(msgspec.Struct, frozen=True, kw_only=True):
    """What a confirmation has replaced, so that it can be undone."""

    is_new_person: bool = False
    had_home: bool = False
    was_vacant: bool = False
    phone: str | None = None
    had_id_number: bool = False
    tenure: HomeTenure | None = None
    lives_alone: bool | None = None
    lone_hosts: tuple[UUID, ...] = ()
    needs: dict[str, bool | None] = msgspec.field(default_factory=dict)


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
    if submitted.kind is Kind.VACANCY:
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


def _add_newcomer_details(
    details: UpdateDetails, submitted: UpdateDetails, *, demo: bool, today: date
) -> UpdateDetails:
    number, birthday = (
        normalise_number(submitted.id_number),
        submitted.on if submitted.kind is Kind.BIRTH else submitted.birthday,
    )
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
