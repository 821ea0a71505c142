"""Query handlers for cases, with their permission checks."""

import time
from typing import Any, NamedTuple
from uuid import UUID

import msgspec
from sqlalchemy import Connection

from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.processing.queries import answer
from chassis.refusal import Forbidden, IllegalTransition, Invalid, NotFound
from contracts.intake.queries import (
    FindCalls,
    FindHandledCases,
    GetCallerWithQuestion,
    GetCase,
    GetCaseForDepartment,
    GetEvidence,
    GetReporterForDepartment,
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
)
from contracts.intake.views.cases import Timeline as TimelineView
from contracts.vocabulary import Evidence, Role
from services.intake.case.access.authority import get_location_visibility
from services.intake.case.access.disclosure import (
    OF_OTHER_RESIDENTS,
    Access,
    Disclosure,
    add_merged_files,
    find_any_disclosure,
    find_department_disclosure,
    find_disclosure,
    find_merged_disclosure,
    hide_unreadable,
)
from services.intake.case.hooks import EXTEND_LIST, EXTEND_VIEW, LIST_ERASED_FILES
from services.intake.case.lifecycle.actions import list_actions
from services.intake.case.lifecycle.guard_input import Related
from services.intake.case.lifecycle.permissions import find_role
from services.intake.case.lifecycle.table import CASE, RELEASERS
from services.intake.case.lifecycle.time_limits import Wait
from services.intake.case.lists import reads as list_reads
from services.intake.case.lists.category_groups import expand_group
from services.intake.case.lists.conditions import Listing
from services.intake.case.lists.filters import CURSORS, Cursor, Filters, parse_filters
from services.intake.case.lists.related import add_matches, build_scope, find_related_cases, read_meaning
from services.intake.case.model.absence import get_reporter_to_contact
from services.intake.case.model.case import Case
from services.intake.case.model.proceeding import get_application, get_decision
from services.intake.case.model.states import UNRESOLVED, Step
from services.intake.case.queries.department_search import find_handled_cases
from services.intake.case.queries.own_reports import find_joined_in_secret
from services.intake.case.queries.views import (
    build_excerpt,
    build_merged_report_view,
    build_timeline_view,
    build_view,
    collect_summary_fields,
    list_visible_evidence,
    list_visible_evidence_with_stages,
)
from services.intake.case.steps import publicity, urging, window_code
from services.intake.case.steps.reaching import (
    find_stated_phone,
    get_caller_with_question,
    get_reporter_to_ring,
)
from services.intake.case.store import reads
from services.intake.case.store.merged import count_members, list_latest_members
from services.intake.case.store.reads import is_responsible_for, list_erased_documents
from services.intake.reference.public_categories import load_public_meanings
from services.visibility import get_visibility

WAIT_S = 2.0
_LOOK_AGAIN_S = 0.03
MAX_PAGE_SIZE = 100
MAX_CALLS = 50


class VisibleCase(NamedTuple):
    """A case, and how much of it the caller may see."""

    case: Case
    depth: Disclosure


def get_case(database: Database, principal: Principal, query: GetCase) -> CaseView:
    """Return a case, waiting up to 2 s for it to reach `min_version`.

    Raises: NotFound if it does not exist or is not visible to the caller.
    """
    wait_for_version(database, query.case_id, query.min_version)
    with database.reading() as connection:
        found = load_visible(connection, principal, query.case_id, to_departments=True)
        view = _build_case_view(connection, found, principal)
    return window_code.filter_actions(view, principal)


def get_reporter_to_call(
    database: Database, principal: Principal, query: GetReporterToCall
) -> ReporterToCall:
    """Return the reporter's account to a caller who may make the return visit now.

    Raises: NotFound, Forbidden, ForeignGrid, IllegalTransition, ReporterUnknown.
    """
    with database.reading() as connection:
        case = load_visible(connection, principal, query.case_id).case
    find_role(case, principal, Step.RECORD_ATTEMPT)
    if Step.RECORD_ATTEMPT not in CASE.commands_in(case.state):
        raise IllegalTransition(case.state, Step.RECORD_ATTEMPT)
    return ReporterToCall(
        account_id=get_reporter_to_contact(case), number=case.number, confidential=case.confidential
    )


def get_caller_to_ask(
    database: Database, principal: Principal, query: GetCallerWithQuestion
) -> ReporterToCall:
    """Return a phone caller's account to staff who may enter the answer to an open question.

    Raises: NotFound, Forbidden, ForeignGrid, PhoneWithheld, ReporterUnknown.
    """
    with database.reading() as connection:
        case = load_visible(connection, principal, query.case_id).case
    account, is_secret = (
        get_caller_with_question(case, principal),
        case.confidential or case.is_bound_to_device,
    )
    return ReporterToCall(account_id=account, number=case.number, confidential=is_secret)


