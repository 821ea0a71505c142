"""What can be asked about cases, and by whom."""

import time
from typing import NamedTuple
from uuid import UUID

import msgspec
from sqlalchemy import Connection

from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.processing.queries import answer
from chassis.refusal import IllegalTransition, Invalid, NotFound
from contracts.intake.queries import (
    CountSupporters,
    FindHandledCases,
    GetCase,
    GetCaseForDepartment,
    GetEvidence,
    GetReporterToCall,
    GetSeal,
    GetTimeline,
    ListCases,
    ListEvidence,
    ListExcerpts,
)
from contracts.intake.views.cases import (
    CaseExcerpts,
    CasePage,
    CaseSummary,
    CaseView,
    EvidenceListing,
    PageOrder,
    ReporterToCall,
    SealView,
    Supporters,
)
from contracts.intake.views.cases import Timeline as TimelineView
from contracts.vocabulary import Evidence
from services.intake.case import reads
from services.intake.case.actions import actions_of
from services.intake.case.authority import (
    acting,
    places_known_to,
    visibility_of,
)
from services.intake.case.case import Case
from services.intake.case.disclosure import OF_OTHER_RESIDENTS, Depth, department_depth, depth_of
from services.intake.case.errors import ReporterUnknown
from services.intake.case.lifecycle import CASE, Step
from services.intake.case.lists import reads as list_reads
from services.intake.case.lists.conditions import Listing
from services.intake.case.lists.department_search import handled_cases
from services.intake.case.lists.filters import CURSORS, Cursor, asked_for
from services.intake.case.views import entry_shown, evidence_held, evidence_shown, excerpt_of, view_of

WAIT_S = 2.0
_LOOK_AGAIN_S = 0.03
LIMIT_MAX = 100


class Found(NamedTuple):
    """A case, and how deep the caller sees into it."""

    case: Case
    depth: Depth


def get_case(database: Database, principal: Principal, query: GetCase) -> CaseView:
    """Return a case; wait up to 2 s for the version that the caller has just caused.

    Raises: NotFound where it does not exist or is none of the caller's business.
    """
    _awaited(database, query.case_id, query.min_version)
    with database.reading() as connection:
        found = _found(connection, principal, query.case_id, to_departments=True)
        return _view(connection, found, principal)


def reporter_to_call(database: Database, principal: Principal, query: GetReporterToCall) -> ReporterToCall:
    """Return the reporter to whoever may record now that nobody was reached.

    Raises: NotFound, Forbidden, ForeignGrid, IllegalTransition, ReporterUnknown.
    """
    with database.reading() as connection:
        case = _found(connection, principal, query.case_id).case
    acting(principal, case.roles_for(Step.RECORD_ATTEMPT), case.access_scope)
    if Step.RECORD_ATTEMPT not in CASE.commands_in(case.state):
        raise IllegalTransition(case.state, Step.RECORD_ATTEMPT)
    if case.reporter_id is None:
        raise ReporterUnknown
    return ReporterToCall(account_id=case.reporter_id, number=case.number, confidential=case.confidential)


def case_for_department(database: Database, principal: Principal, query: GetCaseForDepartment) -> CaseView:
    """Return what the lead and the co-handlers need: all but who reported. Raises: NotFound."""
    with database.reading() as connection:
        case = reads.case_of(connection, query.case_id)
        if case is None or (depth := department_depth(principal, case)) is None:
            raise NotFound
        return _view(connection, Found(case, depth), principal)


def evidence_of(database: Database, principal: Principal, query: GetEvidence) -> Evidence:
    """Return a file's reference to those who may see the file. Raises: NotFound."""
    case, depth = _files_of(database, principal, query.case_id)
    found = next((each for each in evidence_shown(case, depth) if each.media_id == query.media_id), None)
    if found is None:
        raise NotFound
    return found


def evidence_listing(database: Database, principal: Principal, query: ListEvidence) -> EvidenceListing:
    """Return a case's evidence to those who may see the files; departments may not know where they were.

    Raises: NotFound.
    """
    case, depth = _files_of(database, principal, query.case_id)
    return EvidenceListing(case_id=query.case_id, items=evidence_held(case, depth), exactly=depth.exactly)


def case_timeline(database: Database, principal: Principal, query: GetTimeline) -> TimelineView:
    """Return a case's whole timeline. Raises: NotFound."""
    with database.reading() as connection:
        found = _found(connection, principal, query.case_id)
        entries = reads.timeline_of(connection, query.case_id)
    shown = tuple(entry_shown(each, found.depth) for each in entries)
    return TimelineView(case_id=query.case_id, entries=shown)


def case_seal(database: Database, principal: Principal, query: GetSeal) -> SealView:
    """Return the proof of an archived case. Raises: NotFound."""
    with database.reading() as connection:
        _found(connection, principal, query.case_id)
        seal = reads.seal_of(connection, query.case_id)
    if seal is None:
        raise NotFound
    return seal


def supporters(database: Database, principal: Principal, query: CountSupporters) -> Supporters:
    """Return how many others have reported the same. Raises: NotFound."""
    with database.reading() as connection:
        _found(connection, principal, query.case_id)
        support = reads.support_of(connection, query.case_id, None)
    return Supporters(case_id=query.case_id, number=support.number, since=support.since)


