"""Notices bursts of similar reports, and proposes each as an incident."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime, timedelta
from typing import NamedTuple
from uuid import UUID

import msgspec
import sqlalchemy as sa
from msgspec.structs import replace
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
    PublicIncident,
    Supply,
)
from contracts.registry.events import Tier
from contracts.vocabulary import Role
from services.intake.case.model.expressions import IS_OPEN, MEANING, has_flag
from services.intake.case.model.states import UNRESOLVED, By
from services.intake.case.model.tables import cases
from services.intake.case.store.merged import HOUSEHOLD
from services.intake.incident.incident import Incident
from services.intake.incident.joining.subjects import Subject, find_subject
from services.intake.incident.joining.supplies import find_category_supply
from services.intake.incident.repository import list_current_incidents, save_with_log_entry
from services.intake.incident.running import steps
from services.intake.incident.running.area import load_area
from services.intake.incident.running.notifications import notify_staff
from services.intake.incident.running.overlaps import list_held
from services.intake.incident.targets import JoinTarget, list_open_incidents
from services.intake.reference.repository import places
from services.intake.reference.values import Category
from services.intake.suggestion.suggesting import (
    Suggester,
    get_suggester,
    load_categories_in_force,
    load_suggester,
)

_WINDOW, _LAPSES_AFTER = timedelta(hours=2), timedelta(days=1)
# A burst needs `_BURST` households in one community. It extends to each community with `_SPREAD` of them.
_BURST, _SPREAD = 5, 2
c = cases.c
# What a grid worker notes on one round counts once.
_SOURCE = sa.case(
    (sa.and_(c.reported_by == inline(By.GRID_WORKER), c.household.is_(None)), c.grid), else_=HOUSEHOLD
)
_RECENT = (
    sa.select(c.case_id, c.community, c.grid, c.signed, c.category, c.reported_at, _SOURCE.label("source"))
    .add_columns(text_at(c.building, "code").label("building"))
    .add_columns(sa.func.substr(c.text, c.typed_from + 1, 200).label("excerpt"))
    .add_columns(MEANING.label("meaning"))
    .where(sa.or_(c.category.is_(None), has_flag(Flag.OUTAGE)))
    .where(IS_OPEN, c.reported_at >= sa.bindparam("since"), equals_any(c.state, UNRESOLVED))
    .where(c.incident_id.is_(None), ~c.danger, c.confidential_by.is_(None), c.accusation.is_(None))
    .where(~is_one_of(c.reported_by, (By.SYSTEM, By.GOVERNANCE)))
    # An area is made of grids, so a report that is known only to its street, or not at all, proposes none.
    .where(c.community.in_(sa.select(places.c.parent).where(places.c.tier == inline(Tier.GRID))))
    .order_by(c.reported_at.desc())
    .limit(inline(500))
)
_SETTLED = sa.text("""
SELECT coalesce(nullif(supply, 'none'), category), max(ended_at) FROM incident
WHERE state = 'dismissed' AND ended_at >= :since GROUP BY 1
""")


class _Report(ProposedReport, frozen=True, kw_only=True):
    category: str | None
    meaning: int | None
    reported_at: datetime
    source: str


class _Burst(NamedTuple):
    """Many recent reports about one supply or category, and the category that their incident would get."""

    supply: Supply
    category: Category
    reports: list[_Report]


def propose_all(database: Database) -> None:
    """Propose each new burst once, and dismiss the proposals that are a day old or were dealt with."""
    with database.reading() as connection:
        now = cell_now(connection)
        current = list_current_incidents(connection)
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
            _propose(bursts[code], uow)


def list_proposals(
    database: Database, principal: Principal, _query: ListIncidentProposals
) -> IncidentProposals:
    """Return the proposals with their reports as of now. Raises: Forbidden."""
    if not principal.has(Role.DISPATCHER):
        raise Forbidden
    with database.reading() as connection:
        current = list_current_incidents(connection)
        if not current:
            return IncidentProposals(items=())
        now = cell_now(connection)
        proposed = _index_proposals(current)
        bursts = _find_bursts(connection, get_suggester(database), current, now=now) if proposed else {}
        held = tuple(list_held(connection, current, now))
    items = (
        IncidentProposal(
            incident_id=each.incident_id,
            category=each.category,
            supply=bursts[key].supply,
            lead=each.lead,
            starts_at=each.starts_at,
            reports=msgspec.convert(msgspec.to_builtins(bursts[key].reports), tuple[ProposedReport, ...]),
            similar=_find_similar(each, bursts[key].reports, current, now),
        )
        for key, each in proposed.items()
        if key in bursts
    )
    return IncidentProposals(items=tuple(sorted(items, key=lambda each: -len(each.reports))), held=held)


def list_proposed_cases(proposal: Incident, current: Sequence[Incident], uow: UnitOfWork) -> list[UUID]:
    """Return the ids of the reports that a proposal shows now."""
    suggester = load_suggester(uow.connection, to_local_day(uow.now))
    bursts = _find_bursts(uow.connection, suggester, current, now=uow.now)
    keys = _index_proposals([proposal]).keys() & bursts.keys()
    return [each.case_id for key in keys for each in bursts[key].reports]


def _find_similar(
    proposal: Incident, reports: Sequence[_Report], current: Iterable[Incident], now: datetime
) -> PublicIncident | None:
    """Return the open incident of a proposal's supply or category that is nearest to its reports."""
    alike = [each for each in current if each.state is IncidentState.OPEN and each.is_like(proposal)]

    def measure_nearness(incident: Incident) -> int:
        return sum(
            (each.grid in incident.grids) + (each.community in incident.communities) for each in reports
        )

    return max(alike, key=measure_nearness).to_public_view(now) if alike else None


