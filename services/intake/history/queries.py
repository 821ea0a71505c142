"""The query handler for the reports and applications in a history."""

from collections.abc import Mapping
from datetime import datetime
from uuid import UUID

import sqlalchemy as sa
from msgspec.structs import replace

from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.data.sql import Condition, Query
from chassis.principal import Principal
from chassis.processing.queries import answer
from contracts.history import MAX_OPEN_ENTRIES, HistoryEntry, HistoryKind, HistoryPart, HistorySubject
from contracts.intake.history_queries import ListCaseHistory
from contracts.intake.titles import build_headline
from contracts.procedures import Procedure
from contracts.vocabulary import Role
from services.intake.case.lifecycle.time_limits import Wait
from services.intake.case.model.case import Case
from services.intake.case.model.expressions import IS_OPEN
from services.intake.case.model.proceeding import get_application, get_decision
from services.intake.case.model.states import UNRESOLVED
from services.intake.case.model.tables import cases
from services.intake.case.steps.urging import get_deadline, is_overdue
from services.intake.case.store.repository import CaseStore, WaitStore
from services.intake.history.conditions import is_listed_application, is_listed_report
from services.intake.reference.public_categories import load_public_params
from services.visibility import Visibility, get_visibility

c = cases.c


def list_case_history(database: Database, principal: Principal, query: ListCaseHistory) -> HistoryPart:
    """Return the subject's cases to its service centre, and none to anybody else.

    The gateway has learnt from registry that the residents belong to the subject's community.
    """
    if not principal.has(Role.CLERK) or query.subject.community != principal.scope.get("community"):
        return HistoryPart()
    # Other roles of the same account list nothing more.
    visibility = get_visibility(replace(principal, roles=frozenset({Role.CLERK})))
    with database.reading() as connection:
        params = load_public_params(connection)
        # A case may be closed between two statements.
        found = {
            case.case_id: case
            for each in _select_cases(query, visibility)
            for case in CaseStore.fetch(connection, each, params)
        }
        waits = WaitStore.find(connection, list(found))
        now = cell_now(connection)
    homes = {each.person_id: each.household for each in query.subject.residents}
    entries = [
        _build_entry(case, waits.get(case.case_id), homes, now)
        if case.place.community in principal.communities
        else _limit_to_progress(_build_entry(case, None, homes, now), case)
        for case in found.values()
    ]
    return HistoryPart.of(entries, query.range)


def _select_cases(query: ListCaseHistory, visibility: Visibility) -> list[Query]:
    """Select the page of the timeline and, for the first page, the open cases."""

    def list_conditions(subject: HistorySubject) -> dict[HistoryKind, Condition]:
        return {
            HistoryKind.APPLICATION: is_listed_application(subject),
            HistoryKind.REPORT: is_listed_report(subject, visibility),
        }

    living = tuple(each for each in query.subject.residents if not each.open_only)
    listed = list_conditions(replace(query.subject, residents=living))
    newest = CaseStore.select().order_by(c.reported_at.desc(), c.case_id.desc())
    wanted = query.range
    past = newest.where(~IS_OPEN).limit(wanted.limit)
    if wanted.before is not None:
        past = past.where(sa.tuple_(c.reported_at, c.case_id) < (wanted.before.at, wanted.before.id))
    queries = [past.where(condition) for kind, condition in listed.items() if wanted.includes(kind)]
    if wanted.before is None:
        running = newest.where(IS_OPEN).limit(MAX_OPEN_ENTRIES)
        queries += [running.where(condition) for condition in list_conditions(query.subject).values()]
    return queries


def _build_entry(
    case: Case, wait: Wait | None, homes: Mapping[UUID, str | None], now: datetime
) -> HistoryEntry:
    application = get_application(case)
    decision = get_decision(case)
    is_open = case.ending.closed_at is None and case.ending.aside_at is None
    is_application = case.procedure is Procedure.APPLICATION
    return HistoryEntry(
        kind=HistoryKind.APPLICATION if is_application else HistoryKind.REPORT,
        id=case.case_id,
        case_id=case.case_id,
        number=case.number,
        title=application.item.name if application else build_headline(case.report.text),
        state=case.state,
        is_open=is_open,
        at=case.report.reported_at,
        due_at=get_deadline(case, wait).due_at if is_open else None,
        is_late=is_open and is_overdue(case, wait, now),
        person_id=case.report.reporter_id if is_application or case.report.reporter_id in homes else None,
        submitter_id=case.report.submitter_id
        if case.report.submitter_id != case.report.reporter_id
        else None,
        household=homes.get(case.report.reporter_id) if case.report.reporter_id else None,
        department=case.work.lead,
        missing_papers=application.missing if application and case.state in UNRESOLVED else (),
        finding=decision.finding if decision else None,
    )


def _limit_to_progress(entry: HistoryEntry, case: Case) -> HistoryEntry:
    """Reduce the entry of another community's application, which the clerk cannot open, to its progress."""
    return replace(
        entry,
        case_id=None,
        title=entry.title if get_application(case) else "",
        due_at=None,
        is_late=False,
        submitter_id=None,
        missing_papers=(),
    )


QUERIES = (answer(ListCaseHistory, list_case_history),)
