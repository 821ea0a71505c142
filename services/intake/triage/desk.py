"""The triage desk: unclassified reports, with suggested categories and possible duplicates."""

from collections.abc import Iterable, Iterator, Sequence
from datetime import datetime
from typing import Any, NamedTuple
from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.cursors import Cursors
from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.data.sql import execute_unprepared
from chassis.local_time import to_local_day
from chassis.principal import Principal
from chassis.processing.queries import answer
from chassis.refusal import Forbidden, Invalid
from contracts.intake.queries import ListCases, ListNearbyCases, ListTriage
from contracts.intake.views.cases import PageOrder, Suggestion, TriageItem, TriagePage
from contracts.procedures import Procedure
from contracts.registry.events import Tier
from services.danger_order import DangerRank, rank_danger
from services.intake.case.access.authority import get_location_visibility
from services.intake.case.access.disclosure import OF_OTHER_RESIDENTS, find_disclosure, hide_unreadable
from services.intake.case.lifecycle.table import roles_of
from services.intake.case.lifecycle.time_limits import Wait
from services.intake.case.lists import conditions
from services.intake.case.lists import reads as list_reads
from services.intake.case.lists.category_groups import expand_group
from services.intake.case.lists.filters import Cursor, parse_filters
from services.intake.case.lists.listing import Listing
from services.intake.case.model import tables
from services.intake.case.model.case import Case, CaseId
from services.intake.case.model.expressions import DANGER_RANK
from services.intake.case.model.states import State, Step
from services.intake.case.queries.case_lists import MAX_PAGE_SIZE
from services.intake.case.queries.views import collect_summary_fields, list_transcripts
from services.intake.case.steps.local_leads import choose_lead, find_street_office
from services.intake.case.store import reads
from services.intake.case.store.repository import WaitStore
from services.intake.reference.repository import (
    PlaceStore,
    load_categories_with_leads,
    load_learned_leads,
    load_street_offices,
)
from services.intake.suggestion.suggesting import MAX_SUGGESTIONS, Suggester, get_suggester
from services.intake.triage.duplicates import find_duplicates
from services.intake.triage.nearby import list_nearby_cases
from services.visibility import get_visibility

_BY_AGE = (DANGER_RANK, tables.cases.c.reported_at, tables.cases.c.case_id)


class TriageCursor(NamedTuple):
    """The sort key of a page's last report: by the rank of its danger, then oldest first.

    `due_at` is set only when the list is ordered by due time.
    """

    rank: DangerRank
    reported_at: datetime
    case_id: UUID
    due_at: datetime | None = None


_CITY_URGENCIES = sa.text("SELECT case_id, urgency FROM city_ticket WHERE case_id = ANY(:ids)")
CURSORS = Cursors(TriageCursor)


def list_triage(database: Database, principal: Principal, query: ListTriage) -> TriagePage:
    """Return a page of the reports that wait to be classified.

    Raises: Forbidden, Invalid, MalformedCursor.
    """
    if not principal.has(*roles_of(Step.CLASSIFY, State.REPORTED)):
        raise Forbidden
    if not 1 <= query.limit <= MAX_PAGE_SIZE:
        raise Invalid(f"from 1 to {MAX_PAGE_SIZE}", field="limit")
    behind = CURSORS.decode(query.cursor)
    order = _parse_order(query.order, behind)
    suggester = get_suggester(database)
    with database.reading() as connection:
        ids = _read_page_ids(connection, principal, query, order, behind)
        now = cell_now(connection)
        found = reads.find_cases(connection, ids)
        suggester.refresh(connection, to_local_day(now))
        waits = WaitStore.find(connection, ids)
        cases = [found[each] for each in ids if each in found]
        page, next_cursor = CURSORS.page(
            cases, query.limit, lambda last: _build_cursor(last, waits.get(last.case_id), order)
        )
        suggestions = {case.case_id: _suggest_categories(suggester, case) for case in page}
        placed = _move_to_mentioned_places(connection, page)
        suggestions = _apply_local_leads(connection, placed, suggestions)
        offices = load_street_offices(connection)
        streets = {case.case_id: find_street_office(case, offices) for case in placed}
        likely: dict[UUID, str] = {
            case_id: ranked[0].category for case_id, ranked in suggestions.items() if ranked
        }
        similar = find_duplicates(connection, placed, now=now, likely_categories=likely)
        learned_leads = load_learned_leads(connection)
        urgencies = {row.case_id: row.urgency for row in connection.execute(_CITY_URGENCIES, {"ids": ids})}
    items: Iterator[dict[str, Any]] = (
        _collect_item_fields(case, principal, waits.get(case.case_id))
        | {
            "suggestions": suggestions[case.case_id],
            "departments": suggester.suggest_departments(_join_words(case)),
            "similar": similar[case.case_id],
            "city_urgency": urgencies.get(case.case_id) or msgspec.UNSET,
            "street_office": streets[case.case_id] or msgspec.UNSET,
        }
        for case in page
    )
    return TriagePage(
        items=tuple(TriageItem(**each) for each in items),
        next_cursor=next_cursor,
        learned_leads=learned_leads,
    )


def _parse_order(requested: str | None, behind: TriageCursor | None) -> PageOrder:
    """Return the sort order of a page, which must match the cursor's sort order. Raises: Invalid."""
    if requested not in (None, PageOrder.OLDEST, PageOrder.DUE):
        raise Invalid("not one of the choices", field="order")
    if behind is None:
        return PageOrder(requested or PageOrder.OLDEST)
    cursor_order = PageOrder.OLDEST if behind.due_at is None else PageOrder.DUE
    if requested not in (None, cursor_order):
        raise Invalid("use the same order for every page of a list", field="order")
    return cursor_order