def get_reporter_for_department(
    database: Database, principal: Principal, query: GetReporterForDepartment
) -> ReporterToCall:
    """Return the reporter's account to a department that may ring them.

    Raises: NotFound, ReporterUnknown, PhoneWithheld.
    """
    with database.reading() as connection:
        case = reads.find_case(connection, query.case_id)
        if case is None or find_department_disclosure(principal, case) is None:
            raise NotFound
        is_responsible = is_responsible_for(connection, principal.department, case)
        timeline = reads.load_timeline(connection, case.case_id)
    account = get_reporter_to_ring(case, department_name=query.department_name, is_responsible=is_responsible)
    return ReporterToCall(
        account_id=account, number=case.number, stated_phone=find_stated_phone(case, timeline)
    )


def get_case_for_department(
    database: Database, principal: Principal, query: GetCaseForDepartment
) -> CaseView:
    """Return a case to its lead or a co-handler, without the reporter. Raises: NotFound."""
    with database.reading() as connection:
        case = reads.find_case(connection, query.case_id)
        if case is None or (disclosure := find_department_disclosure(principal, case)) is None:
            raise NotFound
        return _build_case_view(connection, VisibleCase(case, disclosure), principal)


def get_evidence(database: Database, principal: Principal, query: GetEvidence) -> Evidence:
    """Return the reference to one evidence file, if the caller may see the file. Raises: NotFound."""
    case, disclosure = _load_for_evidence(database, principal, query.case_id)
    found = next(
        (each for each in list_visible_evidence(case, disclosure) if each.media_id == query.media_id), None
    )
    if found is None:
        raise NotFound
    return found


def list_evidence(database: Database, principal: Principal, query: ListEvidence) -> EvidenceListing:
    """Return the evidence that the caller may see; departments do not learn where it was taken.

    Raises: NotFound.
    """
    case, disclosure = _load_for_evidence(database, principal, query.case_id)
    with database.reading() as connection:
        corrections = reads.list_result_corrections(connection, [case.case_id])
        erased = [each for find in LIST_ERASED_FILES.collect() for each in find(connection, case.case_id)]
    return EvidenceListing(
        case_id=query.case_id,
        items=list_visible_evidence_with_stages(case, disclosure),
        exactly=disclosure.exactly,
        removed=(
            *(UUID(each.detail["removed"]) for each in corrections if "removed" in each.detail),
            *erased,
        ),
    )


def get_timeline(database: Database, principal: Principal, query: GetTimeline) -> TimelineView:
    """Return a case's whole timeline. Raises: NotFound."""
    with database.reading() as connection:
        case, disclosure = load_visible(connection, principal, query.case_id, to_departments=True)
        entries = reads.load_timeline(connection, query.case_id)
    shown = build_timeline_view(case, entries, disclosure, principal)
    return TimelineView(case_id=query.case_id, entries=shown)


def get_seal(database: Database, principal: Principal, query: GetSeal) -> SealView:
    """Return the seal of an archived case. Raises: NotFound."""
    with database.reading() as connection:
        access = load_visible(connection, principal, query.case_id).depth.access
        seal = reads.find_seal(connection, query.case_id)
        # The time of an erasure would tie a confidential report to the person who was deleted then.
        erased = list_erased_documents(connection, query.case_id) if access is Access.ORIGINAL else ()
    if seal is None:
        raise NotFound
    return msgspec.structs.replace(seal, erased=erased or msgspec.UNSET)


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
    listed = 0 if cursor is None else cursor.related or 0
    ids = [] if listed else list_reads.read_page(connection, listing, behind=cursor, limit=limit + 1)
    ranks: dict[UUID, int] = {}
    if room := limit + 1 - len(ids):
        related = find_related_cases(connection, listing, meaning, build_scope(listing))
        ranks = {case_id: rank for rank, case_id in enumerate(related, 1)}
        ids += related[listed : listed + room]
    cases, waits = reads.find_cases_and_waits(connection, ids)
    summaries = []
    for case in map(cases.__getitem__, ids):
        readable = hide_unreadable(
            case, find_any_disclosure(principal, case) or OF_OTHER_RESIDENTS
        ).report.text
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


def wait_for_version(database: Database, case_id: UUID, min_version: int | None) -> None:
    """Poll until a case reaches `min_version` or the timeout expires."""
    until = time.monotonic() + WAIT_S
    while min_version is not None:
        with database.reading() as connection:
            version = reads.find_version(connection, case_id)
        if (version is not None and version >= min_version) or time.monotonic() >= until:
            return
        time.sleep(_LOOK_AGAIN_S)


