"""Attaches reports to open incidents, for the handlers of reports and merges."""

from collections.abc import Sequence
from uuid import UUID

from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from chassis.refusal import Invalid
from contracts.intake.commands.cases import MergeCase
from contracts.intake.views.cases import CaseReceipt
from contracts.intake.views.incidents import IncidentState
from services.intake.case.lifecycle.advancing import Actor, Entry, Outcome, advance, describe_limit_end
from services.intake.case.lifecycle.guard_input import MainCase
from services.intake.case.lifecycle.permissions import authorize_actor, check_step
from services.intake.case.model.case import Case
from services.intake.case.model.errors import MasterNotOpen
from services.intake.case.model.states import By, Step
from services.intake.case.steps.screening import mark_as_read
from services.intake.case.store.repository import CaseStore
from services.intake.case.store.saving import load_for_command, save
from services.intake.incident.joining.matching import match_incident, must_stay_separate
from services.intake.incident.targets import JoinTarget, OpenIncidents
from services.intake.suggestion.suggesting import load_suggester


def find_incident_to_join(
    case: Case, timeline: Sequence[Entry], *, uow: UnitOfWork, chosen: UUID | None = None
) -> JoinTarget | None:
    """Return the open incident that a report joins, if any."""
    incidents = uow.store(OpenIncidents).all()
    if not any(each.covers(case) for each in incidents):
        return None
    suggester = load_suggester(uow.connection, to_local_day(uow.now))
    return match_incident(case, timeline, incidents, suggester, chosen=chosen)


def join_by_rule(
    case: Case, timeline: Sequence[Entry], chosen: UUID | None, uow: UnitOfWork
) -> Outcome | None:
    """Attach a new report to the open incident that it matches, if any."""
    incident = find_incident_to_join(case, timeline, uow=uow, chosen=chosen)
    if incident is None:
        return None
    return attach(case, incident, Actor(By.RULE, uow.now), is_chosen=incident.incident_id == chosen)


def merge(command: object, uow: UnitOfWork) -> CaseReceipt | None:
    """并案: a dispatcher adds a report to an incident, from any place. Raises: MasterNotOpen, Invalid."""
    if not isinstance(command, MergeCase):
        return None
    if (main := uow.store(CaseStore).get(command.master_id)) is None or not main.is_incident:
        return None
    case = load_for_command(uow, command.case_id)
    actor = authorize_actor(case, Step.MERGE, uow.principal, command.expected_version, now=uow.now)
    incidents = {each.incident_id: each for each in uow.store(OpenIncidents).all()}
    if command.master_id not in incidents:
        raise MasterNotOpen
    outcome = attach(case, incidents[command.master_id], actor)
    if must_stay_separate(case):
        raise Invalid("this report is private or has an unheard recording; handle it apart from the incident")
    return save(outcome, uow)


def attach(case: Case, incident: JoinTarget, actor: Actor, *, is_chosen: bool = False) -> Outcome:
    """并案: merge a report into an incident's main case, which is neither read nor changed.

    The report is marked as read only if a dispatcher attaches it, or if the reporter chose the incident
    (`is_chosen`).
    """
    main_id = incident.incident_id
    known = mark_as_read(case) if is_chosen or actor.by is By.DISPATCHER else {}
    main = MainCase(is_open=incident.state is IncidentState.OPEN, is_same_case=case.case_id == main_id)
    return advance(
        case,
        check_step(case, Step.MERGE, actor, request=main),
        actor,
        changes={"master_id": main_id, "incident_id": main_id, "aside_at": actor.now} | known,
        detail={"master_id": str(main_id), "master": incident.number} | describe_limit_end(case, actor.now),
        event_fields={"master_id": main_id, "incident_id": main_id, "incident_lead": incident.lead},
    )
