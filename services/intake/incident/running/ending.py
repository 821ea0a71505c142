"""Ends an incident in some buildings, and resumes it in others."""

from collections.abc import Collection, Sequence
from datetime import datetime

from msgspec.structs import replace

from chassis.data.unit_of_work import UnitOfWork
from chassis.data.working_years import WorkingYears
from chassis.principal import SYSTEM
from contracts.intake.incident_events import IncidentNews
from contracts.intake.views.incidents import IncidentLogKind, IncidentState, IncidentUpdate
from services.intake.case.model.case import Case
from services.intake.case.model.states import STILL_OPEN, UNRESOLVED, State, Step
from services.intake.case.steps import return_visit
from services.intake.case.store.repository import CaseStore, Timeline
from services.intake.case.store.saving import load_for_command, save
from services.intake.changes.places import move
from services.intake.figures.merged_misses import keep_late_answer
from services.intake.incident.answers.haste import find_promised_day
from services.intake.incident.answers.repository import list_unfixed
from services.intake.incident.answers.several import get_place
from services.intake.incident.incident import Incident
from services.intake.incident.repository import save_with_log_entry
from services.intake.incident.running import restoring
from services.intake.incident.running.notifications import Change, announce, notify_staff
from services.intake.incident.running.restoring import Parts
from services.intake.reference.repository import list_grids

_UNFINISHED = "仍有楼栋未恢复，请继续抢修。 Some buildings are still affected. Go on with the work."
_REWORKED = "经核查仍未恢复，已继续抢修。 A check found that it is not fixed. The work goes on."
_COMPLETED = (State.ANSWERED, State.CLOSED)


def can_resume(main: Case) -> bool:
    """Return whether an incident's main case has an order, or can get another."""
    return main.state in {*UNRESOLVED, *_COMPLETED}


def set_affected(
    incident: Incident,
    area: Parts,
    affected: Parts,
    update: IncidentUpdate,
    uow: UnitOfWork,
    *,
    role: str,
) -> Incident:
    """Keep an incident open in the `affected` parts, and notify those whose part has changed.

    If the lead has completed its order, it gets another.
    """
    before = restoring.select_affected(incident, area)
    restored, resumed = before - affected, affected - before
    is_resumed = bool(resumed) or role == SYSTEM
    has_new_estimate = update.estimate not in {None, incident.estimate}
    if (main := load_for_command(uow, incident.incident_id)).state in _COMPLETED:
        main = _order_again(main, uow, {each.code for each in affected})
    saved = replace(
        restoring.divide(incident, area, affected, now=uow.now),
        latest=update,
        cycle=main.work.cycle,
        resumed_at=uow.now if is_resumed else incident.resumed_at,
    )
    move_to_affected(saved, uow)

    def log(now: Incident, text: str, **places: tuple[str, ...]) -> Incident:
        kind, estimate = IncidentLogKind.UPDATE, update.estimate
        return save_with_log_entry(now, kind, uow, role=role, text=text, estimate=estimate, **places)

    # Each announcement has an entry of its own in the log.
    if restored:
        places = restoring.name_parts(restored, area, incident)
        saved = log(saved, update.text, restored=places)
        saved = announce(saved, uow, Change(IncidentState.ENDED, places, incident))
    if resumed or has_new_estimate or not restored:
        places = restoring.name_parts(resumed, area, incident)
        saved = log(saved, "" if restored else update.text, resumed=places)
        if has_new_estimate or resumed == area:
            saved = announce(saved, uow)
        elif resumed:
            saved = announce(saved, uow, Change(IncidentState.OPEN, places, incident))
    notify_staff(saved, IncidentNews.UPDATED, uow)
    return saved


def move_to_affected(incident: Incident, uow: UnitOfWork) -> None:
    """Keep the main case in a grid that is still cut off, because that grid's worker checks the result."""
    main = uow.store(CaseStore).get(incident.incident_id)
    codes = incident.progress.affected_grids if incident.progress else incident.grids
    if main is None or main.state not in STILL_OPEN or main.place.grid in codes:
        return
    if grid := next((each for each in list_grids(uow) if each.code in codes), None):
        save(move(main, grid, now=uow.now), uow)


def resume(incident: Incident, places: Sequence[str], cause: str, uow: UnitOfWork) -> Incident:
    """Resume an incident by rule in some places, or in its whole area if they name no part of that."""
    area = restoring.load_parts(incident, uow)
    affected = (restoring.select_parts(area, places) or area) | restoring.select_affected(incident, area)
    return set_affected(incident, area, affected, IncidentUpdate(at=uow.now, text=cause), uow, role=SYSTEM)


def follow_rework(incident: Incident, main: Case | None, uow: UnitOfWork) -> Incident:
    """Resume an incident if its main case has failed a check or was reopened, and return the incident."""
    if main is None or main.state not in UNRESOLVED or main.work.cycle <= incident.cycle:
        return incident
    keep_late_answer(main, uow)
    first = next(each for each in uow.store(Timeline).timeline_of(main) if each.cycle == main.work.cycle)
    return resume(incident, first.detail.get("still_affected", "").split(), _REWORKED, uow)


def order_rest(incident: Incident, uow: UnitOfWork) -> bool:
    """Give the lead another order if places were marked as affected after it completed the last one.

    Returns whether it did. This can happen because news of a completion takes a moment to arrive.
    """
    main = load_for_command(uow, incident.incident_id)
    timeline = reversed(uow.store(Timeline).timeline_of(main))
    done = next((each for each in timeline if each.step is Step.ORDER_COMPLETED and not each.late), None)
    if done is None or incident.progress is None or not incident.progress.affected:
        return False
    if datetime.fromisoformat(done.detail["answered_at"]) > incident.progress.at:
        return False
    ordered = replace(incident, cycle=_order_again(main, uow).work.cycle)
    save_with_log_entry(
        ordered, IncidentLogKind.UPDATE, uow, role=SYSTEM, text=_UNFINISHED, estimate=incident.estimate
    )
    return True


def _order_again(main: Case, uow: UnitOfWork, places: Collection[str] = ()) -> Case:
    """Give the lead another order for an incident, and return the main case.

    It replaces the orders of the households in `places`, and so keeps the day that they were promised.
    """
    waiting = (each for each in list_unfixed(uow.connection, main.case_id) if get_place(each) in places)
    due_on = find_promised_day(waiting, uow.now, uow.store(WorkingYears).calendar)
    outcome = return_visit.resume_incident(main, _UNFINISHED, due_on=due_on, now=uow.now)
    save(outcome, uow)
    keep_late_answer(outcome.case, uow)
    return outcome.case
