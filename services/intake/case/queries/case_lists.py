"""Query handlers for lists of cases."""

from typing import Any
from uuid import UUID

import msgspec
from sqlalchemy import Connection

from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.processing.queries import answer
from chassis.refusal import Forbidden, Invalid
from contracts.intake.queries import (
    FindCalls,
    FindHandledCases,
    ListCases,
    ListExcerpts,
)
from contracts.intake.views.cases import (
    CaseExcerpts,
    CasePage,
    CaseSummary,
    PageOrder,
)
from contracts.vocabulary import Role
from services.intake.case.access.authority import get_location_visibility
from services.intake.case.access.disclosure import (
    OF_OTHER_RESIDENTS,
    find_any_disclosure,
    hide_unreadable,
)
from services.intake.case.hooks import EXTEND_LIST
from services.intake.case.lifecycle.time_limits import Wait
from services.intake.case.lists import reads as list_reads
from services.intake.case.lists.category_groups import expand_group
from services.intake.case.lists.filters import CURSORS, Cursor, Filters, parse_filters
from services.intake.case.lists.listing import Listing
from services.intake.case.lists.related import add_matches, build_scope, find_related_cases, read_meaning
from services.intake.case.model.case import Case
from services.intake.case.model.proceeding import get_application, get_decision
from services.intake.case.model.states import UNRESOLVED
from services.intake.case.queries.department_search import find_handled_cases
from services.intake.case.queries.views import (
    build_excerpt,
    collect_summary_fields,
)
from services.intake.case.store import reads
from services.visibility import get_visibility

MAX_PAGE_SIZE = 100
MAX_CALLS = 50


def list_cases(database: Database, principal: Principal, query: ListCases) -> CasePage:
    """Return a page of the cases visible to the caller, newest first by default.

    Raises: Invalid for a bad filter, order or limit; MalformedCursor.
    """
    limit = query.limit
    if not 1 <= limit <= MAX_PAGE_SIZE:
        raise Invalid(f"from 1 to {MAX_PAGE_SIZE}", field="limit")
    filters = parse_filters(principal, query, mine=query.mine)
    cursor = CURSORS.decode(query.cursor)
    return _read_page(
        database, principal, filters, _choose_page_order(query.order, cursor), cursor=cursor, limit=limit
    )


def find_calls(database: Database, principal: Principal, query: FindCalls) -> CasePage:
    """Search the cases of the hotline or of a clerk's community by number, text or caller, newest first.

    Raises: Forbidden, Invalid.
    """
    if not principal.has(Role.HOTLINE, Role.CLERK):
        raise Forbidden
    by_words = ListCases(q=query.q, related=query.related, without_private=query.without_private)
    searches = [parse_filters(principal, by_words)]
    if query.callers:
        # Who has made a confidential report is part of what it keeps secret.
        searches.append(
            Filters(callers=query.callers, confidential=False, without_private=query.without_private)
        )
    pages = (
        _read_page(database, principal, each, PageOrder.NEWEST, cursor=None, limit=MAX_CALLS)
        for each in searches
    )
    found = {each.case_id: each for page in pages for each in page.items}
    exact = (each for each in found.values() if not each.related)
    newest = sorted(exact, key=lambda each: each.reported_at, reverse=True)
    related = (each for each in found.values() if each.related)
    return CasePage(items=(*newest, *related)[:MAX_CALLS], next_cursor=None)


def _read_page(
    database: Database,
    principal: Principal,
    filters: Filters,
    order: PageOrder,
    *,
    cursor: Cursor | None,
    limit: int,
) -> CasePage:
    listing = Listing(
        visibility=get_visibility(principal),
        places=get_location_visibility(principal),
        filters=filters,
        order=order,
    )
    if filters.related:
        with database.snapshot() as connection:
            listing = expand_group(connection, listing)
            return _read_page_with_related(connection, principal, listing, cursor=cursor, limit=limit)
    with database.reading() as connection:
        listing = expand_group(connection, listing)
        ids = list_reads.read_page(connection, listing, behind=cursor, limit=limit + 1)
        cases, waits = reads.find_cases_and_waits(connection, ids)
        summaries = [_summarise(cases[each], waits.get(each), principal) for each in ids]
        for extend in EXTEND_LIST.collect():
            summaries = extend(connection, summaries, cases, principal)
    items, next_cursor = CURSORS.page(summaries, limit, lambda last: Cursor.of(last, listing.order))
    return CasePage(items=items, next_cursor=next_cursor)


