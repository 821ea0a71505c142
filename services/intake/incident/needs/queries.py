"""Shows help requests to the guidance centre, and to the local staff who go to the door."""

from collections.abc import Iterator
from uuid import UUID

import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data.engine import Database
from chassis.data.sql import Condition, Query, equals_any
from chassis.features import SelectedTodos
from chassis.principal import Principal
from chassis.processing.queries import answer
from contracts.intake.incident_queries import ListHelpRequests
from contracts.intake.queries import GetReporterInDanger
from contracts.intake.views.cases import ReporterToCall
from contracts.intake.views.needs import HelpRequestList, HelpRequestView
from contracts.procedures import CENTRE
from contracts.todos import TodoKind
from contracts.vocabulary import Role
from services.intake.case.access.authority import is_staff_for, may_see_location
from services.intake.case.access.disclosure import WHOLE, Disclosure, find_disclosure, hide_unreadable
from services.intake.case.lists.desks import build_listing
from services.intake.case.lists.filters import Filters
from services.intake.case.model.case import Case
from services.intake.case.model.tables import cases
from services.intake.case.queries.cases import load_visible
from services.intake.case.queries.todos import select_cases
from services.intake.case.steps.reaching import get_reporter_in_danger
from services.intake.case.store.repository import CaseStore
from services.intake.incident.needs.repository import HelpRequest, HelpRequests, help_requests
from services.visibility import get_visibility

_REQUEST = help_requests.c
_AT_THE_DOOR = WHOLE._replace(held_words=False)


def list_help_requests(database: Database, principal: Principal, query: ListHelpRequests) -> HelpRequestList:
    """Return the help requests of some reports, as far as the caller may read them."""
    with database.reading() as connection:
        return HelpRequestList(
            items=_load_views(connection, principal, equals_any(_REQUEST.case_id, query.case_ids))
        )


def list_of_incident(
    connection: Connection, principal: Principal, incident_id: UUID
) -> tuple[HelpRequestView, ...]:
    """Return the help requests of an incident that the caller may read."""
    return _load_views(connection, principal, _REQUEST.incident_id == incident_id)


def _load_views(
    connection: Connection, principal: Principal, where: Condition
) -> tuple[HelpRequestView, ...]:
    query = HelpRequests.select().where(where).order_by(_REQUEST.due_at.nulls_last(), _REQUEST.raised_at)
    found = HelpRequests.fetch(connection, query)
    reports = CaseStore.find(connection, [each.case_id for each in found]) if found else {}
    return tuple(
        _build_view(each, hide_unreadable(reports[each.case_id], disclosure), principal)
        for each in found
        if (disclosure := _decide_disclosure(each, reports[each.case_id], principal))
    )


def _decide_disclosure(request: HelpRequest, case: Case, principal: Principal) -> Disclosure | None:
    """Return how much of the report the caller reads.

    A home on the roll call cannot wait until the centre has read its report, so whoever may see its address
    reads its words too, unless they are private or may be about staff.
    """
    if not is_staff_for(principal, case.access_scope):
        return None
    if principal.has(*CENTRE):
        return find_disclosure(principal, case)
    is_open = request.is_on_roll_call and not case.is_private_matter
    is_local = principal.has(Role.GRID_WORKER, Role.CLERK) and may_see_location(principal, case.access_scope)
    may_accuse = case.privacy.unread and case.privacy.names_post and case.privacy.held is None
    return _AT_THE_DOOR if is_open and is_local and not may_accuse else None


def _build_view(request: HelpRequest, shown: Case, principal: Principal) -> HelpRequestView:
    return HelpRequestView(
        case_id=request.case_id,
        grid=shown.place.grid,
        building=shown.place.building.code if shown.place.building else None,
        address=shown.place.address,
        text="\n".join(filter(None, (shown.report.text, *shown.report.later_words))),
        said_yes=request.said_yes,
        is_on_roll_call=request.is_on_roll_call,
        raised_at=request.raised_at,
        due_at=request.due_at,
        decisions=request.decisions if principal.has(*CENTRE) else (),
    )


def _select_waiting(principal: Principal) -> Iterator[Query]:
    """Select the waiting requests. Until somebody has rung, each ranks as a possible danger."""
    listing = build_listing(get_visibility(principal), Filters())
    query = select_cases(
        TodoKind.HELP, listing, since=_REQUEST.raised_at, due_at=_REQUEST.due_at, danger=sa.true()
    )
    yield query.join(help_requests, _REQUEST.case_id == cases.c.case_id).where(_REQUEST.due_at.is_not(None))


def get_reporter_of_danger(
    database: Database, principal: Principal, query: GetReporterInDanger
) -> ReporterToCall:
    """Return the reporter's account to staff who send or bring help in a danger.

    Raises: NotFound, Forbidden, ForeignGrid, NoLiveDanger, ReporterUnknown, PhoneWithheld.
    """
    with database.reading() as connection:
        case = load_visible(connection, principal, query.case_id).case
        request = HelpRequests.find(connection, [case.case_id]).get(case.case_id)
    account = get_reporter_in_danger(case, principal, awaits_help=bool(request and request.due_at))
    is_secret = case.confidential or case.is_bound_to_device
    return ReporterToCall(account_id=account, number=case.number, confidential=is_secret)


QUERIES = (answer(ListHelpRequests, list_help_requests), answer(GetReporterInDanger, get_reporter_of_danger))
TODOS = (SelectedTodos((TodoKind.HELP,), (Role.DISPATCHER,), _select_waiting),)
