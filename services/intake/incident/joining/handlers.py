"""Attaches earlier reports to an incident, and detaches those that do not belong to it."""

from collections.abc import Callable
from datetime import timedelta
from uuid import UUID

import sqlalchemy as sa

from chassis.context import Context
from chassis.data.engine import Database
from chassis.data.sql import Query, equals_any
from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from chassis.processing.commands import command
from contracts.categories import Flag
from contracts.intake.commands.corrections import LeaveIncident
from contracts.intake.views.cases import CaseReceipt
from contracts.intake.views.incidents import IncidentState
from services.intake.case.handlers.corrections import leave_master
from services.intake.case.lifecycle.advancing import Actor, Outcome
from services.intake.case.model import tables
from services.intake.case.model.case import Case
from services.intake.case.model.expressions import IS_OPEN, has_flag
from services.intake.case.model.states import UNRESOLVED, By, Step
from services.intake.case.steps import restoring
from services.intake.case.store.repository import OF_CASE, CaseStore, StoredTimelines, Timeline
from services.intake.case.store.saving import load_for_command, save
from services.intake.incident.coverage import is_in_area
from services.intake.incident.incident import Incident
from services.intake.incident.joining.attaching import attach, find_incident_to_join
from services.intake.incident.joining.matching import match_incident, must_stay_separate, needs_manual_merge
from services.intake.incident.models import incident_log
from services.intake.incident.repository import IncidentStore
from services.intake.suggestion.suggesting import load_suggester

_BATCH_SIZE = 100
_AT_WORK = """
WHERE state = 'open'
OR (state = 'dismissed' AND EXISTS (SELECT FROM cases WHERE master_id = incident.incident_id))
"""
c = tables.cases.c
# A report may join while a change of the area is being saved.
_OVERLAP = timedelta(minutes=1)
_Decision = Callable[[Case, Incident, UnitOfWork], Outcome | None]


def leave(command: LeaveIncident, uow: UnitOfWork) -> CaseReceipt:
    """不是这件事: take a report out of its incident."""
    case = load_for_command(uow, command.case_id)
    number, _ = leave_master(case, uow)
    return save(restoring.leave_incident(case, uow.principal, master_number=number, now=uow.now), uow)


def attach_confirmed(case_ids: list[UUID], incident: Incident, uow: UnitOfWork) -> None:
    """Attach the reports of a confirmed proposal that wait for a person: the dispatcher has ticked them.

    The rule attaches the others in batches.
    """
    cases = uow.store(CaseStore).lock_unlocked([each for each in case_ids if each not in incident.excluded])
    uow.store(StoredTimelines).prefetch(case.case_id for case in cases)
    suggester = load_suggester(uow.connection, to_local_day(uow.now))
    for case in cases:
        timeline = uow.store(Timeline).timeline_of(case)
        if needs_manual_merge(case, timeline) and match_incident(
            case, timeline, [incident], suggester, chosen=incident.incident_id
        ):
            save(attach(case, incident, Actor(By.RULE, uow.now)), uow)


def update_members(database: Database) -> None:
    """Attach the reports that match an open incident, and release those that do not belong."""
    with database.reading() as connection:
        incidents = IncidentStore.read(connection, _AT_WORK, {})
    for incident in incidents:
        _apply(database, incident, _select_doubtful(incident), _release_if_misplaced)
        if incident.state is IncidentState.OPEN:
            _apply(database, incident, _select_candidates(incident), _attach_if_matching)


def _apply(database: Database, incident: Incident, query: Query, decide: _Decision) -> None:
    """Take the step that `decide` returns, if any, for each case whose id the query selects."""
    with database.reading() as connection:
        ids = list(connection.scalars(query))
    for start in range(0, len(ids), _BATCH_SIZE):
        with database.writing(Context.for_system()) as uow:
            cases = uow.store(CaseStore).lock_unlocked(ids[start : start + _BATCH_SIZE])
            uow.store(StoredTimelines).prefetch(case.case_id for case in cases)
            for case in cases:
                if outcome := decide(case, incident, uow):
                    save(outcome, uow)


def _select_candidates(incident: Incident) -> Query:
    """Select the ids of the open reports that may belong to an incident."""
    return sa.select(c.case_id).where(
        IS_OPEN,
        c.reported_at >= incident.starts_at,
        equals_any(c.state, UNRESOLVED),
        c.incident_id.is_(None),
        ~c.danger,
        c.confidential_by.is_(None),
        sa.or_(
            c.category.is_(None),
            has_flag(Flag.OUTAGE) if incident.cuts_supply else c.category == incident.category,
        ),
        is_in_area(incident),
    )


def _select_doubtful(incident: Incident) -> Query:
    """Select the ids of the joined reports that may have to leave an incident."""
    joined = sa.select(c.case_id).where(c.master_id == incident.incident_id)
    if incident.state is IncidentState.DISMISSED:
        return joined
    # Only a dispatcher's change shrinks the area: after a reorganisation, merged cases keep their old grids.
    log = incident_log.c
    last_change = sa.select(sa.func.max(log.at) + _OVERLAP).where(
        log.incident_id == incident.incident_id, log.kind == "changed", log.role == "dispatcher"
    )
    return joined.where(
        sa.or_(
            c.confidential_by.is_not(None),
            c.documents.contains([{"kind": "sound"}]),
            sa.and_(~is_in_area(incident), c.aside_at <= last_change.scalar_subquery()),
        )
    )


def _attach_if_matching(case: Case, incident: Incident, uow: UnitOfWork) -> Outcome | None:
    """Return the step that attaches a case, or None if the rules do not assign it to this incident."""
    found = find_incident_to_join(case, uow.store(Timeline).timeline_of(case), uow=uow)
    if found is None or found.incident_id != incident.incident_id:
        return None
    return attach(case, found, Actor(By.RULE, uow.now))


def _release_if_misplaced(case: Case, incident: Incident, uow: UnitOfWork) -> Outcome | None:
    """Return the step that takes a case out of the incident, or None if it belongs there."""
    if case.master_id != incident.incident_id:
        return None
    *_, merge = (each for each in uow.store(Timeline).timeline_of(case) if each.step is Step.MERGE)
    if incident.state is IncidentState.DISMISSED:
        reason = restoring.MASTER_CANCELLED
    elif must_stay_separate(case) or (merge.role is By.RULE and not incident.covers(case)):
        reason = restoring.APART_FROM_INCIDENT
    else:
        return None
    return restoring.release(case, master_number=incident.number, ended=(), reason=reason, now=uow.now)


COMMANDS = (command(LeaveIncident, leave, loads=(OF_CASE,)),)
QUERIES = ()
