"""Queries for the result that the reporter of a merged case sees, and for the callers to ring."""

from collections.abc import Iterator, Mapping
from contextlib import suppress
from datetime import datetime
from uuid import UUID

import sqlalchemy as sa
from msgspec import UNSET
from msgspec.structs import replace
from sqlalchemy import Connection

from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.data.sql import bigint, json_at, text_at
from chassis.principal import Principal
from chassis.refusal import Forbidden, Refusal
from contracts.intake.outcome_queries import GetOutcome, GetOutcomeCaller, ListCallBacks
from contracts.intake.views.cases import CaseSummary, ReporterToCall
from contracts.intake.views.outcomes import CallersToAsk, CallerToAsk, MergedOutcome
from contracts.vocabulary import Role
from services.intake.case.access.conditions import may_read_original
from services.intake.case.access.disclosure import Access, find_disclosure
from services.intake.case.lifecycle.guards import REOPENING_PERIOD
from services.intake.case.model import tables
from services.intake.case.model.case import Case
from services.intake.case.model.errors import ReporterUnknown
from services.intake.case.model.expressions import IS_RELAYED
from services.intake.case.model.tables import merged_answer
from services.intake.case.queries.cases import load_visible
from services.intake.case.queries.views import build_excerpt
from services.intake.case.store import reads
from services.intake.incident.answers import steps
from services.intake.incident.answers.repository import (
    OPEN_QUESTIONS,
    Answers,
    find_awaiting_answer,
    find_confirmed,
    find_finish,
    load_shared_result,
)
from services.visibility import get_visibility

_PAGE = 20
_ANSWERS = {"fixed": True, "not_fixed": False, "call": None}
c = tables.cases.c
HAS_CALLER = sa.and_(IS_RELAYED, json_at(c.absent, 0).is_(None))
_TO_ASK = (
    OPEN_QUESTIONS.add_columns(merged_answer.c.attempts, sa.func.count().over())
    .where(HAS_CALLER)
    .order_by(sa.func.jsonb_array_length(merged_answer.c.attempts), c.reporter_id.is_(None))
    .order_by(c.grid, text_at(c.building, "code"), c.address, c.reported_at, merged_answer.c.case_id)
    .limit(_PAGE)
)


def get_outcome(database: Database, principal: Principal, query: GetOutcome) -> MergedOutcome:
    """Return the result for a merged case's reporter, and the caller's actions. Raises: NotFound."""
    with database.reading() as connection:
        case, disclosure = load_visible(connection, principal, query.case_id, to_departments=True)
        if steps.may_share(case, principal):
            return MergedOutcome(result=load_shared_result(connection, case), actions=("share_result",))
        if disclosure.access is not Access.ORIGINAL or (finish := find_finish(connection, case)) is None:
            return MergedOutcome()
        main = finish.main
        key = (case.case_id, main.case_id, finish.cycle)
        said = Answers.find(connection, [key]).get(key)
        now = cell_now(connection)
    said = said if said and said.is_about(finish) else None
    outcome = MergedOutcome(
        finished_at=finish.at,
        until=finish.until,
        fixed=said.fixed if said else None,
        score=said.score if said else None,
        actions=tuple(_list_actions(case, main, principal)) if now <= finish.until else (),
    )
    if main.is_private_matter:
        return outcome
    return replace(
        outcome,
        result=finish.result,
        category=main.classification.category,
        meaning=main.meaning,
        department=main.work.lead,
    )


def _list_actions(case: Case, main: Case, principal: Principal) -> Iterator[str]:
    """Yield the answers that the caller may record for a merged case."""
    for action, fixed in _ANSWERS.items() if principal.may_alter(case.case_id) else ():
        with suppress(Refusal):
            steps.authorize_answer(case, main, principal, fixed=fixed)
            yield action


def get_outcome_caller(database: Database, principal: Principal, query: GetOutcomeCaller) -> ReporterToCall:
    """Return the account of a case's reporter, to staff who may ring them about the result.

    Raises: NotFound, Forbidden, ReporterUnknown.
    """
    if "call" not in get_outcome(database, principal, GetOutcome(case_id=query.case_id)).actions:
        raise Forbidden
    with database.reading() as connection:
        case = load_visible(connection, principal, query.case_id).case
    if case.report.reporter_id is None or not steps.has_caller(case):
        raise ReporterUnknown
    return ReporterToCall(
        account_id=case.report.reporter_id, number=case.number, confidential=case.confidential
    )


def list_call_backs(database: Database, principal: Principal, query: ListCallBacks) -> CallersToAsk:
    """Return the callers who have not said whether their matter is fixed. Raises: Forbidden."""
    if not principal.has(Role.DISPATCHER, Role.HOTLINE, Role.CLERK):
        raise Forbidden
    to_ask = _TO_ASK.where(may_read_original(get_visibility(principal))).offset(bigint(query.offset))
    if query.main is not None:
        to_ask = to_ask.where(merged_answer.c.main_id == query.main)
    with database.reading() as connection:
        rows = connection.execute(to_ask, {"since": cell_now(connection) - REOPENING_PERIOD}).all()
        cases = reads.find_cases(connection, (case_id for case_id, _, _ in rows))
    found = (_build_caller_view(cases[case_id], attempts, principal) for case_id, attempts, _ in rows)
    items = tuple(filter(None, found))
    return CallersToAsk(items=items, total=rows[0][-1] - len(rows) + len(items) if rows else 0)


def _build_caller_view(
    case: Case, attempts: list[dict[str, str]], principal: Principal
) -> CallerToAsk | None:
    """Return an entry of the call-back list, or None if the caller may not read the original report."""
    disclosure = find_disclosure(principal, case)
    if disclosure is None or disclosure.access is not Access.ORIGINAL:
        return None
    shown = build_excerpt(case, disclosure)
    return CallerToAsk(
        case_id=case.case_id,
        number=case.number,
        grid=case.place.grid,
        address=shown.address or "",
        excerpt=shown.excerpt or "",
        has_caller=steps.has_caller(case),
        attempts=tuple(datetime.fromisoformat(each["at"]) for each in attempts),
    )


def add_answers(
    connection: Connection, page: list[CaseSummary], cases: Mapping[UUID, Case], principal: Principal
) -> list[CaseSummary]:
    """Add to each of the caller's merged reports its incident, and whether to ask if it is fixed."""
    asked = find_awaiting_answer(connection, cases.values(), principal.account)
    confirmed = find_confirmed(connection, cases.values(), principal.account)
    return [
        replace(
            each,
            asks_if_fixed=each.case_id in asked or UNSET,
            confirmed_fixed=each.case_id in confirmed or UNSET,
            joined_incident=(each.mine and cases[each.case_id].current_incident) or UNSET,
        )
        for each in page
    ]
