"""Notes in the case of a neighbour watch's alarm what has happened in the watch since."""

from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.events import on
from contracts.registry.events import WatchAlarmUpdated
from services.intake.case.model.states import STILL_OPEN
from services.intake.case.store.repository import CaseStore
from services.intake.case.store.saving import save
from services.intake.changes import steps


def note_alarm_news(event: WatchAlarmUpdated, uow: UnitOfWork) -> None:
    """Add the news to the alarm's case, or to the case into which that was merged, if it is still open."""
    store = uow.store(CaseStore)
    case = store.get(event.case_id)
    while case is not None and case.master_id is not None:
        case = store.get(case.master_id)
    if case is not None and case.state in STILL_OPEN:
        save(steps.note_alarm_news(case, event, now=uow.now), uow)


EVENTS = (on(WatchAlarmUpdated, note_alarm_news),)
