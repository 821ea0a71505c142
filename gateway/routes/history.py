"""The history of a person, a household or a building, merged from the services' parts."""

from datetime import datetime
from typing import Annotated, Any, NamedTuple
from uuid import UUID

from flask import Response

from chassis.cursors import Cursors
from chassis.rpc_client import NoAnswer, ServiceUnavailable
from contracts.governance.history_queries import ListDecisionHistory
from contracts.history import (
    History,
    HistoryCursor,
    HistoryKind,
    HistoryPart,
    HistoryRange,
    HistorySubject,
    merge_parts,
)
from contracts.intake.history_queries import ListCaseHistory
from contracts.limits import Cursor, PageSize, described
from contracts.registry.queries.homes import HomeCode, ListHomeHistory
from contracts.rpc import Query
from contracts.vocabulary import Name, Role
from gateway.app_services import app_services, principal, send_query
from gateway.auth.access import only
from gateway.http.responses import answer
from gateway.routing.routes import Routes
from gateway.schemas.derived import query_of

routes = Routes("history", "What has happened to a person, a household or a building.")

# The page is useful without the part of a service that is slow.
_PART_TIMEOUT_S = 2.0


class _Parameters(Query[History]):
    """The parameters of the route."""

    place: HomeCode | None = None
    person_id: UUID | None = None
    kind: Annotated[HistoryKind, described("Narrows the timeline, but not the open matters.")] | None = None
    cursor: Cursor | None = None
    limit: PageSize = 20


class _Position(NamedTuple):
    """The last entry of a page."""

    at: datetime
    entry_id: UUID


_CURSORS = Cursors(_Position)


@routes.view(
    "GET",
    "/homes/history",
    only(Role.CLERK, Role.GRID_WORKER),
    public_api=True,
    query=query_of(_Parameters),
    answer=History,
    problems=("not_found", "malformed_cursor"),
)
def history(query: dict[str, Any]) -> Response:
    """Return the open matters and the timeline of a person, a household or a building that you look after.

    Send either `place` or `person_id`. Persons are given by id; `GET /homes/details` has their names. To mark
    a building's doors, group `open` by `household`. Only the service centre gets reports and applications.
    Confidential reports, complaints, petitions and disputes are never listed. A household's history begins
    when its present members moved in, and a person's matters move with them. It also has the open matters of
    members who have died.
    """
    asked = _Parameters(**query)
    last = _CURSORS.decode(asked.cursor)
    before = None if last is None else HistoryCursor(at=last.at, id=last.entry_id)
    wanted = HistoryRange(limit=asked.limit + 1, kind=asked.kind, before=before)
    home = send_query(ListHomeHistory(place=asked.place, person_id=asked.person_id, range=wanted))
    parts, missing = [home.part], []
    for each in _list_other_queries(home.subject, wanted):
        try:
            parts.append(send_query(each, timeout_s=_PART_TIMEOUT_S))
        except ServiceUnavailable, NoAnswer:
            missing.append(each.service)
    found = merge_parts(parts, wanted.limit)
    items, further = _CURSORS.page(found.items, asked.limit, lambda each: _Position(each.at, each.id))
    return answer(
        History(
            open=found.open,
            items=tuple(items),
            next_cursor=further,
            missing=tuple(missing),
            names=_collect_names(found, home.names),
        )
    )


def _list_other_queries(subject: HistorySubject, wanted: HistoryRange) -> list[Query[HistoryPart]]:
    queries: list[Query[HistoryPart]] = []
    if principal().has(Role.CLERK):
        queries.append(ListCaseHistory(subject=subject, range=wanted))
    if subject.building is not None:
        queries.append(ListDecisionHistory(community=subject.community, places=subject.places, range=wanted))
    return queries


def _collect_names(found: HistoryPart, known: dict[str, Name]) -> dict[str, Name]:
    departments = app_services().names.get() or {}
    codes = {
        str(code)
        for each in (*found.open, *found.items)
        for code in (each.department, each.household, each.person_id)
        if code
    }
    return {code: name for code in sorted(codes) if (name := known.get(code) or departments.get(code))}
