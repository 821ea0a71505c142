"""Queries for a department's notes, duty numbers, and supervisions at the guidance centre."""

import msgspec

from chassis.data import direct
from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.processing.queries import answer
from chassis.refusal import Forbidden
from contracts.dispatch.steering import (
    CentreSupervisions,
    DutyPhones,
    GetCaseSupervision,
    ListCentreSupervisions,
    ListDutyPhones,
    ListOrderNotes,
    OrderNote,
    OrderNotes,
)
from contracts.vocabulary import Role
from services.dispatch.work_order import reads
from services.dispatch.work_order.visibility import SEES_DISTRICT
from services.dispatch.work_order.work_order import require_party, unit_of

_NOTES = """
SELECT note_id, at, author, text FROM work_order_note WHERE case_id = %(case_id)s AND unit = %(unit)s
ORDER BY at DESC, note_id
"""
_CREWS = """
SELECT DISTINCT party.crew FROM (
    SELECT o.parties FROM work_order_part p JOIN work_order o ON o.id = p.order_id
    WHERE p.department = %(department)s AND (%(community)s::text IS NULL OR o.community = %(community)s)
    ORDER BY p.offered_at DESC LIMIT 200
) latest, jsonb_to_recordset(latest.parties) AS party(department text, crew text)
WHERE party.department = %(department)s AND party.crew IS NOT NULL ORDER BY 1
"""
_SUPERVISIONS = """
SELECT to_jsonb(found) FROM (
    SELECT s.case_id, coalesce(o.number, s.label ->> 'number') AS number, s.text, s.due_on, s.entries,
           s.ended_at, coalesce(o.restriction, s.label -> 'restriction') ->> 'accused_role' AS accused,
           s.ended_at IS NULL AND (o.id IS NULL OR o.state IN ('returned', 'recalled')) AS at_centre
    FROM supervision s
    LEFT JOIN work_order_case c ON c.case_id = s.case_id
    LEFT JOIN work_order o ON o.id = c.order_id
) found
"""
_AT_CENTRE = f"{_SUPERVISIONS} WHERE at_centre ORDER BY due_on, case_id"
_OF_CASE = f"{_SUPERVISIONS} WHERE case_id = %(case_id)s"
_PHONES = "SELECT unit, phone FROM duty_phone WHERE phone <> ''"


def order_notes(database: Database, principal: Principal, query: ListOrderNotes) -> OrderNotes:
    """Return the notes of the caller's department on an order's case. Raises: Forbidden, UnknownOrder."""
    with database.reading() as connection:
        found = reads.order(connection, query.order_id)
        order, department = require_party(found.order if found else None, principal)
        notes = direct.rows(
            connection, _NOTES, {"case_id": order.case_id, "unit": unit_of(order, department)}
        )
        own = {"department": department, "community": principal.working_community}
        crews = direct.rows(connection, _CREWS, own)
    return OrderNotes(
        items=tuple(OrderNote(note_id=note_id, at=at, by=by, text=text) for note_id, at, by, text in notes),
        crews=tuple(crew for (crew,) in crews),
    )


def duty_phones(database: Database, principal: Principal, _query: ListDutyPhones) -> DutyPhones:
    """Return the duty numbers that the caller may see. Raises: Forbidden."""
    sees_all, own = principal.has(*SEES_DISTRICT), principal.working_community or principal.department
    if not sees_all and own is None:
        raise Forbidden
    with database.reading() as connection:
        found = direct.rows(connection, _PHONES, {})
    return DutyPhones(phones={unit: phone for unit, phone in found if sees_all or unit == own})


def supervisions(
    database: Database, principal: Principal, query: ListCentreSupervisions | GetCaseSupervision
) -> CentreSupervisions:
    """Return the supervisions that wait for the centre, or that of one case. Raises: Forbidden."""
    is_of_case = isinstance(query, GetCaseSupervision)
    if not (principal.has(Role.INSPECTOR, Role.DISPATCHER) or (is_of_case and principal.has(Role.ARCHIVIST))):
        raise Forbidden
    statement = _OF_CASE if is_of_case else _AT_CENTRE
    with database.reading() as connection:
        found = direct.rows(connection, statement, msgspec.structs.asdict(query))
    return msgspec.convert(
        {"items": [each for (each,) in found if not principal.has(each["accused"])]}, CentreSupervisions
    )


QUERIES = (
    answer(ListCentreSupervisions, supervisions),
    answer(GetCaseSupervision, supervisions),
    answer(ListOrderNotes, order_notes),
    answer(ListDutyPhones, duty_phones),
)
