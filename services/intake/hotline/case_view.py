"""Adds to the view of a case what the city's 12345 platform has said: its ticket, returns and links."""

from collections.abc import Iterator
from uuid import UUID

import msgspec
import sqlalchemy as sa
from msgspec import UNSET
from msgspec.structs import replace
from sqlalchemy import Connection

from chassis.principal import Principal
from contracts.intake.views.cases import CaseView, Channel, CityTicket
from contracts.intake.views.ticket_returns import CityReturn, LinkedTicket
from services.intake.case.access.disclosure import (
    Access,
    find_any_disclosure,
    find_merged_disclosure,
    hide_unreadable,
)
from services.intake.case.model.case import Case
from services.intake.case.store import reads

_RETURNED = sa.text("""
WITH RECURSIVE held AS (
    SELECT CAST(:case_id AS uuid) AS case_id
    UNION ALL SELECT merged.case_id FROM cases AS merged JOIN held ON merged.master_id = held.case_id
)
SELECT case_id, number, jsonb_array_length(returns) AS times,
    CAST(returns -> -1 ->> 'at' AS timestamptz) AS at,
    CAST(returns -> -1 ->> 'addition' AS integer) AS addition
FROM held JOIN city_ticket USING (case_id) WHERE returns <> '[]' ORDER BY at
""")
_LINKED = sa.text("""
SELECT case_id, number AS ticket, is_earlier, is_return FROM (
    SELECT earlier_id AS case_id, true AS is_earlier, is_return FROM ticket_link WHERE case_id = :case_id
    UNION ALL SELECT case_id, false, is_return FROM ticket_link WHERE earlier_id = :case_id
) AS link LEFT JOIN city_ticket USING (case_id) ORDER BY is_earlier DESC, number
""")
_CITY_TICKET = sa.text(
    "SELECT number, due_at, changes, former_numbers, urgency, source, kind, received_at "
    "FROM city_ticket WHERE case_id = :case_id"
)


def add_tickets(connection: Connection, view: CaseView, case: Case, principal: Principal) -> CaseView:
    """Return a view with the case's ticket, the returns that it has to deal with, and its linked cases."""
    is_call = case.report.channel is Channel.HOTLINE
    # With the city's number, another resident could ask the city who has called.
    if (
        not (is_call or case.work.city_due_at or view.supporters)
        or find_any_disclosure(principal, case) is None
    ):
        return view
    return replace(
        view,
        city_ticket=find_city_ticket(connection, case) or UNSET,
        city_returns=tuple(_list_returns(connection, case, principal)) or UNSET,
        linked_tickets=(is_call and tuple(_list_links(connection, case.case_id, principal))) or UNSET,
    )


def _list_returns(connection: Connection, case: Case, principal: Principal) -> Iterator[CityReturn]:
    rows = connection.execute(_RETURNED, {"case_id": case.case_id}).all()
    found = reads.find_cases(connection, [each.case_id for each in rows]) if rows else {}
    for row in rows:
        own = found[row.case_id]
        is_merged = own.case_id != case.case_id
        disclosure = (
            find_merged_disclosure(principal, own, case) if is_merged else find_any_disclosure(principal, own)
        )
        if disclosure is not None and disclosure.access is not Access.PROGRESS:
            said = hide_unreadable(own, disclosure).report.additions[row.addition :]
            yield CityReturn(ticket=row.number, at=row.at, times=row.times, text=said[0].text if said else "")


def _list_links(connection: Connection, case_id: UUID, principal: Principal) -> Iterator[LinkedTicket]:
    """Yield the links to cases that the caller may read. Others would reveal that one person made both."""
    rows = connection.execute(_LINKED, {"case_id": case_id}).mappings().all()
    found = reads.find_cases(connection, [each["case_id"] for each in rows]) if rows else {}
    for row in rows:
        other = found[row["case_id"]]
        disclosure = find_any_disclosure(principal, other)
        if disclosure is not None and disclosure.access in {Access.ORIGINAL, Access.MASKED}:
            yield LinkedTicket(number=other.number, **row)


def find_city_ticket(connection: Connection, case: Case) -> CityTicket | None:
    """Return the ticket of the city's 12345 platform from which a case was made."""
    if case.report.channel is not Channel.HOTLINE:
        return None
    row = connection.execute(_CITY_TICKET, {"case_id": case.case_id}).mappings().first()
    return None if row is None else msgspec.convert(dict(row), CityTicket)
