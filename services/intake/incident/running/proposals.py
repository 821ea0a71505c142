"""Notices bursts of similar reports, and proposes each as an incident."""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from datetime import datetime, timedelta

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.context import Context
from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.data.sql import equals_any, fetch_values, inline, is_one_of, text_at
from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from chassis.principal import SYSTEM, Principal
from chassis.refusal import Forbidden
from contracts.categories import Flag
from contracts.envelope import uuid7
from contracts.intake.incident_events import IncidentNews
from contracts.intake.incident_queries import ListIncidentProposals
from contracts.intake.views.incidents import (
    IncidentLogKind,
    IncidentProposal,
    IncidentProposals,
    IncidentState,
    ProposedReport,
)
from contracts.vocabulary import Role
from services.intake.case.joining.members import HOUSEHOLD
from services.intake.case.lists.expressions import IS_OPEN, MEANING, has_flag
from services.intake.case.models import cases
from services.intake.case.states import UNRESOLVED, By
from services.intake.incident.incident import Incident
from services.intake.incident.repository import list_current_incidents, save_with_log_entry
from services.intake.incident.running import steps
from services.intake.incident.running.area import load_area
from services.intake.incident.running.notifications import notify_staff
from services.intake.reference.repository import find_category
from services.intake.suggestion.suggesting import Suggester, get_suggester, load_categories_in_force

_WINDOW, _LAPSES_AFTER = timedelta(hours=2), timedelta(days=1)
# A burst needs `_BURST` households in one community. It extends to each community with `_SPREAD` of them.
_BURST, _SPREAD = 5, 2
# A suggestion below this share is a guess.
_LIKELY = 0.2
c = cases.c
# What a grid worker notes on one round counts once.
_SOURCE = sa.case(
    (sa.and_(c.reported_by == inline(By.GRID_WORKER), c.household.is_(None)), c.grid), else_=HOUSEHOLD
)
_RECENT = (
    sa.select(c.case_id, c.community, c.grid, c.signed, c.category, c.reported_at, _SOURCE.label("source"))
    .add_columns(text_at(c.building, "code").label("building"), sa.func.left(c.text, 200).label("excerpt"))
    .add_columns(MEANING.label("meaning"))
    .where(sa.or_(c.category.is_(None), has_flag(Flag.OUTAGE)))
    .where(IS_OPEN, c.reported_at >= sa.bindparam("since"), equals_any(c.state, UNRESOLVED))
    .where(c.incident_id.is_(None), ~c.danger, c.confidential_by.is_(None), c.accusation.is_(None))
    .where(~is_one_of(c.reported_by, (By.SYSTEM, By.GOVERNANCE)))
    .order_by(c.reported_at.desc())
    .limit(inline(500))
)
_SETTLED = sa.text("""
SELECT category, max(ended_at) FROM incident WHERE state = 'dismissed' AND ended_at >= :since GROUP BY 1
""")


class _Report(ProposedReport, frozen=True, kw_only=True):
    category: str | None
    meaning: int | None
    reported_at: datetime
    source: str


def propose_all(database: Database) -> None:
    """Propose each new burst once, and dismiss the proposals that are a day old or were dealt with."""
    with database.reading() as connection:
        now, current = cell_now(connection), list_current_incidents(connection)
        bursts = _find_bursts(connection, get_suggester(database), current, now=now)
    proposed = _index_proposals(current)
    lapsed = {
        each.incident_id
        for code, each in proposed.items()
        if code not in bursts or now - each.starts_at > _LAPSES_AFTER
    }
    new = bursts.keys() - proposed.keys()
    if not (new or lapsed):
        return
    with database.writing(Context.for_system()) as uow:
        locked = uow.store(steps.CurrentIncidents).all()
        if locked != current:
            return  # The next run judges what has changed meanwhile.
        for each in locked:
            if each.incident_id in lapsed:
                steps.dismiss(each, uow, role=SYSTEM)
        for code in sorted(new):
            _propose(code, bursts[code], uow)


