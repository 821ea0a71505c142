"""Opens an update to the register with its deadline, and tells the staff what has happened to it."""

from datetime import datetime
from uuid import UUID

from chassis.data.unit_of_work import UnitOfWork
from chassis.working_calendar import OFFICE_HOURS, Calendar, Hours
from contracts.envelope import uuid7
from contracts.registry.events import RegisterUpdateChanged, UpdateNews
from contracts.registry.views.updates import UpdateDetails, UpdateKind, UpdateState
from services.registry.care.rounds.lookups import find_home
from services.registry.places.calendar.repository import find_working_hours, list_years
from services.registry.residents.property.buildings import find_building
from services.registry.updates.update import REGISTER, Content, RegisterUpdate

_WORKING_DAYS = 2
# A bereaved family needs time, and settling an estate takes months.
_WORKING_DAYS_TO_ANSWER = {UpdateKind.NEW_HEAD: 20, UpdateKind.INHERITANCE: 120}


def open_update(update_id: UUID, details: UpdateDetails, uow: UnitOfWork, *, by: UUID) -> RegisterUpdate:
    """Return a new update that waits for the service centre."""
    days = _WORKING_DAYS_TO_ANSWER[details.kind] if by == REGISTER else _WORKING_DAYS
    return RegisterUpdate(
        update_id=update_id,
        state=UpdateState.WAITING,
        building=find_building(uow.connection, details.household),
        content=Content(details=details),
        submitted_by=by,
        submitted_at=uow.now,
        due_at=compute_due_time(uow, working_days=days),
    )


def publish(update: RegisterUpdate, news: UpdateNews, uow: UnitOfWork) -> None:
    """Publish news of an update, for the clerks or the grid workers of its household."""
    if home := find_home(uow.connection, update.content.details.household):
        subject = f"register-update:{uuid7()}"
        event = RegisterUpdateChanged(
            update_id=update.update_id, news=news, community=home.community, grid=home.grid, at=uow.now
        )
        uow.outbox.event(event, subject=subject, sequence=1, ordering_key=subject)


def compute_due_time(uow: UnitOfWork, *, working_days: int = _WORKING_DAYS) -> datetime:
    """Return by when the service centre must decide on an update that reaches it now."""
    hours = find_working_hours(uow.connection)
    calendar = Calendar.of(list_years(uow.connection), hours=Hours.parse(hours) if hours else OFFICE_HOURS)
    return calendar.find_moment(calendar.measure_work_until(uow.now) + working_days * calendar.hours.length)
