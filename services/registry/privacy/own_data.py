"""Query handlers for a person's full record, requested by the person or by a clerk for them."""

from typing import Any
from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.context import Context
from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.processing.queries import answer, answer_in_context
from chassis.refusal import Forbidden
from contracts.registry.queries.privacy import GetOwnRecord, HandOutRecord
from contracts.registry.views.people import CorrectionView, EarlierValue
from contracts.registry.views.privacy import HomeOfPerson, PersonDetails, PersonRecord, PropertyOfPerson
from contracts.vocabulary import Name, Role
from services.registry import metrics
from services.registry.care.canvasses import repository as canvasses
from services.registry.care.party import queries as party_queries
from services.registry.care.party import repository as party
from services.registry.care.rounds.diary_repository import list_notes
from services.registry.care.rounds.queries import list_own_grids
from services.registry.care.volunteers.repository import list_services
from services.registry.privacy.queries import list_own_requests
from services.registry.residents.electors.queries import list_own_rulings
from services.registry.residents.people import reads, repository
from services.registry.residents.people.authority import require_managed_community
from services.registry.residents.people.correction import Earlier, mask_value
from services.registry.residents.people.errors import ProofNeeded, UnknownPerson
from services.registry.residents.people.facts import FACTS, expand_facts
from services.registry.residents.people.left_alone import load_current_facts
from services.registry.residents.people.person import validate_reason
from services.registry.residents.people.reasons import split_stock_reason
from services.registry.residents.people.sealed import decrypt_person
from services.registry.residents.people.settings import get_person_settings
from services.registry.updates.repository import list_update_notes

# The field name that is logged as disclosed when somebody gets a copy of a person's whole record.
EVERYTHING = "everything"
_MAX_ROWS = 10_000
_HOMES = sa.text("""
SELECT r.household, r.relation, r.valid_from AS since, r.valid_to AS until, p.name_zh, p.name_en
FROM residence r JOIN place p ON p.code = r.household
WHERE r.person_id = :person_id ORDER BY r.valid_from DESC
""")
_PROPERTY = sa.text("""
SELECT u.code, u.use, u.area_hundredths_m2, o.valid_from AS since, o.valid_to AS until, p.name_zh, p.name_en
FROM ownership o JOIN property_unit u USING (unit_id) JOIN place p ON p.code = u.place
WHERE o.person_id = :person_id ORDER BY o.valid_from DESC, u.code
""")


def get_own_record(database: Database, principal: Principal, _query: GetOwnRecord) -> PersonRecord:
    """Return the caller's full record.

    Raises: Forbidden; ProofNeeded if they signed in with a shared phone.
    """
    if principal.account is None:
        raise Forbidden
    if not principal.is_proven:
        raise ProofNeeded
    with database.reading() as connection:
        offers = party_queries.build_offer_views(
            connection, party.list_member_offers(connection, principal.account)
        )
        is_confirmed = principal.unconfirmed_since is None
        notes = list_notes(connection, principal.account, grids=None, with_canvasses=is_confirmed)
        notes += canvasses.list_notes(connection, principal.account, grids=None) if is_confirmed else ()
        is_alone = is_confirmed and not principal.shares_number
        seen_by = reads.list_reveals(connection, principal.account, limit=_MAX_ROWS, confidential=is_alone)
        record = _load_person_record(connection, principal.account, with_facts=is_confirmed)
    return msgspec.structs.replace(record, offers=offers, notes=record.notes + notes, seen_by=seen_by)


def hand_out_record(database: Database, context: Context, query: HandOutRecord) -> PersonRecord:
    """Return a person's full record to a clerk, and log the disclosure.

    It includes only the notes that the clerk may read in the diary, and none if the person has died.

    Raises: Forbidden, UnknownPerson, ReasonMissing.
    """
    principal, person_id = context.require_principal(), query.person_id
    community = require_managed_community(principal)
    why = validate_reason(query.reason)
    with database.writing(context) as uow:
        if reads.find_person_community(uow.connection, person_id) != community:
            raise UnknownPerson
        repository.log_reveal(
            uow.connection,
            person_id=person_id,
            revealed_to=principal.subject,
            fields=[EVERYTHING],
            reason=why,
        )
        found = _load_person_record(uow.connection, person_id, with_facts=principal.has(Role.CLERK))
        if found.person is not None and found.person.died_on is None:
            grids = list(list_own_grids(uow.connection, principal))
            found = msgspec.structs.replace(
                found,
                notes=found.notes
                + list_notes(uow.connection, person_id, grids=grids)
                + canvasses.list_notes(uow.connection, person_id, grids=grids),
            )
    metrics.REVEALS.inc()
    return found


def _load_person_record(connection: Connection, person_id: UUID, *, with_facts: bool) -> PersonRecord:
    """Return the parts of a record that both the person and staff get; `with_facts` adds care needs."""
    row = reads.find_person(connection, person_id)
    if row is None:
        return PersonRecord(person=None)
    params = {"person_id": person_id}
    person = decrypt_person(row, get_person_settings().vault)
    return PersonRecord(
        person=msgspec.convert(person, PersonDetails, from_attributes=True),
        facts=load_current_facts(connection, person) if with_facts else msgspec.UNSET,
        homes=tuple(
            _build_view_with_address(each, HomeOfPerson)
            for each in connection.execute(_HOMES, params).mappings()
        ),
        property=tuple(
            _build_view_with_address(each, PropertyOfPerson)
            for each in connection.execute(_PROPERTY, params).mappings()
        ),
        corrections=tuple(
            CorrectionView(
                at=each.at,
                corrected_by=each.corrected_by,
                reason=each.reason,
                stock_reason=split_stock_reason(each.reason),
                earlier=_list_earlier_values(earlier, with_facts=with_facts),
            )
            for each, earlier in repository.list_corrections(connection, person_id, limit=_MAX_ROWS)
        ),
        seen_by=reads.list_reveals(connection, person_id, limit=_MAX_ROWS, confidential=False),
        notes=list_update_notes(connection, person_id) if with_facts and person.died_on is None else (),
        volunteered=list_services(connection, person_id),
        requests=list_own_requests(connection, person_id),
        rulings=list_own_rulings(connection, person_id) or msgspec.UNSET,
    )


def _list_earlier_values(earlier: Earlier, *, with_facts: bool) -> tuple[EarlierValue, ...]:
    """Return the values that a correction replaced; facts are masked unless `with_facts`."""
    values = expand_facts(earlier) if with_facts else earlier
    return tuple(
        EarlierValue(field=field, value=mask_value(field, value) if field == FACTS else value)
        for field, value in values.items()
    )


def _build_view_with_address(row: sa.RowMapping, kind: Any) -> Any:
    return msgspec.convert({**row, "address": Name(zh=row["name_zh"], en=row["name_en"])}, kind)


QUERIES = (answer(GetOwnRecord, get_own_record), answer_in_context(HandOutRecord, hand_out_record))
