"""搜索: one search for a desk, composed of the searches that the caller's roles allow."""

import re
from collections.abc import Callable, Iterable, Iterator
from functools import cached_property
from typing import Any, NamedTuple
from uuid import UUID

from flask import Response
from msgspec.structs import replace

from chassis.folding import SEPARATORS, fold_text, fold_width
from chassis.rpc_client import NoAnswer, ServiceUnavailable
from contracts.dispatch.queries import ListOrders
from contracts.dispatch.views import OrderPage
from contracts.governance.search_queries import SearchDecisions
from contracts.history import HistoryPart, HistoryRange, HistoryResident, HistorySubject
from contracts.intake.history_queries import ListCaseHistory
from contracts.intake.hotline_queries import FindHistory, FindProgress, FindQuestions, FindTickets
from contracts.intake.queries import FindCalls, FindHandledCases, ListCases
from contracts.registry.queries.announcements import ListAnnouncements
from contracts.registry.queries.people import ListCallers
from contracts.registry.queries.search import SearchRegister
from contracts.registry.views.search import FoundResident, RegisterMatches
from contracts.rpc import Query
from contracts.search import SearchGroup, SearchRequest
from contracts.search_results import SearchResults
from contracts.vocabulary import Role
from gateway.app_services import app_services, context, principal
from gateway.auth.access import only
from gateway.http.responses import answer
from gateway.personal_names import may_contain_name
from gateway.routes import decided, lists
from gateway.routing.routes import Routes
from gateway.schemas.derived import body_of

routes = Routes("search", "One search for residents, homes, cases, orders, notices and decisions.")

# The other groups are useful without the one of a service that is slow.
_TIMEOUT_S = 3.0
_STAFF = tuple(role for role in Role if role is not Role.RESIDENT)
_OVERSEERS = (Role.DISPATCHER, Role.INSPECTOR)
_LOCAL = (Role.CLERK, Role.COMMITTEE, Role.GRID_WORKER)
_READ_CASES = (*_LOCAL, *_OVERSEERS, Role.ARCHIVIST, Role.OPERATOR)

_WORD = re.compile(r"[^\W_]+")
_SEARCHABLE = re.compile(r"[^\W_]{2}")
_MAX_LENGTH = 40
_PHONE = re.compile(r"(\W*\d){7,15}\W*")
_CASE_NUMBER = re.compile(r"(\w+)(20\d{6})(\d{6})", re.ASCII)
_PART_OF_NUMBER = re.compile("(?:尾[号號])?([0-9][0-9-]{2,21})")
_TICKET = re.compile(r"\S*\d{3}\S*")


