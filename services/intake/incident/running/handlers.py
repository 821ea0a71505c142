"""The commands that open, update and end an incident."""

from datetime import datetime, timedelta
from operator import attrgetter
from uuid import UUID

from msgspec.structs import replace

from chassis.data.unit_of_work import UnitOfWork
from chassis.principal import COMMUNITY_WORK
from chassis.processing.commands import command
from chassis.processing.queries import answer, answer_anyone
from chassis.refusal import Conflict, Forbidden, IllegalTransition, Invalid, NotFound, StaleVersion
from contracts.intake.commands.incidents import (
    ChangeIncident,
    DismissIncident,
    EndIncident,
    OpenIncident,
    PostIncidentUpdate,
)
from contracts.intake.incident_events import IncidentNews
from contracts.intake.incident_queries import GetPublicIncident, ListIncidentProposals, ListPublicIncidents
from contracts.intake.views.incidents import (
    IncidentLogKind,
    IncidentReceipt,
    IncidentState,
    IncidentUpdate,
    Supply,
)
from contracts.vocabulary import Role
from services.intake.case.lifecycle import guards
from services.intake.case.model import validation
from services.intake.case.model.case import Case
from services.intake.case.model.errors import PrivateCategory
from services.intake.case.model.states import UNRESOLVED
from services.intake.case.steps import triage
from services.intake.case.store.repository import CaseStore
from services.intake.case.store.saving import save
from services.intake.incident.incident import Incident
from services.intake.incident.joining.handlers import attach_confirmed
from services.intake.incident.joining.supplies import find_stated_outage, infer_supply
from services.intake.incident.repository import IncidentStore, save_with_log_entry
from services.intake.incident.running import ending, overlaps, proposals, queries, restoring, steps
from services.intake.incident.running.area import find_rival, require_area
from services.intake.incident.running.notifications import announce, notify_staff
from services.intake.incident.running.steps import CurrentIncidents
from services.intake.reference.repository import DepartmentStore, find_category
from services.refusals import UnknownCategory, UnknownDepartment

# An earlier start would let an incident swallow old, overdue cases.
_EARLIEST, _LATEST = timedelta(days=7), timedelta(days=90)
_ANNOUNCED = (IncidentState.PLANNED, IncidentState.OPEN)


def open_incident(command: OpenIncident, uow: UnitOfWork) -> IncidentReceipt:
    """Open or plan an incident. Raises: Forbidden, Conflict, Invalid, UnknownCategory, UnknownDepartment."""
    _check_dispatcher(uow)
    if uow.store(CaseStore).get(command.incident_id) or uow.store(IncidentStore).get(command.incident_id):
        raise Conflict
    current = uow.store(CurrentIncidents)
    incident = _draft_incident(command, uow)
    proposal = next(
        (each for each in current.all() if each.incident_id == command.proposal and not each.is_public), None
    )
    starts_at = _parse_start(command.starts_at, uow.now) or (
        proposal.starts_at if proposal else proposals.find_first_report_time(incident, uow)
    )
    proposed = proposals.list_proposed_cases(proposal, current.all(), uow) if proposal else []
    estimate = _parse_estimate(command.estimate, after=max(starts_at, uow.now))
    first = IncidentUpdate(at=uow.now, text=_require_text(command.text, "text"), estimate=estimate)
    incident = replace(incident, starts_at=starts_at, latest=first)
    kind, news = IncidentLogKind.UPDATE, IncidentNews.PLANNED
    if starts_at <= uow.now:
        _check_no_overlap(incident, uow)
        incident = steps.open_with_main_case(incident, uow)
        kind = IncidentLogKind.OPENED
        news = IncidentNews.OPENED
    if proposal is not None:
        steps.dismiss(proposal, uow, role=Role.DISPATCHER)
    incident = save_with_log_entry(
        incident, kind, uow, role=Role.DISPATCHER, text=first.text, estimate=estimate
    )
    current.add(incident)
    if proposed and incident.state is IncidentState.OPEN:
        attach_confirmed(proposed, incident, uow)
    notify_staff(incident, news, uow)
    announce(incident, uow)
    return incident.receipt()