def list_proposals(
    database: Database, principal: Principal, _query: ListIncidentProposals
) -> IncidentProposals:
    """Return the proposals with their reports as of now. Raises: Forbidden."""
    if not principal.has(Role.DISPATCHER):
        raise Forbidden
    with database.reading() as connection:
        current = list_current_incidents(connection)
        if not (proposed := _index_proposals(current)):
            return IncidentProposals(items=())
        now = cell_now(connection)
        bursts = _find_bursts(connection, get_suggester(database), current, now=now)
    running = {
        each.category: each.to_public_view(now) for each in current if each.state is IncidentState.OPEN
    }
    items = (
        IncidentProposal(
            incident_id=each.incident_id,
            category=code,
            lead=each.lead,
            starts_at=each.starts_at,
            reports=msgspec.convert(msgspec.to_builtins(bursts[code]), tuple[ProposedReport, ...]),
            similar=running.get(code),
        )
        for code, each in proposed.items()
        if code in bursts
    )
    return IncidentProposals(items=tuple(sorted(items, key=lambda each: -len(each.reports))))


def find_first_report_time(incident: Incident, uow: UnitOfWork) -> datetime:
    """Return the time of the first report of an incident's category in its area in the last two hours.

    If there is no such report, return the current time.
    """
    found = _load_recent_reports(uow.connection, uow.now - _WINDOW)
    return min(
        (each.reported_at for each in found if _is_part_of(incident, each, each.category, each.meaning)),
        default=uow.now,
    )


def _index_proposals(current: Iterable[Incident]) -> dict[str, Incident]:
    return {each.category: each for each in current if each.state is IncidentState.PROPOSED}


def _load_recent_reports(connection: Connection, since: datetime) -> list[_Report]:
    return fetch_values(connection, _Report, _RECENT, {"since": since})[::-1]


def _is_part_of(incident: Incident, report: _Report, category: str | None, meaning: int | None) -> bool:
    return incident.is_about(category, meaning) and incident.covers_place(
        report.community, report.grid, report.building
    )


def _find_bursts(
    connection: Connection, suggester: Suggester, current: Sequence[Incident], *, now: datetime
) -> dict[str, list[_Report]]:
    """Return the reports of each burst by category, the earliest first.

    After a proposal was dismissed, only newer reports count.
    """
    recently = now - _WINDOW
    since = {code: each.starts_at for code, each in _index_proposals(current).items()}
    reports = _load_recent_reports(connection, min([recently, *since.values()]))
    if len(reports) < _BURST:
        return {}
    since = {row[0]: row[1] for row in connection.execute(_SETTLED, {"since": recently})} | since
    suggester.refresh(connection, to_local_day(now))
    eligible = {
        code: each.traits.meaning
        for code, each in load_categories_in_force(connection, to_local_day(now)).items()
        if each.may_be_incident
    }
    running = [each for each in current if each.state is IncidentState.OPEN]
    alike = defaultdict(list)
    for report in reports:
        code = report.category or _guess_category(report.excerpt, suggester)
        meaning = report.meaning if report.category else suggester.get_meaning(code)
        is_new = (code, meaning) in eligible.items() and report.reported_at >= since.get(code, recently)
        if is_new and not any(_is_part_of(each, report, code, meaning) for each in running):
            alike[code].append(report)
    return {code: burst for code, found in alike.items() if (burst := _select_burst(found))}


def _guess_category(text: str, suggester: Suggester) -> str:
    return next((each.category for each in suggester.suggest_categories(text) if each.share >= _LIKELY), "")


def _select_burst(reports: Sequence[_Report]) -> list[_Report]:
    """Return the reports that form a burst, or none if no community has enough reporting households."""
    sources = defaultdict(set)
    for each in reports:
        sources[each.community].add(each.source)
    if max(map(len, sources.values())) < _BURST:
        return []
    return [each for each in reports if len(sources[each.community]) >= _SPREAD]


def _propose(code: str, reports: Sequence[_Report], uow: UnitOfWork) -> None:
    """Save a proposed incident for a burst of reports, and notify staff."""
    if (category := find_category(uow, code)) is None:
        return
    proposal = Incident(
        incident_id=uuid7(),
        state=IncidentState.PROPOSED,
        title=category.name,
        category=code,
        meaning=category.traits.meaning,
        lead=category.department,
        starts_at=reports[0].reported_at,
        **load_area((each.grid for each in reports), uow)._asdict(),
    )
    notify_staff(
        save_with_log_entry(proposal, IncidentLogKind.PROPOSED, uow, role=SYSTEM), IncidentNews.PROPOSED, uow
    )