class _Search:
    """One request. Its methods run in the thread pool, and each returns the groups that it has filled."""

    def __init__(self, request: SearchRequest) -> None:
        self.request, self.principal = request, principal()
        self._rpc, self._context = app_services().rpc, context(_TIMEOUT_S)
        self.typed = fold_width(request.q).strip(SEPARATORS)
        whole = _CASE_NUMBER.fullmatch("".join(_WORD.findall(self.typed)))
        self.case_number = "-".join(whole.groups()) if whole else None
        self.text = self.case_number or self.typed
        self.may_be_phone = self.case_number is None and _PHONE.fullmatch(self.typed) is not None
        self.missing: set[str] = set()

    def ask[T](self, query: Query[T]) -> T | None:
        """Return the answer to a query, or note that its service is missing."""
        try:
            return self._rpc.query(query, context=self._context, timeout_s=_TIMEOUT_S)
        except ServiceUnavailable, NoAnswer:
            self.missing.add(query.service)
            return None

    @cached_property
    def callers(self) -> tuple[UUID, ...]:
        """The residents and noted callers who have the typed phone number."""
        return (self.ask(ListCallers(phone=self.typed)) or ()) if self.may_be_phone else ()

    def find_in_register(self) -> dict[str, Any]:
        """Find residents with their matters, and homes."""
        request = self.request
        query = SearchRegister(
            q=self.typed,
            community=request.community,
            limit=request.limit,
            with_residents=request.group is not SearchGroup.HOMES,
        )
        found = self.ask(query)
        if found is None:
            return {"is_personal": True}
        residents = self._prefer_open_matters(query, found)
        history = self._read_history(
            HistoryResident(person_id=each.person_id, household=each.household) for each in residents
        )
        return {
            "residents": residents,
            "matters": (*history.open, *history.items[: max(0, request.limit - len(history.open))]),
            "homes": found.homes,
            "more": found.more,
            "is_personal": found.is_personal,
        }

    def _prefer_open_matters(
        self, query: SearchRegister, found: RegisterMatches
    ) -> tuple[FoundResident, ...]:
        """Return the residents to show. Of too many namesakes, those with an open matter come first."""
        history = self._read_history(HistoryResident(person_id=each) for each in found.namesakes)
        waiting = {each.person_id for each in history.open} | {each.submitter_id for each in history.open}
        if waiting.isdisjoint(found.namesakes):
            return found.residents
        likeliest = sorted(found.namesakes, key=lambda each: each not in waiting)
        return (self.ask(replace(query, person_ids=tuple(likeliest))) or found).residents

    def _read_history(self, residents: Iterable[HistoryResident]) -> HistoryPart:
        community = self.principal.scope.get("community")
        persons = tuple(residents)
        if not persons or community is None or not self.principal.has(Role.CLERK):
            return HistoryPart()
        subject = HistorySubject(community=community, residents=persons)
        query = ListCaseHistory(subject=subject, range=HistoryRange(limit=self.request.limit))
        return self.ask(query) or HistoryPart()

    def find_cases(self) -> dict[str, Any]:
        """Find cases by number or words; for a clerk, also by their caller's phone."""
        if self.principal.has(Role.CLERK) and self.callers:
            found = self.ask(FindCalls(q=self.text, callers=self.callers, without_private=True))
        else:
            found = self.ask(ListCases(q=self.text, limit=self.request.limit + 1, without_private=True))
        return {"cases": found.items} if found else {}

    def find_calls(self) -> dict[str, Any]:
        """Find the hotline's cases, or else the progress of another case with the typed number."""
        tickets = self.ask(FindTickets(tickets=(self.typed,))) if _TICKET.fullmatch(self.typed) else None
        text = tickets.items[0].number if tickets and tickets.items else self.text
        found = self.ask(FindCalls(q=text, callers=self.callers, related=True, without_private=True))
        if found and not found.items and self.case_number:
            progress = self.ask(FindProgress(number=self.case_number))
            return {"progress": progress.case} if progress else {}
        return {"cases": found.items} if found else {}

    def find_orders(self) -> dict[str, Any]:
        """Find a department's orders. One that it has returned is found by its number only."""
        handled = self.ask(FindHandledCases(q=self.text, without_private=True))
        case_ids = handled.case_ids if handled else ()
        number = _PART_OF_NUMBER.fullmatch(self.text)
        if not case_ids and not number:
            return {}
        found = self.ask(
            ListOrders(
                case_ids=case_ids, or_number=number[1] if number else None, limit=self.request.limit + 1
            )
        )
        return {"orders": found.items} if found else {}

    def find_questions(self) -> dict[str, Any]:
        """Find the questions that the caller's desk has answered."""
        found = self.ask(FindQuestions(q=self.text, callers=self.callers, without_private=True))
        return {"questions": found.items} if found else {}

    def find_historical(self) -> dict[str, Any]:
        """Find the cases of a previous system."""
        found = self.ask(FindHistory(q=self.typed, without_private=True))
        return {"historical": found.items} if found else {}

    def find_notices(self) -> dict[str, Any]:
        """Find announcements among the latest hundred, by their text and their places."""
        found = self.ask(ListAnnouncements())
        words = _WORD.findall(fold_text(self.typed))
        texts = (
            (each, fold_text(" ".join((each.text, *(place.zh for place in each.places)))))
            for each in (found.items if found else ())
        )
        return {"notices": tuple(each for each, text in texts if all(word in text for word in words))}

    def find_decisions(self) -> dict[str, Any]:
        """Find topics, votes, hearings and small matters."""
        found = self.ask(SearchDecisions(q=self.typed, limit=self.request.limit + 1))
        return {"decisions": found.items} if found else {}


class _Part(NamedTuple):
    """A search, and the groups that it fills."""

    find: Callable[[], dict[str, Any]]
    groups: tuple[SearchGroup, ...]


