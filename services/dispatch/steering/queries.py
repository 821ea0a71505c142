"""Queries for a department's notes, duty numbers, and supervisions at the guidance centre."""

from typing import Any

import msgspec
import sqlalchemy as sa

from chassis.data.engine import Database
from chassis.data.sql import fetch_values, is_one_of, json_at, text_at
from chassis.principal import SYSTEM, Principal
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
from services.dispatch.work_order.lifecycle import State
from services.dispatch.work_order.models import supervision, work_order, work_order_case
from services.dispatch.work_order.work_order import get_working_unit, require_party
from services.visibility import SEES_DISTRICT

_NOTES = sa.text("""
SELECT note_id, at, author, text FROM work_order_note WHERE case_id = :case_id AND unit = :unit
ORDER BY at DESC, note_id
""")
_CREWS = sa.text("""
SELECT DISTINCT party.crew FROM (
    SELECT o.parties FROM work_order_part p JOIN work_order o ON o.id = p.order_id
    WHERE p.department = :department AND (CAST(:community AS text) IS NULL OR o.community = :community)
    ORDER BY p.offered_at DESC LIMIT 200
) latest, jsonb_to_recordset(latest.parties) AS party(department text, crew text)
WHERE party.department = :department AND party.crew IS NOT NULL ORDER BY 1
""")
IS_AT_CENTRE = supervision.c.ended_at.is_(None) & (
    work_order.c.id.is_(None) | is_one_of(work_order.c.state, (State.RETURNED, State.RECALLED))
)
RESTRICTION = sa.func.coalesce(work_order.c.restriction, json_at(supervision.c.label, "restriction"))
NUMBER = sa.func.coalesce(work_order.c.number, text_at(supervision.c.label, "number"))
# Each supervision with the latest order of its case, if there is one.
WITH_ORDERS = supervision.outerjoin(
    work_order_case, work_order_case.c.case_id == supervision.c.case_id
).outerjoin(work_order, work_order.c.id == work_order_case.c.order_id)
_SUPERVISIONS = (
    sa.select(
        *supervision.c["case_id", "text", "instructed_by", "due_on", "entries", "ended_at"],
        NUMBER.label("number"),
        text_at(RESTRICTION, "accused_role").label("accused"),
        IS_AT_CENTRE.label("at_centre"),
    )
    .select_from(WITH_ORDERS)
    .order_by(supervision.c.due_on, supervision.c.case_id)
)
_PHONES = sa.text("SELECT unit, phone FROM duty_phone WHERE phone <> ''")


def list_order_notes(database: Database, principal: Principal, query: ListOrderNotes) -> OrderNotes:
    """Return the notes of the caller's department on an order's case. Raises: Forbidden, UnknownOrder."""
    with database.reading() as connection:
        found = reads.find_order(connection, query.order_id)
        order, department = require_party(found.order if found else None, principal)
        unit = {"case_id": order.case_id, "unit": get_working_unit(order, department)}
        notes = connection.execute(_NOTES, unit).all()
        own = {"department": department, "community": principal.working_community}
        crews = tuple(connection.scalars(_CREWS, own))
    return OrderNotes(
        items=tuple(OrderNote(note_id=note_id, at=at, by=by, text=text) for note_id, at, by, text in notes),
        crews=crews,
    )


def list_duty_phones(database: Database, principal: Principal, _query: ListDutyPhones) -> DutyPhones:
    """Return the duty numbers that the caller may see. Raises: Forbidden."""
    sees_all = principal.has(SYSTEM, *SEES_DISTRICT)
    own = principal.working_community or principal.department
    if not sees_all and own is None:
        raise Forbidden
    with database.reading() as connection:
        found = connection.execute(_PHONES).all()
    return DutyPhones(phones={unit: phone for unit, phone in found if sees_all or unit == own})


def list_supervisions(
    database: Database, principal: Principal, query: ListCentreSupervisions | GetCaseSupervision
) -> CentreSupervisions:
    """Return the supervisions that wait for the centre, or that of one case. Raises: Forbidden."""
    is_of_case = isinstance(query, GetCaseSupervision)
    if not (principal.has(Role.INSPECTOR, Role.DISPATCHER) or (is_of_case and principal.has(Role.ARCHIVIST))):
        raise Forbidden
    wanted = supervision.c.case_id == query.case_id if isinstance(query, GetCaseSupervision) else IS_AT_CENTRE
    with database.reading() as connection:
        found = fetch_values(connection, dict[str, Any], _SUPERVISIONS.where(wanted))
    return msgspec.convert(
        {"items": [each for each in found if not principal.has(each["accused"])]}, CentreSupervisions
    )


QUERIES = (
    answer(ListCentreSupervisions, list_supervisions),
    answer(GetCaseSupervision, list_supervisions),
    answer(ListOrderNotes, list_order_notes),
    answer(ListDutyPhones, list_duty_phones),
)