def load_visible(
    connection: Connection, principal: Principal, case_id: UUID, *, to_departments: bool = False
) -> VisibleCase:
    """Load a case that the caller may see.

    A department role grants access only if `to_departments` is true. Raises: NotFound.
    """
    case = reads.find_case(connection, case_id)
    if case is None:
        raise NotFound
    disclosure = find_any_disclosure(principal, case) if to_departments else find_disclosure(principal, case)
    if disclosure is not None:
        return VisibleCase(case, disclosure)
    supports = reads.load_support(connection, case_id, principal.account).own
    supports = supports and case_id not in find_joined_in_secret(connection, principal)
    if supports and find_any_disclosure(principal, case, supports=True):
        return VisibleCase(case, OF_OTHER_RESIDENTS)
    raise NotFound


def _get_own_applicant(case: Case, principal: Principal) -> UUID | msgspec.UnsetType:
    """Return whom a case is for, if it is an application that the caller has made."""
    is_own = case.is_reported_by(principal.account) and get_application(case) is not None
    return case.report.reporter_id if is_own and case.report.reporter_id else msgspec.UNSET


def _summarise(case: Case, wait: Wait | None, principal: Principal) -> CaseSummary:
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


def _load_for_evidence(database: Database, principal: Principal, case_id: UUID) -> VisibleCase:
    """Load a case to show its evidence; a department does not see where the files were taken."""
    with database.reading() as connection:
        case, disclosure = load_visible(connection, principal, case_id, to_departments=True)
        # Other staff open a merged report itself, which a department cannot.
        if disclosure.access is Access.MASKED:
            case = add_merged_files(principal, case, _load_merged_reports(connection, case, principal))
    return VisibleCase(case, find_disclosure(principal, case) or disclosure._replace(exactly=False))


def _load_merged_reports(connection: Connection, main: Case, principal: Principal) -> list[Case]:
    if main.is_incident:
        return list_latest_members(connection, main.case_id, for_department=principal.has(Role.DEPARTMENT))
    return reads.list_merged(connection, main.case_id)


def _build_case_view(connection: Connection, found: VisibleCase, principal: Principal) -> CaseView:
    extras = reads.load_extras(connection, found.case.case_id, principal.account)
    view = build_view(found.case, principal, found.depth, extras)
    follows, now = view.mine or extras.supported, cell_now(connection)
    merged = _load_merged_reports(connection, found.case, principal)
    followed = bool(merged or extras.supporters)
    seen = [(each, find_merged_disclosure(principal, each, found.case)) for each in merged]
    listed = sum(bool(disclosure) or not each.confidential for each, disclosure in seen)
    # Most readers cannot release a photo, and are spared reading the list.
    is_releaser = bool(found.case.documents) and principal.has(*RELEASERS)
    is_public = is_releaser and publicity.is_public_matter(found.case, load_public_meanings(connection))
    related = Related(has_followers=followed, caller_follows=follows, is_public=is_public)
    related = urging.add_timing(related, found.case, extras.wait, now)
    view = msgspec.structs.replace(
        view,
        actions=tuple(list_actions(found.case, principal, related, now=now)),
        main_id=reads.find_main_id(connection, found.case),
        merged_count=count_members(connection, found.case.case_id) if found.case.is_incident else listed,
        merged=tuple(build_merged_report_view(each, disclosure) for each, disclosure in seen if disclosure),
    )
    for extend in EXTEND_VIEW.collect():
        view = extend(connection, view, found.case, principal)
    return view


def _choose_page_order(requested: PageOrder | None, cursor: Cursor | None) -> PageOrder:
    """Return the sort order of a page, which must match the cursor's sort order. Raises: Invalid."""
    if cursor is None:
        return requested or PageOrder.NEWEST
    if requested is not None and requested is not cursor.order:
        raise Invalid("use the same order for every page of a list", field="order")
    return cursor.order


QUERIES = (
    answer(GetCase, get_case),
    answer(ListCases, list_cases),
    answer(FindCalls, find_calls),
    answer(ListExcerpts, list_excerpts),
    answer(GetTimeline, get_timeline),
    answer(GetSeal, get_seal),
    answer(GetReporterToCall, get_reporter_to_call),
    answer(GetCallerWithQuestion, get_caller_to_ask),
    answer(GetReporterForDepartment, get_reporter_for_department),
    answer(GetCaseForDepartment, get_case_for_department),
    answer(FindHandledCases, find_handled_cases),
    answer(GetEvidence, get_evidence),
    answer(ListEvidence, list_evidence),
)