def change(command: ChangeIncident, uow: UnitOfWork) -> IncidentReceipt:
    """Correct the title, supply or area. Raises: Forbidden, IllegalTransition, StaleVersion, Invalid."""
    _check_dispatcher(uow)
    uow.store(CurrentIncidents).all()  # Takes the locks in the same order as opening.
    incident, _ = _load(command.incident_id, uow)
    _check_state(incident, "change", *_ANNOUNCED)
    if command.expected_version not in {None, incident.version}:
        raise StaleVersion(expected=command.expected_version, actual=incident.version)
    planned = overlaps.find_absorbed(command.absorbs, incident, uow)
    area = require_area((*command.places, *(planned.places if planned else ())), uow)
    changed = replace(incident, title=_require_text(command.title, "title"), **area._asdict())
    changed = replace(changed, supply=_correct_supply(incident, command))
    if planned:
        changed = replace(changed, latest=overlaps.combine_updates(planned, incident, uow.now))
    if changed == incident:
        return incident.receipt()
    changed = save_with_log_entry(
        restoring.follow_area(changed, uow),
        IncidentLogKind.CHANGED,
        uow,
        role=Role.DISPATCHER,
        text=changed.title,
    )
    ending.move_to_affected(changed, uow)
    is_news = (changed.supply, changed.estimate) != (incident.supply, incident.estimate)
    if is_news or not set(changed.places) <= set(incident.places):
        _check_lead(changed, uow)
        if changed.state is IncidentState.OPEN:
            _check_no_overlap(changed, uow)
        notify_staff(changed, IncidentNews.UPDATED, uow)
        changed = announce(changed, uow)
    return (overlaps.absorb(planned, changed, uow) if planned else changed).receipt()


def post_update(command: PostIncidentUpdate, uow: UnitOfWork) -> IncidentReceipt:
    """Replace the latest update. The update is announced only if its estimate is new.

    Raises: Forbidden, Invalid.
    """
    incident, main = _load(command.incident_id, uow)
    role, department = _authorize_update(incident, main, uow)
    incident = ending.follow_rework(incident, main, uow)
    _check_state(incident, "update", *_ANNOUNCED)
    estimate = _parse_estimate(command.estimate, after=max(incident.starts_at, uow.now))
    text = _require_text(command.text, "text")
    latest = IncidentUpdate(at=uow.now, text=text, estimate=estimate, department=department)
    updated = save_with_log_entry(
        replace(incident, latest=latest), IncidentLogKind.UPDATE, uow, role=role, text=text, estimate=estimate
    )
    notify_staff(updated, IncidentNews.UPDATED, uow)
    if estimate != incident.estimate:
        announce(updated, uow)
    return updated.receipt()


def end(command: EndIncident, uow: UnitOfWork) -> IncidentReceipt:
    """End an incident in some or all places, resume it in some, or correct its result.

    Raises: Forbidden, IllegalTransition, Invalid, TooLateToReopen.
    """
    incident, main = _load(command.incident_id, uow)
    role, department = _authorize_update(incident, main, uow)
    _check_state(incident, "end", IncidentState.OPEN, IncidentState.ENDED)
    result = IncidentUpdate(at=uow.now, text=_require_text(command.text, "text"), department=department)
    incident = ending.follow_rework(incident, main, uow)
    area = restoring.load_parts(incident, uow)
    restored = area if command.restored is None else _require_parts(area, command.restored, "restored")
    affected = restoring.select_affected(incident, area) - restored
    affected |= _require_parts(area, command.still_affected, "still_affected")
    if affected:
        _check_resumable(incident, uow)
        estimate = _parse_estimate(command.estimate, after=uow.now) or incident.estimate
        update = replace(result, estimate=estimate)
        return ending.set_affected(incident, area, affected, update, uow, role=role).receipt()
    if incident.state is IncidentState.ENDED:
        corrected = replace(incident, latest=result)
        return save_with_log_entry(
            corrected, IncidentLogKind.UPDATE, uow, role=role, text=result.text
        ).receipt()
    if main is None or main.state in UNRESOLVED:
        raise Invalid("the lead has not completed its order; end the incident after that")
    return steps.end(incident, result, uow, role=role).receipt()


def dismiss(command: DismissIncident, uow: UnitOfWork) -> IncidentReceipt:
    """Dismiss a proposal, or call off an incident. Raises: Forbidden, IllegalTransition, Invalid."""
    _check_dispatcher(uow)
    incident, main = _load(command.incident_id, uow)
    _check_state(incident, "dismiss", IncidentState.PROPOSED, *_ANNOUNCED)
    if incident.state is IncidentState.OPEN:
        if main is None:  # The timer has opened it just now.
            raise StaleVersion
        if incident.progress is not None:
            raise Invalid("work on this incident has been done; end it when the lead has completed its order")
        if (cancelled := triage.call_off(main, now=uow.now)) is None:
            raise Invalid("the lead has completed its order; end the incident instead")
        save(cancelled, uow)
    return steps.dismiss(
        incident, uow, role=Role.DISPATCHER, reason=_require_text(command.reason, "reason")
    ).receipt()


def _draft_incident(command: OpenIncident, uow: UnitOfWork) -> Incident:
    """Check the terms of a command, and return an incident that has no start or update yet."""
    terms = command.terms
    if (category := find_category(uow, terms.category)) is None:
        raise UnknownCategory
    if not category.may_be_incident:
        raise PrivateCategory(field="category")
    incident = Incident(
        incident_id=command.incident_id,
        state=IncidentState.PLANNED,
        title=_require_text(terms.title, "title"),
        category=terms.category,
        meaning=category.traits.meaning,
        supply=terms.supply or infer_supply(terms.title, category, command.text),
        lead=terms.lead,
        excluded=command.excluded,
        urgent=command.urgent,
        starts_at=uow.now,
        **require_area(terms.places, uow)._asdict(),
    )
    _check_lead(incident, uow)
    return incident


