"""Handlers with which a service centre reads and corrects a person's facts."""

from uuid import UUID

from msgspec import UNSET
from msgspec.structs import replace

from chassis.context import Context
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.commands import CommandRoute, command
from chassis.processing.queries import answer_in_context
from chassis.refusal import Invalid
from contracts.envelope import uuid7
from contracts.intake.erasure import DeletedPerson
from contracts.registry.commands.facts import CorrectPersonFacts
from contracts.registry.queries.people import RevealPersonFacts
from contracts.registry.views.facts import MAX_CONTACT_NAME_LENGTH, PersonFacts
from contracts.registry.views.people import PersonReceipt
from services.registry import metrics
from services.registry.hooks import APPLY_EMERGENCY_CONTACT
from services.registry.residents.people import reads
from services.registry.residents.people.authority import require_served_community
from services.registry.residents.people.caller import parse_phone
from services.registry.residents.people.correction import Correction, collect_replaced_values
from services.registry.residents.people.errors import InvalidPerson, UnknownPerson
from services.registry.residents.people.facts import FACTS
from services.registry.residents.people.left_alone import (
    find_left_alone_by,
    load_current_facts,
    set_not_alone,
)
from services.registry.residents.people.person import Person
from services.registry.residents.people.repository import Corrections, PersonStore, ResidenceStore, log_reveal
from services.registry.residents.people.settings import get_person_settings
from services.wording import is_printable_line

# Reasons are stored in plain text and the district reads them, so a typed one could give a need away.
_REASON = "社区服务 community services"


def reveal_facts(database: Database, context: Context, query: RevealPersonFacts) -> PersonFacts:
    """Return a person's facts, and log the disclosure. Raises: Forbidden, UnknownPerson."""
    with database.writing(context) as uow:
        person = _load_person(query.person_id, uow)
        log_reveal(
            uow.connection,
            person_id=person.person_id,
            revealed_to=uow.principal.subject,
            fields=[FACTS],
            reason=_REASON,
        )
        facts = load_current_facts(uow.connection, person)
    metrics.REVEALS.inc()
    return facts


def correct_facts(message: CorrectPersonFacts, uow: UnitOfWork) -> PersonReceipt:
    """Change a person's facts, and record the old ones. Raises: Forbidden, UnknownPerson, InvalidPerson."""
    person = _load_person(message.person_id, uow)
    facts = _apply_changes(person.facts, message)
    if message.lives_alone is False:
        # The correction shows what counted until now, even if the stored value stays the same.
        person = replace(person, facts=load_current_facts(uow.connection, person))
    _save_facts(person, facts, uow)
    if message.lives_alone is not UNSET:
        set_not_alone(uow.connection, person.person_id, is_denied=message.lives_alone is False)
    residence = uow.store(ResidenceStore).get(person.person_id)
    return PersonReceipt(person_id=person.person_id, household=residence.household if residence else None)


def change_facts(person_id: UUID, uow: UnitOfWork, **changes: object) -> None:
    """Change some of a person's facts and, if anything changes, record the earlier values."""
    if before := uow.store(PersonStore).get(person_id):
        _save_facts(before, replace(before.facts, **changes), uow)


def keep_survivors_alone(deleted: DeletedPerson, uow: UnitOfWork) -> None:
    """Store `lives_alone` for those whom a person has left alone, since the deletion removes that history."""
    for survivor in find_left_alone_by(uow.connection, deleted.person_id):
        change_facts(survivor, uow, lives_alone=True)


def _save_facts(before: Person, facts: PersonFacts, uow: UnitOfWork) -> None:
    person_id = before.person_id
    person = replace(before, facts=facts)
    if earlier := collect_replaced_values(before, person):
        uow.store(PersonStore).put(person_id, person)
        correction = Correction(
            correction_id=uuid7(),
            person_id=person_id,
            corrected_by=uow.principal.subject,
            reason=_REASON,
            earlier=earlier,
        )
        uow.store(Corrections).append(correction)
    if facts.emergency_phone != before.facts.emergency_phone:
        for apply in APPLY_EMERGENCY_CONTACT.collect():
            apply(person_id, uow)


def _load_person(person_id: UUID, uow: UnitOfWork) -> Person:
    community = require_served_community(uow.principal)
    person = uow.store(PersonStore).get(person_id)
    if person is None or reads.find_person_community(uow.connection, person_id) != community:
        raise UnknownPerson
    return person


def _apply_changes(facts: PersonFacts, message: CorrectPersonFacts) -> PersonFacts:
    """Validate a command's emergency contact, and return the facts with its changes applied."""
    changes = {field: getattr(message, field) for field in PersonFacts.__struct_fields__}
    if isinstance(name := message.emergency_name, str):
        if not is_printable_line(name, MAX_CONTACT_NAME_LENGTH):
            raise InvalidPerson({"emergency_name": "length"})
        changes["emergency_name"] = name.strip()
    if isinstance(phone := message.emergency_phone, str):
        try:
            changes["emergency_phone"] = parse_phone(phone, demo=get_person_settings().demo)
        except Invalid as error:
            raise InvalidPerson({"emergency_phone": "not_a_phone"}) from error
    return replace(facts, **{field: value for field, value in changes.items() if value is not UNSET})


COMMANDS: tuple[CommandRoute, ...] = (command(CorrectPersonFacts, correct_facts),)
QUERIES = (answer_in_context(RevealPersonFacts, reveal_facts),)
