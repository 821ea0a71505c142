"""The table of cases. Its requests are POSTs that change nothing, so that no search word is in a URL."""

from collections.abc import Iterable
from typing import Any
from uuid import UUID

import structlog
from flask import Response
from msgspec.structs import asdict, replace

from contracts.dispatch.queries import ListOrderOutcomes
from contracts.intake.table import GetTablePage, ListExportedCases, ListTicketLabels
from contracts.intake.views.table import ExportedCase, ExportedCases, TablePage
from gateway.app_services import principal, send_query
from gateway.http.responses import answer
from gateway.routes import decided
from gateway.routes.intake.notes import STAFF
from gateway.routing.routes import Routes
from gateway.schemas.derived import body_of

log = structlog.get_logger()
routes = Routes("table", "The table of cases.")


@routes.view(
    "POST",
    "/cases/table",
    STAFF,
    public_api=True,
    body=body_of(GetTablePage),
    answer=TablePage,
    keyed=False,
    example={"due": "late", "sort": "due"},
)
def table_page(body: dict[str, Any]) -> Response:
    """Return a page of the cases that you may see, sorted by a column, with the totals of all that match.

    Only users who can see the whole district may use `figure` and `work`.
    """
    page = send_query(GetTablePage(**body))
    return answer(replace(page, items=decided.add_decisions_to_excerpts(page.items)))


routes.query("/cases/table/ticket-labels", ListTicketLabels, STAFF)


@routes.view(
    "POST",
    "/cases/table/rows",
    STAFF,
    public_api=True,
    body=body_of(ListExportedCases),
    answer=ExportedCases,
    keyed=False,
    example={"case_ids": ["6a0f4c1e-1f57-5a3d-9a67-2f8e1b0c7d42"]},
)
def exported_cases(body: dict[str, Any]) -> Response:
    """Return up to 500 cases with their text, address and result, as far as you may read them."""
    return answer(ExportedCases(items=read_cases(body["case_ids"])))


def read_cases(case_ids: Iterable[UUID]) -> tuple[ExportedCase, ...]:
    """Return cases with their texts and results, and log who has read how many."""
    cases = send_query(ListExportedCases(case_ids=tuple(case_ids))).items
    order_ids = tuple(each.order_id for each in cases if each.order_id)
    outcomes = send_query(ListOrderOutcomes(order_ids=order_ids)) if order_ids else {}
    added = {each.case_id: asdict(outcomes[each.order_id]) for each in cases if each.order_id in outcomes}
    work = decided.add_decisions_to_texts({each.case_id: each.text for each in cases})
    items = tuple(replace(each, text=work[each.case_id], **added.get(each.case_id, {})) for each in cases)
    log.info("cases.exported", account_id=str(principal().subject), rows=len(items))
    return items
