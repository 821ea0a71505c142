"""Collects one person's data from every service, by the queries that the person's own pages send."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import partial
from typing import Any
from uuid import UUID

from flask import g
from msgspec.structs import asdict, fields, replace

from chassis.principal import Principal
from chassis.refusal import NotFound
from chassis.rpc_client import RemoteRefusal
from chassis.secrecy import asks_for_secrecy
from contracts.dispatch.queries import ListOrdersOfCase
from contracts.governance.queries import ListOwnStatements, ListOwnVotes
from contracts.governance.views.privacy import OwnHome
from contracts.intake.hotline_queries import ListOwnQuestions
from contracts.intake.outcome_queries import GetOutcome
from contracts.intake.proceeding_queries import GetProceeding
from contracts.intake.queries import GetCase, GetTimeline, ListOwnReports, ListWithheldCases
from contracts.intake.views.cases import CasePart, CaseView, JoinedReport, ListedReport, OwnReports
from contracts.notify.queries import ListMessages
from contracts.registry.queries.privacy import GetOwnRecord, HandOutRecord
from contracts.registry.views.privacy import PersonRecord
from contracts.rpc import Query
from contracts.states import SETTLED_CASE_STATES
from contracts.vocabulary import Role
from gateway.app_services import caller, principal, send_query, system_time
from gateway.own_data.views import CaseRecord, JoinedCase, OwnData, OwnReport
from gateway.routes import evidence
from gateway.routes.intake.timeline import add_resolutions
from gateway.routes.message_titles import add_titles

_MAX_PAGE_SIZE = 100


def collect_own_data(*, with_cases: bool = True) -> OwnData:
    """Collect the caller's personal data. Raises: RemoteRefusal."""
    data = _collect(send_query(GetOwnRecord()), with_cases=with_cases)
    return replace(data, partial=principal().shares_number or not principal().is_in_person)


def collect_data_for_handout(person_id: UUID, reason: str) -> OwnData:
    """Collect a person's data for a clerk to hand out, after registry has logged the access.

    The result has no trace of a case that is confidential or that the clerk may not read. Raises:
    RemoteRefusal.
    """
    record = send_query(HandOutRecord(person_id=person_id, reason=reason))
    with _on_behalf_of(person_id):
        data = _collect(record, with_cases=True)
    cases: list[OwnReport | JoinedCase] = [*data.reports, *data.joined]
    views = {each.case_id: _find_readable(each.case_id) for each in cases}
    hidden = {each.case_id for each in cases if each.confidential or views[each.case_id] is None}
    return replace(
        data,
        reports=tuple(
            _limit_to_view(each, view)
            for each in data.reports
            if each.case_id not in hidden and (view := views[each.case_id])
        ),
        joined=tuple(each for each in data.joined if each.case_id not in hidden),
        messages=tuple(each for each in data.messages if each.case_id not in hidden),
        questions=tuple(each for each in data.questions if not asks_for_secrecy(each.text)),
        partial=True,
    )


def count_open_cases(person_id: UUID, *, confidential: bool = False) -> int:
    """Return the number of a person's reports that are still open.

    Pass `confidential` only if the answer goes to that same person. Otherwise the number would reveal to
    staff that confidential reports exist.

    Raises: RemoteRefusal.
    """
    counted = (each for each in fetch_reports(person_id) if confidential or not each.confidential)
    return sum(each.state not in SETTLED_CASE_STATES for each in counted)


def fetch_reports(person_id: UUID) -> list[ListedReport]:
    """Return all reports of a person, newest first. Raises: RemoteRefusal."""
    with _on_behalf_of(person_id):
        return [each for page in _list_own_reports() for each in page.items]


def fetch_withheld_cases() -> tuple[UUID, ...]:
    """Return the ids of the caller's cases that this session may not open, because the phone is shared."""
    return send_query(ListWithheldCases()) if principal().shares_number else ()


@contextmanager
def _on_behalf_of(person_id: UUID) -> Iterator[None]:
    """Send the queries of a block as a person, instead of as the caller."""
    own = caller()
    g.caller = replace(
        own, principal=Principal(subject=str(person_id), roles=frozenset({str(Role.RESIDENT)}))
    )
    try:
        yield
    finally:
        g.caller = own


