"""Where a rescuer is sent: to the place that the words name, before anybody has accepted it."""

from msgspec.structs import replace

from chassis.data.unit_of_work import UnitOfWork
from contracts.intake.events import CasePlaceCorrected
from contracts.intake.views.danger import DangerStatus
from services.intake.case.lifecycle.advancing import Outcome, build_event
from services.intake.case.model.case import Case
from services.intake.case.steps.later_danger import is_live
from services.intake.reference.repository import find_area


def move_to_mention(step: Outcome, before: Case | None, uow: UnitOfWork) -> Outcome:
    """Move a live danger to the place that its text mentions, so that the grid worker there is alerted.

    The mention stays, and marks the place as unconfirmed until a person names one.
    """
    case = step.case
    mention = case.place.mention
    if mention is None or case.is_place_unconfirmed or not step.entries:
        return step
    is_in_force = is_live(case) and case.danger.status is not DangerStatus.SUSPECTED
    if not is_in_force or case.is_complaint:
        return step
    area = find_area(uow, mention.code)
    if area is None:
        return step
    former = case.place.grid
    place = {"community": area.community, "grid": area.code}
    case = case.with_changes(**place, mention=replace(mention, code=area.code), narrowed_from=former)
    events = tuple(replace(each, **place, place_unconfirmed=True) for each in step.events)
    # A department that already has the case must learn of the new place.
    if before is not None and before.work.lead is not None:
        events = (build_event(CasePlaceCorrected, case, uow.now, {"from_grid": former}), *events)
        case = case.with_changes(emitted=case.emitted + 1)
    # The move has no timeline entry of its own; it is noted in the step's last one.
    *earlier, last = step.entries
    last = replace(last, detail=last.detail | {"grid": area.code, "from_grid": former})
    return step._replace(case=case, events=events, entries=(*earlier, last))
