"""The names of a case's applicant, parties or petitioner. The case itself holds only their ids."""

from typing import Any
from uuid import UUID

import sqlalchemy as sa
from msgspec import UNSET
from msgspec.structs import replace

from chassis.context import Context
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.principal import Principal
from chassis.processing.queries import answer, answer_in_context
from contracts.procedures import CENTRE
from contracts.registry.queries.people import CheckCasePersons, RevealCasePersons
from contracts.registry.views.people import CasePersonName, CasePersonNames
from services.registry import metrics
from services.registry.places.locating import join_names
from services.registry.residents.people import caller_handlers, caller_repository, reads, repository
from services.registry.residents.people.caller_repository import Callers
from services.registry.residents.people.errors import UnknownPerson
from services.registry.residents.people.sealed import decrypt_person
from services.registry.residents.people.settings import get_person_settings

_HOME = sa.text("""
SELECT name_zh FROM place JOIN unnest(ARRAY[
    place_above(:home, 'building'), place_above(:home, 'doorway'), :home
]) WITH ORDINALITY AS above (code, position) USING (code) ORDER BY position
""")


def check_case_persons(database: Database, principal: Principal, query: CheckCasePersons) -> bool:
    """Check that a community's staff name only recorded callers and residents of their own community.

    Raises: UnknownPerson.
    """
    with database.reading() as connection:
        own = {
            *principal.communities,
            *(reads.find_place_community(connection, each) for each in principal.grids),
        }
        for person_id in set(query.person_ids) - Callers.find(connection, query.person_ids).keys():
            community = reads.find_person_community(connection, person_id)
            if community is None or not (community in own or principal.has(*CENTRE)):
                raise UnknownPerson
    return True


def reveal_case_persons(database: Database, context: Context, query: RevealCasePersons) -> CasePersonNames:
    """Return the names of a case's persons, and log each disclosure.

    The gateway has already checked with intake that the user may see them.
    """
    with database.writing(context) as uow:
        found = [_reveal_person(uow, each, query) for each in query.person_ids]
        submitter = _reveal_submitter(uow, query.submitter_id, query) if query.submitter_id else None
    return CasePersonNames(items=tuple(filter(None, found)), submitter=submitter or UNSET)


def _reveal_submitter(uow: UnitOfWork, person_id: UUID, query: RevealCasePersons) -> CasePersonName | None:
    """Return the name and phone number of whoever has applied for somebody, wherever they live now."""
    wanted = replace(query, community=None, with_identity=False)
    return _reveal_person(uow, person_id, wanted, with_address=False)


def _reveal_person(
    uow: UnitOfWork, person_id: UUID, query: RevealCasePersons, *, with_address: bool = True
) -> CasePersonName | None:
    """Return a resident's or a caller's name and log the disclosure; None if unknown or not visible."""
    connection, principal = uow.connection, uow.principal
    row = reads.find_person(connection, person_id)
    if row is not None and query.community not in {None, reads.find_person_community(connection, person_id)}:
        return None
    person = None if row is None else decrypt_person(row, get_person_settings().vault)
    known = person or caller_handlers.find_unexpired_caller(uow, person_id)
    if known is None:
        return None
    shown: dict[str, Any] = {"name": known.name or ""}
    if query.with_contact:
        shown["phone"] = known.phone or None
    if query.with_contact and with_address:
        home = row and join_names(connection.execute(_HOME, {"home": row["household"]}).scalars())
        shown["address"] = home or (person and person.address)
    if query.with_identity and person is not None:
        shown["id_number"] = person.id_number
    if person_id != principal.account:
        record: dict[str, Any] = {
            "revealed_to": principal.subject,
            "fields": sorted(name for name, value in shown.items() if value),
            "reason": f"办理事项 {query.number}",
        }
        if person is None:
            caller_repository.log_reveal(connection, caller_id=person_id, **record)
        else:
            repository.log_reveal(connection, person_id=person_id, confidential=query.confidential, **record)
        uow.after_commit(metrics.REVEALS.inc)
    return CasePersonName(person_id=person_id, **shown)


QUERIES = (
    answer(CheckCasePersons, check_case_persons),
    answer_in_context(RevealCasePersons, reveal_case_persons),
)
