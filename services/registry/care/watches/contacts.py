"""Reveals the phone numbers of a watch's participants to the staff who respond to its alarm."""

from sqlalchemy import Connection

from chassis.context import Context
from chassis.data.engine import Database
from chassis.principal import Principal
from contracts.registry.queries.rounds import RevealWatchContacts
from contracts.registry.views.people import Revealable
from contracts.registry.views.rounds import CommitmentKind as Kind
from contracts.registry.views.rounds import CommitmentState as State
from contracts.registry.views.watches import WatchContact, WatchContacts
from contracts.vocabulary import Role
from services.registry import metrics
from services.registry.care.rounds.authority import find_carer
from services.registry.care.rounds.commitment import Commitment
from services.registry.care.rounds.errors import NoWatchAlarm, UnknownCommitment
from services.registry.care.rounds.repository import Commitments
from services.registry.care.rounds.watch import find_role, get_terms, list_cases
from services.registry.care.rounds.watch_participants import takes_part
from services.registry.care.watches.relatives import find_emergency_contact
from services.registry.residents.people.facts import FACTS
from services.registry.residents.people.person import Person
from services.registry.residents.people.reasons import WATCH_ALARM
from services.registry.residents.people.repository import PersonStore, log_reveal


def reveal_contacts(database: Database, context: Context, query: RevealWatchContacts) -> WatchContacts:
    """Return the names and numbers of the participants and the emergency contact, and log the disclosure.

    Raises: UnknownCommitment, NoWatchAlarm.
    """
    principal = context.require_principal()
    with database.writing(context) as uow:
        watch = uow.store(Commitments).get(query.commitment_id)
        if watch is None or watch.kind is not Kind.WATCH:
            raise UnknownCommitment
        _require_responder(principal, watch, query)
        persons = _load_participants(uow.connection, watch)
        relative = find_emergency_contact(uow.connection, watch, listed=persons)
        for each in persons:
            fields: list[str] = [Revealable.NAME, Revealable.PHONE] if each.phone else [Revealable.NAME]
            log_reveal(
                uow.connection,
                person_id=each.person_id,
                revealed_to=principal.subject,
                fields=[*fields, FACTS] if relative and each.person_id == watch.person_id else fields,
                reason=WATCH_ALARM,
            )
    metrics.REVEALS.inc(len(persons))
    items = tuple(
        WatchContact(role=find_role(watch, each.person_id), name=each.name, phone=each.phone)
        for each in persons
    )
    return WatchContacts(items=(*items, relative) if relative else items)


def _require_responder(principal: Principal, watch: Commitment, query: RevealWatchContacts) -> None:
    """Check that the caller may see the contacts of a watch whose sign of life is overdue.

    Staff who look after the household may see the contacts at once. Other staff may see them only after the
    alarm has become a case. While that case is open, no sign of life takes the contacts away.
    """
    is_carer = find_carer(principal, community=watch.community, grid=watch.grid) is not None
    handles_cases = principal.has(Role.DISPATCHER) or principal.working_community == watch.community
    has_order = query.has_order and principal.has(Role.DEPARTMENT)
    if not (is_carer or handles_cases or has_order):
        raise UnknownCommitment
    if (query.is_case_open or has_order) and query.case_id in list_cases(watch):
        return
    if watch.state is State.OPEN or watch.ended_at is not None:
        raise NoWatchAlarm
    cases = get_terms(watch).cases
    if not (is_carer or (handles_cases and cases) or (has_order and query.case_id in cases)):
        raise UnknownCommitment


def _load_participants(connection: Connection, watch: Commitment) -> list[Person]:
    """Return the watched person, then the neighbours and relatives who are alive and still take part."""
    everybody = dict.fromkeys((watch.person_id, *get_terms(watch).neighbours, *watch.helpers))
    ids = [each for each in everybody if each is not None and takes_part(connection, watch, each)]
    found = PersonStore.find(connection, ids)
    return [found[each] for each in ids if each in found and found[each].died_on is None]