def _load(incident_id: UUID, uow: UnitOfWork) -> tuple[Incident, Case | None]:
    """Lock an incident and its main case, if it has one yet. Raises: NotFound."""
    main, incident = uow.store(CaseStore).get(incident_id), uow.store(IncidentStore).get(incident_id)
    if incident is None:
        raise NotFound
    return incident, main


def _authorize_update(incident: Incident, main: Case | None, uow: UnitOfWork) -> tuple[Role, str | None]:
    """Return the role and department in which the caller may post an update. Raises: Forbidden.

    The lead is the department that has the main case's order.
    """
    if uow.principal.has(Role.DISPATCHER):
        return Role.DISPATCHER, None
    lead, community = (
        (main.work.lead, main.place.community)
        if main
        else (incident.lead, min(incident.communities, default=None))
    )
    if lead is None or uow.principal.department_at(community) != lead:
        raise Forbidden
    return Role.DEPARTMENT, lead


def _require_parts(area: restoring.Parts, places: tuple[str, ...], field: str) -> restoring.Parts:
    if not set(places) <= {code for part in area for code in part}:
        raise Invalid("choose places in the incident's area", field=field)
    return restoring.select_parts(area, places)


def _check_resumable(incident: Incident, uow: UnitOfWork) -> None:
    guards.check_recent(incident.ended_at or uow.now, uow.now)
    if (main := uow.store(CaseStore).get(incident.incident_id)) is None:  # The timer has opened it just now.
        raise StaleVersion
    if not ending.can_resume(main):
        raise Invalid("the main case is archived or before the joint conference; report the rest as a case")


def _check_dispatcher(uow: UnitOfWork) -> None:
    if not uow.principal.has(Role.DISPATCHER):
        raise Forbidden


def _check_state(incident: Incident, step: str, *allowed: IncidentState) -> None:
    if incident.state not in allowed:
        raise IllegalTransition(incident.state, step)


def _check_lead(incident: Incident, uow: UnitOfWork) -> None:
    """Check that the lead works for the whole district, because it reads the reports of the whole area."""
    lead = uow.store(DepartmentStore).get(incident.lead)
    if lead is None or lead.removed:
        raise UnknownDepartment(department=incident.lead)
    if lead.remit or (lead.code == COMMUNITY_WORK and len(incident.communities) > 1):
        raise Invalid(
            "choose a bureau or a utility; a community leads only an incident within itself", field="lead"
        )


def _check_no_overlap(incident: Incident, uow: UnitOfWork) -> None:
    if find_rival(incident, uow.store(CurrentIncidents).all(), uow.connection):
        raise Invalid(
            "an open incident of this kind covers some of these places; widen that one instead",
            field="places",
        )


def _parse_start(starts_at: datetime | None, now: datetime) -> datetime | None:
    if starts_at is None:
        return None
    checked = validation.clean_instant(starts_at, "starts_at", now=now)
    if not now - _EARLIEST <= checked <= now + _LATEST:
        raise Invalid("choose a time between a week ago and 90 days ahead", field="starts_at")
    return checked


def _parse_estimate(estimate: datetime | None, *, after: datetime) -> datetime | None:
    if estimate is not None and (estimate.tzinfo is None or not after < estimate <= after + _LATEST):
        raise Invalid(
            "choose a future time within 90 days after the start, or leave it empty", field="estimate"
        )
    return estimate


def _require_text(text: str, field: str) -> str:
    if not (found := validation.clean_text(text, field)):
        raise Invalid("write a few words", field=field)
    return found


def _correct_supply(incident: Incident, command: ChangeIncident) -> Supply:
    """Return the supply that an incident is about after a change, such as water or power.

    The command's choice comes first, then an outage that the new title states and the old one did not.
    Otherwise the supply stays.
    """
    stated = find_stated_outage(command.title)
    newly_stated = stated if stated != find_stated_outage(incident.title) else None
    return command.supply or newly_stated or incident.supply


_MAIN = ((CaseStore, attrgetter("incident_id")),)
COMMANDS = (
    command(OpenIncident, open_incident, loads=_MAIN),
    command(ChangeIncident, change, loads=_MAIN),
    command(PostIncidentUpdate, post_update, loads=_MAIN),
    command(EndIncident, end, loads=_MAIN),
    command(DismissIncident, dismiss, loads=_MAIN),
)
QUERIES = (
    answer_anyone(ListPublicIncidents, queries.list_public),
    answer_anyone(GetPublicIncident, queries.get_public),
    answer(ListIncidentProposals, proposals.list_proposals),
)