def _find_readable(case_id: UUID) -> CaseView | None:
    """Return the caller's view of a case, or None if the case or a part of it is withheld from the caller.

    A withheld address does not count, since it is usually the home of the person whose data is handed out.
    """
    view = _find(GetCase(case_id=case_id))
    return view if view and set(view.withheld_parts or ()) <= {CasePart.PLACE} else None


def _limit_to_view(report: OwnReport, seen: CaseView) -> OwnReport:
    """Remove from a person's report what the clerk who hands it out may not see.

    `report` was read as the person, and `seen` is the same case read as the clerk. Each optional field in
    which they differ is reset to its default, such as one that lists merged confidential reports.
    """
    optional = (each for each in fields(CaseView) if not each.required)
    differing = (each for each in optional if getattr(report, each.name) != getattr(seen, each.name))
    return replace(report, **{each.name: each.default for each in differing})


def _collect(record: PersonRecord, *, with_cases: bool) -> OwnData:
    pages = _list_own_reports() if with_cases else []
    views = (_find(GetCase(case_id=each.case_id)) for page in pages for each in page.items)
    inbox = partial(ListMessages, limit=_MAX_PAGE_SIZE, everything=True, withheld=fetch_withheld_cases())
    messages = _fetch_all_pages(lambda cursor: add_titles(send_query(inbox(cursor=cursor))))
    homes = tuple(
        OwnHome(household=each.household, since=each.since, until=each.until) for each in record.homes
    )
    return OwnData(
        at=system_time(),
        record=record,
        reports=tuple(_read_report(each) for each in views if each is not None),
        joined=tuple(_read_joined(each) for page in pages for each in page.joined),
        questions=send_query(ListOwnQuestions()).items,
        votes=send_query(ListOwnVotes()).items,
        statements=send_query(ListOwnStatements(homes=homes)).items,
        messages=tuple(each for page in messages for each in page.items),
    )


def _read_report(view: CaseView) -> OwnReport:
    """Return a case as it goes into a person's data: its view, its record and the report's files."""
    record = _read_record(view)
    shown = asdict(view)
    shown |= {"address": view.address or "", "meaning": view.traits and view.traits.meaning}
    # A merged report takes its rating from the outcome that its reporter sees.
    if record.outcome is not None and record.outcome.fixed is not None:
        shown |= {"resolved": record.outcome.fixed, "score": record.outcome.score}
    files = tuple(each.media_id for each in record.evidence if each.stage == "report")
    return OwnReport(**shown, files=files, procedure=view.restriction.procedure, record=record)


def _read_joined(joined: JoinedReport) -> JoinedCase:
    """Return a case that the person has joined, with its record.

    If they may not see the case itself, the record has only its proceeding, if they may see that.
    """
    view = _find(GetCase(case_id=joined.case_id))
    record = (
        _read_record(view) if view else CaseRecord(proceeding=_find(GetProceeding(case_id=joined.case_id)))
    )
    return JoinedCase(**asdict(joined), record=record)


def _read_record(view: CaseView) -> CaseRecord:
    """Fetch what has happened in a case.

    Only a procedure with findings has a proceeding, and only a merged report has a separate outcome.
    """
    case_id = view.case_id
    return CaseRecord(
        timeline=add_resolutions(send_query(GetTimeline(case_id=case_id))),
        orders=send_query(ListOrdersOfCase(case_id=case_id)).items,
        proceeding=send_query(GetProceeding(case_id=case_id)) if view.restriction.rules.findings else None,
        outcome=send_query(GetOutcome(case_id=case_id)) if view.master_id else None,
        evidence=evidence.list_for_case(case_id).items,
    )


def _find[T](query: Query[T]) -> T | None:
    """Return the answer to a query about a case, or None if the caller may not see the case."""
    try:
        return send_query(query)
    except RemoteRefusal as refusal:
        if refusal.code != NotFound.code:
            raise
        return None


def _list_own_reports() -> list[OwnReports]:
    return list(_fetch_all_pages(lambda cursor: send_query(ListOwnReports(cursor=cursor))))


def _fetch_all_pages(fetch_page: Callable[[str | None], Any]) -> Iterator[Any]:
    cursor = None
    while True:
        page = fetch_page(cursor)
        yield page
        if (cursor := page.next_cursor) is None:
            return
