"""Collects one person's data from every service."""

from collections.abc import Callable, Iterator
from datetime import datetime
from functools import partial
from typing import Any
from uuid import UUID

import msgspec

from chassis.principal import Principal
from chassis.secrecy import asks_for_secrecy
from contracts.governance.queries import ListOwnStatements, ListOwnVotes
from contracts.governance.views.privacy import OwnHome, OwnStatement, OwnVote
from contracts.intake.hotline_queries import ListOwnQuestions
from contracts.intake.queries import ListOwnReports, ListWithheldCases
from contracts.intake.views.cases import JoinedReport, OwnReport
from contracts.intake.views.hotline import AnsweredQuestion
from contracts.notify.queries import ListMessages
from contracts.notify.views import MessageView
from contracts.procedures import PROCEDURES
from contracts.registry.queries.privacy import GetOwnRecord, HandOutRecord
from contracts.registry.views.privacy import PersonRecord
from contracts.rpc import Query
from contracts.states import SETTLED_CASE_STATES
from contracts.vocabulary import Role
from gateway.app_services import TIMEOUT_S, app_services, context, principal, send_query, system_time

_MAX_PAGE_SIZE = 100
Ask = Callable[[Query[Any]], Any]


class OwnData(msgspec.Struct, frozen=True, kw_only=True):
    """All data that the services hold on a person at the time `at`.

    `joined` lists other people's reports that the person has joined. `statements` lists the person's comments
    on decisions, and `questions` what the hotline or a window has answered on the spot.
    """

    at: datetime
    record: PersonRecord
    reports: tuple[OwnReport, ...]
    joined: tuple[JoinedReport, ...]
    votes: tuple[OwnVote, ...]
    statements: tuple[OwnStatement, ...]
    messages: tuple[MessageView, ...]
    questions: tuple[AnsweredQuestion, ...] = ()


def collect_own_data() -> OwnData:
    """Collect the caller's personal data. Raises: RemoteRefusal."""
    return _collect_own_data(send_query(GetOwnRecord()), send_query)


def collect_data_for_handout(person_id: UUID, reason: str) -> OwnData:
    """Collect a person's data for a clerk, after registry has logged the access.

    The other services are queried on the person's behalf. Raises: RemoteRefusal.
    """
    record = send_query(HandOutRecord(person_id=person_id, reason=reason))
    return _omit_confidential(_collect_own_data(record, _query_on_behalf_of(person_id)))


def _omit_confidential(data: OwnData) -> OwnData:
    """Omit the reports that the person who prints the file may not read, and the messages about them."""
    hidden = {
        each.case_id
        for each in data.reports
        if each.confidential or each.kept_for or not principal().has(*PROCEDURES[each.procedure].reads)
    }
    hidden |= {each.case_id for each in data.joined if each.confidential}
    return msgspec.structs.replace(
        data,
        reports=tuple(each for each in data.reports if each.case_id not in hidden),
        joined=tuple(each for each in data.joined if each.case_id not in hidden),
        messages=tuple(each for each in data.messages if each.case_id not in hidden),
        questions=tuple(each for each in data.questions if not asks_for_secrecy(each.text)),
    )


def count_open_cases(person_id: UUID, *, confidential: bool = False) -> int:
    """Return the number of a person's reports that are still open.

    Pass `confidential` only if the answer goes to that same person. Otherwise the number would reveal to
    staff that confidential reports exist.

    Raises: RemoteRefusal.
    """
    counted = (each for each in fetch_reports(person_id) if confidential or not each.confidential)
    return sum(each.state not in SETTLED_CASE_STATES for each in counted)


def fetch_reports(person_id: UUID) -> list[OwnReport]:
    """Return all reports of a person, newest first. Raises: RemoteRefusal."""
    ask_for = _query_on_behalf_of(person_id)
    pages = _fetch_all_pages(lambda cursor: ask_for(ListOwnReports(cursor=cursor)))
    return [each for page in pages for each in page.items]


def fetch_withheld_cases() -> tuple[UUID, ...]:
    """Return the ids of the caller's cases that a shared phone keeps from this session."""
    return send_query(ListWithheldCases()) if principal().shares_number else ()


def _query_on_behalf_of[T](person_id: UUID) -> Ask:
    """Return a function that queries services on a person's behalf."""
    person = Principal(subject=str(person_id), roles=frozenset({str(Role.RESIDENT)}))

    def ask_for_them(query: Query[T]) -> T:
        theirs = msgspec.structs.replace(context(), principal=person)
        return app_services().rpc.query(query, context=theirs, timeout_s=TIMEOUT_S)

    return ask_for_them


def _collect_own_data(record: PersonRecord, run_query: Ask) -> OwnData:
    pages = list(_fetch_all_pages(lambda cursor: run_query(ListOwnReports(cursor=cursor))))
    inbox = partial(ListMessages, limit=_MAX_PAGE_SIZE, everything=True, withheld=fetch_withheld_cases())
    messages = _fetch_all_pages(lambda cursor: run_query(inbox(cursor=cursor)))
    homes = tuple(
        OwnHome(household=each.household, since=each.since, until=each.until) for each in record.homes
    )
    return OwnData(
        at=system_time(),
        record=record,
        reports=tuple(each for page in pages for each in page.items),
        joined=pages[0].joined,
        questions=run_query(ListOwnQuestions()).items,
        votes=run_query(ListOwnVotes()).items,
        statements=run_query(ListOwnStatements(homes=homes)).items,
        messages=tuple(each for page in messages for each in page.items),
    )


def _fetch_all_pages(fetch_page: Callable[[str | None], Any]) -> Iterator[Any]:
    cursor = None
    while True:
        page = fetch_page(cursor)
        yield page
        if (cursor := page.next_cursor) is None:
            return