def _read_page_with_related(
    connection: Connection, principal: Principal, listing: Listing, *, cursor: Cursor | None, limit: int
) -> CasePage:
    """Return a page of a search in which related cases follow the exact matches."""
    meaning = read_meaning(connection, listing)
    already_listed = 0 if cursor is None else cursor.related or 0
    ids = [] if already_listed else list_reads.read_page(connection, listing, behind=cursor, limit=limit + 1)
    ranks: dict[UUID, int] = {}
    if room := limit + 1 - len(ids):
        related = find_related_cases(connection, listing, meaning, build_scope(listing))
        ranks = {case_id: rank for rank, case_id in enumerate(related, 1)}
        ids += related[already_listed : already_listed + room]
    cases, waits = reads.find_cases_and_waits(connection, ids)
    summaries = []
    for case_id in ids:
        case = cases[case_id]
        disclosure = find_any_disclosure(principal, case) or OF_OTHER_RESIDENTS
        readable = hide_unreadable(case, disclosure).report.text
        summary = _summarise(case, waits.get(case.case_id), principal)
        summaries.append(add_matches(summary, meaning, readable, related=case.case_id in ranks))
    items, next_cursor = CURSORS.page(
        summaries,
        limit,
        lambda last: Cursor.of(last, listing.order)._replace(related=ranks.get(last.case_id)),
    )
    return CasePage(items=items, next_cursor=next_cursor)


def list_excerpts(database: Database, principal: Principal, query: ListExcerpts) -> CaseExcerpts:
    """Return excerpts of the given cases that the caller may see. Raises: Invalid for too many ids."""
    if len(query.case_ids) > MAX_PAGE_SIZE:
        raise Invalid(f"at most {MAX_PAGE_SIZE} at a time", field="case_ids")
    with database.reading() as connection:
        cases = reads.find_cases(connection, query.case_ids).values()
        supported = reads.filter_supported(connection, principal.account, query.case_ids)
        due = reads.load_redirect_due_times(connection, cases)
        follows_limits = principal.has(Role.DISPATCHER, Role.INSPECTOR, Role.HOTLINE)
        limits = list_reads.load_due_times(connection, query.case_ids) if follows_limits else {}
    seen = (
        (case, find_any_disclosure(principal, case, supports=case.case_id in supported)) for case in cases
    )
    return CaseExcerpts(
        items=tuple(
            msgspec.structs.replace(
                build_excerpt(case, disclosure),
                redirect_by=due.get(case.case_id),
                due_at=limits.get(case.case_id, msgspec.UNSET),
                reported_at=case.report.reported_at,
                mine=case.is_reported_by(principal.account),
                applicant_id=_get_own_applicant(case, principal),
            )
            for case, disclosure in seen
            if disclosure is not None
        )
    )


def count_open_by_state(database: Database) -> list[tuple[str, str, int]]:
    """Return how many cases are open, by state and community."""
    with database.reading() as connection:
        return reads.count_open_by_state(connection)


def _get_own_applicant(case: Case, principal: Principal) -> UUID | msgspec.UnsetType:
    """Return the applicant of an application that the caller has made; UNSET for any other case."""
    is_own = case.is_reported_by(principal.account) and get_application(case) is not None
    return case.report.reporter_id if is_own and case.report.reporter_id else msgspec.UNSET


def _summarise(case: Case, wait: Wait | None, principal: Principal) -> CaseSummary:
    """Return a case as a row of the caller's list. Their own application shows its applicant and finding."""
    disclosure = find_any_disclosure(principal, case) or OF_OTHER_RESIDENTS
    mine = case.is_reported_by(principal.account)
    fields: dict[str, Any] = collect_summary_fields(hide_unreadable(case, disclosure), disclosure, wait) | {
        "traits": case.classification.stated_traits or msgspec.UNSET,
        "is_private": case.restriction.is_private,
        "mine": mine,
        "asks_you": mine and case.report.question_open and case.state in UNRESOLVED,
    }
    if mine and get_application(case) is not None:
        decision = get_decision(case)
        fields["applicant_id"] = _get_own_applicant(case, principal)
        fields["finding"] = decision.finding if decision else msgspec.UNSET
    return CaseSummary(**fields)


def _choose_page_order(requested: PageOrder | None, cursor: Cursor | None) -> PageOrder:
    """Return the sort order of a page, which must match the cursor's sort order. Raises: Invalid."""
    if cursor is None:
        return requested or PageOrder.NEWEST
    if requested is not None and requested is not cursor.order:
        raise Invalid("use the same order for every page of a list", field="order")
    return cursor.order


QUERIES = (
    answer(ListCases, list_cases),
    answer(FindCalls, find_calls),
    answer(ListExcerpts, list_excerpts),
    answer(FindHandledCases, find_handled_cases),
)
