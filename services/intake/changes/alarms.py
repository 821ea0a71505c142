"""Opens the case of a neighbour watch's alarm, and notes in it what has happened in the watch since."""

from uuid import UUID

from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.events import on
from contracts.categories import Purpose
from contracts.intake.events import AlarmJoined
from contracts.registry.events import AlarmNews, WatchAlarmUpdated, WatchEscalated
from services.intake.case.handlers.loop import load_report_context
from services.intake.case.model.case import Case
from services.intake.case.model.states import DUE_BY_DEPARTMENT, STILL_OPEN, State
from services.intake.case.steps.reporting import create_from_watch
from services.intake.case.store.repository import CaseStore
from services.intake.case.store.saving import save
from services.intake.changes import steps
from services.intake.reference.repository import find_category_serving

# In any other state, nobody is about to go to the door.
_BEING_ANSWERED = (State.REPORTED, *DUE_BY_DEPARTMENT)


def raise_alarm(event: WatchEscalated, uow: UnitOfWork) -> None:
    """Create an alarm case for a missed check-in, or add it to an earlier alarm that is still being handled.

    Raises: UnknownGrid, which parks the event.
    """
    if uow.store(CaseStore).get(event.case_id) is not None:
        return  # This alarm has its case already.
    for case_id in reversed(event.earlier_cases or ()):
        case = _load_main_case(case_id, uow)
        if case is not None and _is_being_answered(case, event):
            save(steps.note_alarm_news(case, AlarmNews.MISSED_AGAIN, by=None, now=uow.now), uow)
            # The watch has chosen an id for a new case, and must learn that the earlier case is used instead.
            joined = AlarmJoined(commitment_id=event.commitment_id, case_id=case_id, unused_id=event.case_id)
            subject = f"alarm:{event.case_id}"
            uow.outbox.event(joined, subject=subject, sequence=1, ordering_key=subject)
            return
    category = find_category_serving(uow, Purpose.WATCH_ALARM)
    context = load_report_context(uow, event.grid, None)._replace(category=category)
    save(create_from_watch(event, context, now=uow.now), uow)


def note_alarm_news(event: WatchAlarmUpdated, uow: UnitOfWork) -> None:
    """Add the news to the alarm's case, if it is still open."""
    case = _load_main_case(event.case_id, uow)
    if case is not None and case.state in STILL_OPEN:
        save(steps.note_alarm_news(case, event.news, by=event.by, now=uow.now), uow)


def _is_being_answered(case: Case, event: WatchEscalated) -> bool:
    """Return whether an open alarm is already sending somebody to the person's current home."""
    place = case.place
    is_same_home = place.grid == event.grid and place.watch_building in (None, event.building)
    return is_same_home and case.state in _BEING_ANSWERED and case.danger.is_active


def _load_main_case(case_id: UUID, uow: UnitOfWork) -> Case | None:
    """Load a case, or the one into which it was merged."""
    case = uow.store(CaseStore).get(case_id)
    return case if case is None or case.master_id is None else _load_main_case(case.master_id, uow)


EVENTS = (on(WatchEscalated, raise_alarm), on(WatchAlarmUpdated, note_alarm_news))