@routes.view(
    "POST",
    "/search",
    only(*_STAFF),
    public_api=True,
    body=body_of(SearchRequest),
    answer=SearchResults,
    keyed=False,
    example={"q": "路灯"},
)
def search(body: dict[str, Any]) -> Response:
    """搜索: find what you may read by a name, a phone, an address, a case's number or words.

    Residents and homes are searched within one community, or a grid worker's grids. Dispatchers and
    inspectors find homes, but no residents. Each resident who is returned is logged, once a day. A department
    finds its orders, a street office also the cases of its area, and the hotline its calls, also by a city
    ticket's number. Confidential reports, complaints, petitions and disputes are found by their number only,
    since their text may contain the name that was typed.
    """
    current = _Search(SearchRequest(**body))
    wanted = current.request.group
    parts = [each for each in _list_parts(current) if wanted is None or wanted in each.groups]
    found: dict[str, Any] = {}
    for groups in app_services().thread_pool.map(lambda part: part.find(), parts):
        found |= groups
    results = _cut_groups(SearchResults(**found), current.request.limit)
    is_personal = results.is_personal or current.may_be_phone or may_contain_name(current.typed)
    return answer(_enrich(replace(results, missing=tuple(sorted(current.missing)), is_personal=is_personal)))


def _list_parts(current: _Search) -> Iterator[_Part]:
    """Yield the searches that the caller's roles allow and that can match the shape of the text."""
    has = current.principal.has
    words = _WORD.findall(current.text)
    may_search_register = has(*_LOCAL) or (has(*_OVERSEERS) and current.request.community is not None)
    if may_search_register and words and current.case_number is None:
        yield _Part(current.find_in_register, (SearchGroup.RESIDENTS, SearchGroup.HOMES))
    if _SEARCHABLE.search(current.text) and len(" ".join(words)) <= _MAX_LENGTH:
        yield from _list_text_parts(current)


def _list_text_parts(current: _Search) -> Iterator[_Part]:
    has = current.principal.has
    words = _WORD.findall(current.text)
    if has(Role.HOTLINE):
        yield _Part(current.find_calls, (SearchGroup.CASES,))
        yield _Part(current.find_historical, (SearchGroup.HISTORICAL,))
    elif has(*_READ_CASES) or current.principal.area:
        yield _Part(current.find_cases, (SearchGroup.CASES,))
    if has(Role.DEPARTMENT):
        yield _Part(current.find_orders, (SearchGroup.ORDERS,))
    if current.case_number is not None:
        return
    if has(Role.HOTLINE, Role.CLERK):
        yield _Part(current.find_questions, (SearchGroup.QUESTIONS,))
    if all(word.isdecimal() for word in words):
        return
    if has(*_READ_CASES, Role.HOTLINE):
        yield _Part(current.find_notices, (SearchGroup.NOTICES,))
    if has(Role.CLERK, Role.COMMITTEE, *_OVERSEERS):
        yield _Part(current.find_decisions, (SearchGroup.DECISIONS,))


def _cut_groups(results: SearchResults, limit: int) -> SearchResults:
    """Cut each group to `limit`, and remove from the cases those already listed as matters or orders."""
    listed = {each.case_id for each in results.matters} | {each.case_id for each in results.orders}
    longer = [group for group in SearchGroup if len(getattr(results, group)) > limit]
    results = replace(results, **{str(group): getattr(results, group)[:limit] for group in longer})
    cases = tuple(each for each in results.cases if each.case_id not in listed)
    return replace(results, cases=cases, more=(*results.more, *longer))


def _enrich(results: SearchResults) -> SearchResults:
    """Add the excerpts of orders and of decided work, and the names of all codes."""
    orders = (
        lists.enrich_orders(OrderPage(items=results.orders, next_cursor=None)) if results.orders else None
    )
    codes = (
        *(code for each in results.cases for code in (each.grid, each.category, each.lead)),
        *(each.department for each in results.matters),
        *(each.community for each in results.decisions),
        results.progress and results.progress.lead,
    )
    known = app_services().names.get() or {}
    return replace(
        results,
        cases=decided.add_decisions_to_excerpts(results.cases),
        orders=orders.items if orders else (),
        names={code: known[code] for code in codes if code and code in known}
        | (orders.names if orders else {}),
    )