def _build_cursor(last: Case, wait: Wait | None, order: PageOrder) -> TriageCursor:
    due_at = wait.due_at if wait is not None and order is PageOrder.DUE else None
    rank = rank_danger(
        danger=last.danger.is_active,
        certain=last.certain,
        denied=last.danger_denied,
        resembles=last.danger.resembles,
    )
    return TriageCursor(rank, last.report.reported_at, last.case_id, due_at)


def _read_page_ids(
    connection: Connection,
    principal: Principal,
    query: ListTriage,
    order: PageOrder,
    behind: TriageCursor | None,
) -> list[UUID]:
    """Return the case ids of a page in order, plus one more if another page follows."""
    message = ListCases(
        state=State.REPORTED,
        community=query.community,
        grid=query.grid,
        since=query.since,
        until=query.until,
        q=query.q,
        category=query.category,
        street=query.street,
    )
    listing = Listing(
        visibility=get_visibility(principal),
        places=get_location_visibility(principal),
        filters=msgspec.structs.replace(parse_filters(principal, message), at_window=False),
        order=order,
    )
    listing = expand_group(connection, listing)
    after = behind and Cursor(behind.reported_at, behind.case_id, order, behind.due_at, rank=behind.rank)
    if order is PageOrder.DUE:
        return list_reads.read_page(connection, listing, behind=after, limit=query.limit + 1)
    waiting = list_reads.filter_cases(sa.select(tables.cases.c.case_id), listing)
    if after is not None:
        rank, _, reported_at, case_id = conditions.CURSOR_KEY
        waiting = waiting.where(sa.tuple_(*_BY_AGE) > sa.tuple_(rank, reported_at, case_id))
    page = waiting.order_by(*_BY_AGE).limit(query.limit + 1)
    return list(execute_unprepared(connection, page, after and after.params).scalars())


def _collect_item_fields(case: Case, principal: Principal, wait: Wait | None) -> dict[str, Any]:
    """Return the summary fields of a case, plus its full text."""
    disclosure = (find_disclosure(principal, case) or OF_OTHER_RESIDENTS)._replace(papers=False)
    unheard = {each.media_id for each in case.unheard_recordings}
    case = hide_unreadable(case, disclosure)
    return {
        **collect_summary_fields(case, disclosure, wait),
        "text": case.report.text,
        "mention": case.place.mention,
        "transcripts": list_transcripts(case, unheard) or msgspec.UNSET,
        "mine": case.report.reporter_id is not None and case.report.reporter_id == principal.account,
    }


QUERIES = (answer(ListTriage, list_triage), answer(ListNearbyCases, list_nearby_cases))


def _move_to_mentioned_places(connection: Connection, cases: Sequence[Case]) -> list[Case]:
    """Return the cases as if they had been moved to the places that they mention."""
    codes = {each.place.mention.code for each in cases if each.place.mention}
    found = PlaceStore.find(connection, codes) if codes else {}
    communities = {code: each.parent if each.tier is Tier.GRID else code for code, each in found.items()}

    def move(case: Case) -> Case:
        mention = case.place.mention
        if mention is None or mention.code not in communities:
            return case
        return case.with_changes(grid=mention.code, community=communities[mention.code])

    return [move(each) for each in cases]


def _apply_local_leads(
    connection: Connection, cases: Iterable[Case], suggested: dict[CaseId, tuple[Suggestion, ...]]
) -> dict[CaseId, tuple[Suggestion, ...]]:
    """Replace the lead of each suggestion by the one that its category has at the case's place."""
    known = load_categories_with_leads(
        connection, {each.category for some in suggested.values() for each in some}
    )
    return {
        case.case_id: tuple(
            msgspec.structs.replace(each, lead=choose_lead(case, known[each.category]))
            if each.category in known
            else each
            for each in suggested[case.case_id]
        )
        for case in cases
    }


def _join_words(case: Case) -> str:
    """Return the typed text, followed by the transcripts of the recordings that nobody has typed up."""
    spoken = (each.transcript for each in case.unheard_recordings)
    return "\n".join(filter(None, (case.report.typed_text, *spoken)))


def _suggest_categories(suggester: Suggester, case: Case) -> tuple[Suggestion, ...]:
    """Suggest categories for a case.

    A complaint gets only the category for complaints, because any other category would show it to the
    community. A report that mentions staff may be a complaint however it is worded, so the category
    for complaints is added as its last suggestion.
    """
    is_current = suggester.get_meaning(case.classification.category) == case.traits.meaning
    named = case.classification.category if is_current else None
    code = named if named and case.traits.procedure is Procedure.COMPLAINT else suggester.staff_complaint
    guessed = () if case.is_complaint else suggester.suggest_categories(_join_words(case), named=named)
    may_accuse = case.is_complaint or case.may_accuse_unread
    if not may_accuse or any(each.category == code for each in guessed):
        return guessed
    found = suggester.suggest_categories("", named=code)
    share = 1.0 if case.is_complaint else 0.0
    complaint = (msgspec.structs.replace(each, share=share) for each in found if each.category == code)
    return (*guessed[: MAX_SUGGESTIONS - 1], *complaint)