def list_cases(database: Database, principal: Principal, query: ListCases) -> CasePage:
    """Return a page of the cases that the caller sees, newest first unless `order` says otherwise.

    Raises: Invalid for a filter, order or limit that makes no sense, MalformedCursor.
    """
    limit = query.limit
    if not 1 <= limit <= LIMIT_MAX:
        raise Invalid(field="limit")
    filters = asked_for(principal, query, mine=query.mine)
    behind = CURSORS.decode(query.cursor)
    listing = Listing(
        visibility=visibility_of(principal),
        places=places_known_to(principal),
        filters=filters,
        order=_order(query.order, behind),
    )
    with database.reading() as connection:
        found = list_reads.lines(connection, listing, behind=behind, limit=limit + 1)
        cases = reads.cases_of(connection, (line.summary.case_id for line in found))
    summaries = [_with_excerpt(line.summary, cases[line.summary.case_id], principal) for line in found]
    items, further = CURSORS.page(summaries, query.limit, lambda last: Cursor.of(last, listing.order))
    return CasePage(items=items, next_cursor=further)


def case_excerpts(database: Database, principal: Principal, query: ListExcerpts) -> CaseExcerpts:
    """Return excerpts of those cases that the caller may see. Raises: Invalid for too many."""
    if len(query.case_ids) > LIMIT_MAX:
        raise Invalid(field="case_ids")
    with database.reading() as connection:
        cases = reads.cases_of(connection, query.case_ids).values()
        supported = reads.supported_by(connection, principal.account, query.case_ids)
    seen = ((case, _depth(principal, case)) for case in cases)
    return CaseExcerpts(
        items=tuple(
            excerpt_of(case, depth or OF_OTHER_RESIDENTS)
            for case, depth in seen
            if depth is not None or case.case_id in supported
        )
    )


def open_by_state(database: Database) -> list[tuple[str, str, int]]:
    """Return how many cases are open, by state and community."""
    with database.reading() as connection:
        return reads.open_by_state(connection)


def _awaited(database: Database, case_id: UUID, min_version: int | None) -> None:
    """Return as soon as a case has reached a version, or does not in time."""
    until = time.monotonic() + WAIT_S
    while min_version is not None:
        with database.reading() as connection:
            version = reads.version_of(connection, case_id)
        if (version is not None and version >= min_version) or time.monotonic() >= until:
            return
        time.sleep(_LOOK_AGAIN_S)


def _found(
    connection: Connection, principal: Principal, case_id: UUID, *, to_departments: bool = False
) -> Found:
    """Return a case that the caller may see, and how deep; departments only if said. Raises: NotFound."""
    case = reads.case_of(connection, case_id)
    if case is None:
        raise NotFound
    depth = _depth(principal, case) if to_departments else depth_of(principal, case)
    if depth is not None:
        return Found(case, depth)
    if reads.support_of(connection, case_id, principal.account).own:
        return Found(case, OF_OTHER_RESIDENTS)
    raise NotFound


def _depth(principal: Principal, case: Case) -> Depth | None:
    """Return how deep somebody sees into a case by role and place, None where by these not at all."""
    return depth_of(principal, case) or department_depth(principal, case)


def _with_excerpt(summary: CaseSummary, case: Case, principal: Principal) -> CaseSummary:
    excerpt = excerpt_of(case, _depth(principal, case) or OF_OTHER_RESIDENTS)
    return msgspec.structs.replace(
        summary,
        **msgspec.structs.asdict(excerpt),
        mine=case.is_reported_by(principal.account),
        confidential=case.confidential,
    )


def _files_of(database: Database, principal: Principal, case_id: UUID) -> Found:
    """Return a case for its files; a department is not told where they were taken."""
    with database.reading() as connection:
        case, depth = _found(connection, principal, case_id, to_departments=True)
    return Found(case, depth_of(principal, case) or depth._replace(exactly=False))


def _view(connection: Connection, found: Found, principal: Principal) -> CaseView:
    around = reads.around(connection, found.case.case_id, principal.account)
    view = view_of(found.case, principal, found.depth, around)
    follows, now = view.mine or around.supported, cell_now(connection)
    return msgspec.structs.replace(view, actions=actions_of(found.case, principal, follows=follows, now=now))


def _order(asked: PageOrder | None, behind: Cursor | None) -> PageOrder:
    """Return the order of a list; a further page keeps that of the first. Raises: Invalid."""
    if behind is None:
        return asked or PageOrder.NEWEST
    if asked is not None and asked is not behind.order:
        raise Invalid(field="order")
    return behind.order


QUERIES = (
    answer(GetCase, get_case),
    answer(ListCases, list_cases),
    answer(ListExcerpts, case_excerpts),
    answer(GetTimeline, case_timeline),
    answer(GetSeal, case_seal),
    answer(CountSupporters, supporters),
    answer(GetReporterToCall, reporter_to_call),
    answer(GetCaseForDepartment, case_for_department),
    answer(FindHandledCases, handled_cases),
    answer(GetEvidence, evidence_of),
    answer(ListEvidence, evidence_listing),
)