def find_first_report_time(incident: Incident, uow: UnitOfWork) -> datetime:
    """Return the time of the first report about an incident in its area in the last two hours.

    If there is no such report, return the current time.
    """
    suggester = load_suggester(uow.connection, to_local_day(uow.now))
    return next(
        (
            each.reported_at
            for each in _load_recent_reports(uow.connection, uow.now - _WINDOW)
            if _lies_in(incident, each) and _find_subject(each, suggester).fits(incident)
        ),
        uow.now,
    )


def _index_proposals(current: Iterable[Incident]) -> dict[str, Incident]:
    """Return the proposals by their supply, or by their category if they have none."""
    proposals = (each for each in current if each.state is IncidentState.PROPOSED)
    return {str(each.supply) if each.cuts_supply else each.category: each for each in proposals}


def _load_recent_reports(connection: Connection, since: datetime) -> list[_Report]:
    return fetch_values(connection, _Report, _RECENT, {"since": since})[::-1]


def _lies_in(incident: JoinTarget, report: _Report) -> bool:
    return incident.covers_place(report.community, report.grid, report.building)


def _find_subject(report: _Report, suggester: Suggester) -> Subject:
    return find_subject(report.excerpt, report.category, report.meaning, suggester)


def _find_bursts(
    connection: Connection, suggester: Suggester, current: Sequence[Incident], *, now: datetime
) -> dict[str, _Burst]:
    """Return each burst by its supply or category, with the earliest report first.

    After a proposal was dismissed, only newer reports count.
    """
    recently = now - _WINDOW
    since = {code: each.starts_at for code, each in _index_proposals(current).items()}
    reports = _load_recent_reports(connection, min([recently, *since.values()]))
    if len(reports) < _BURST:
        return {}
    since = {row[0]: row[1] for row in connection.execute(_SETTLED, {"since": recently})} | since
    suggester.refresh(connection, to_local_day(now))
    in_force = load_categories_in_force(connection, to_local_day(now))
    eligible = {code: each for code, each in in_force.items() if each.may_be_incident}
    running = list_open_incidents(connection)
    alike: dict[str, list[_Report]] = defaultdict(list)
    for report in reports:
        subject = _find_subject(report, suggester)
        is_known = any(
            _lies_in(each, report)
            and (subject.fits(each) or each.is_about(subject.category, subject.meaning))
            for each in running
        )
        category = eligible.get(subject.category or "")
        code = category.code if category and category.traits.meaning == subject.meaning else None
        key = subject.supplies[0] if len(subject.supplies) == 1 else code
        if key and not is_known and report.reported_at >= since.get(key, recently):
            alike[key].append(replace(report, category=code))
    found = {key: _build_burst(key, _select_burst(each), eligible) for key, each in alike.items()}
    return {key: each for key, each in found.items() if each}


def _build_burst(key: str, reports: list[_Report], eligible: Mapping[str, Category]) -> _Burst | None:
    """Return a burst. Its category is one for its supply if there is one, else its reports' commonest."""
    supply = key if isinstance(key, Supply) else Supply.NONE
    uses = Counter(each.category for each in reports)
    of_supply = [each for each in eligible.values() if find_category_supply(each) is supply]
    choices = of_supply or [each for each in eligible.values() if uses[each.code]]
    if not (reports and choices):
        return None
    return _Burst(supply, max(choices, key=lambda each: uses[each.code]), reports)


def _select_burst(reports: Sequence[_Report]) -> list[_Report]:
    """Return the reports that form a burst, or none if no community has enough reporting households."""
    sources = defaultdict(set)
    for each in reports:
        sources[each.community].add(each.source)
    if max(map(len, sources.values())) < _BURST:
        return []
    return [each for each in reports if len(sources[each.community]) >= _SPREAD]


def _propose(burst: _Burst, uow: UnitOfWork) -> None:
    """Save a proposed incident for a burst of reports, and notify staff."""
    supply, category, reports = burst
    proposal = Incident(
        incident_id=uuid7(),
        state=IncidentState.PROPOSED,
        title=category.name,
        category=category.code,
        supply=supply,
        meaning=category.traits.meaning,
        lead=category.department,
        starts_at=reports[0].reported_at,
        **load_area((each.grid for each in reports), uow)._asdict(),
    )
    notify_staff(
        save_with_log_entry(proposal, IncidentLogKind.PROPOSED, uow, role=SYSTEM), IncidentNews.PROPOSED, uow
    )
