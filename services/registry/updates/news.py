"""Tells the staff what has happened to an update to the register, and sets its deadline."""

from datetime import datetime

from chassis.data.unit_of_work import UnitOfWork
from chassis.working_calendar import OFFICE_HOURS, Calendar, Hours
from contracts.envelope import uuid7
from contracts.registry.events import RegisterUpdateChanged, UpdateNews
from services.registry.care.rounds import repository as rounds
from services.registry.places.calendar.repository import find_working_hours, list_years
from services.registry.updates.update import RegisterUpdate

_WORKING_DAYS = 2


def publish(update: RegisterUpdate, news: UpdateNews, uow: UnitOfWork) -> None:
    """Publish news of an update, for the clerks or the grid workers of its household."""
    if home := rounds.find_home(uow.connection, update.content.details.household):
        subject = f"register-update:{uuid7()}"
        event = RegisterUpdateChanged(
            update_id=update.update_id, news=news, community=home.community, grid=home.grid, at=uow.now
        )
        uow.outbox.event(event, subject=subject, sequence=1, ordering_key=subject)


def compute_due_time(uow: UnitOfWork) -> datetime:
    """Return by when the service centre must decide on an update that reaches it now."""
    hours = find_working_hours(uow.connection)
    calendar = Calendar.of(list_years(uow.connection), hours=Hours.parse(hours) if hours else OFFICE_HOURS)
    return calendar.find_moment(calendar.measure_work_until(uow.now) + _WORKING_DAYS * calendar.hours.length)
