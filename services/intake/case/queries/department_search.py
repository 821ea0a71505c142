"""Text search over a department's cases, for its list of work orders."""

from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data.engine import Database
from chassis.data.sql import execute_unprepared
from chassis.principal import Principal
from chassis.refusal import Forbidden
from contracts.intake.queries import FindHandledCases
from contracts.intake.views.cases import HandledCases, PageOrder
from services.intake.case.access.conditions import is_co_handled_by
from services.intake.case.lists import reads
from services.intake.case.lists.filters import Filters
from services.intake.case.lists.listing import Listing
from services.intake.case.model.tables import cases
from services.intake.search import terms
from services.visibility import Visibility

MAX_RESULTS = 1_000


def find_handled_cases(database: Database, principal: Principal, query: FindHandledCases) -> HandledCases:
    """Return the newest matching cases that the caller's department leads or co-handles.

    Raises: Forbidden unless the caller is a department; Invalid for a malformed search.
    """
    department = principal.department
    if department is None:
        raise Forbidden
    own = Visibility(department=department, roles=principal.roles)
    filters = Filters(
        sought=terms.parse_search(query.q),
        unfinished=query.unfinished,
        community=principal.working_community,
        without_private=query.without_private,
    )
    # Who handles a case may know its address.
    lead_listing = Listing(visibility=own, places=own, filters=filters, order=PageOrder.NEWEST)
    with database.reading() as connection:
        led = reads.read_page(connection, lead_listing, behind=None, limit=MAX_RESULTS)
        co_handled = _find_co_handled_ids(connection, lead_listing, department)
    return HandledCases(case_ids=tuple(dict.fromkeys((*led, *co_handled))))


def _find_co_handled_ids(connection: Connection, lead_listing: Listing, department: str) -> list[UUID]:
    everywhere = msgspec.structs.replace(lead_listing.places, district=True, department=None)
    listing = msgspec.structs.replace(lead_listing, places=everywhere)
    query = (
        reads.filter_cases(sa.select(cases.c.case_id), listing)
        .where(is_co_handled_by(department))
        .order_by(cases.c.reported_at.desc(), cases.c.case_id.desc())
        .limit(MAX_RESULTS)
    )
    return list(execute_unprepared(connection, query).scalars())
