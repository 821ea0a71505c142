"""The command and query for a person's notification preferences."""

from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.principal import Principal
from chassis.processing.commands import CommandRoute, command
from chassis.processing.queries import answer
from chassis.refusal import Invalid
from contracts.notify.commands import ChangeNotifications
from contracts.notify.events import NoticesChosen
from contracts.notify.queries import GetNotifications
from contracts.notify.views import NotificationSettings
from contracts.vocabulary import DeliveryChannel
from services.notify.delivery import repository
from services.notify.delivery.repository import PreferenceStore
from services.notify.message.message import require_reader
from services.notify.message.timing import Preference


def save_preferences(command: ChangeNotifications, uow: UnitOfWork) -> NotificationSettings:
    """Save the caller's preferences. Raises: NotAPerson, Invalid."""
    person = require_reader(uow.principal)
    if len(set(command.channels)) != len(command.channels):
        raise Invalid("each channel once", field="channels")
    preference = Preference(
        person=person, channels=command.channels, optional=command.optional, daily=command.daily
    )
    uow.store(PreferenceStore).put(person, preference)
    event = NoticesChosen(person_id=person, channels=preference.channels if preference.optional else ())
    uow.outbox.event(event, subject=f"choice:{command.command_id}", sequence=1, ordering_key=str(person))
    return _build_settings_view(preference, repository.load_channels(uow.connection, person))


def get_preferences(
    database: Database, principal: Principal, _query: GetNotifications
) -> NotificationSettings:
    """Return the caller's preferences, or the defaults. Raises: NotAPerson."""
    person = require_reader(principal)
    with database.reading() as connection:
        preference = PreferenceStore.find(connection, [person]).get(person) or Preference(person=person)
        return _build_settings_view(preference, repository.load_channels(connection, person))


def _build_settings_view(
    preference: Preference, reached_by: tuple[DeliveryChannel, ...]
) -> NotificationSettings:
    return NotificationSettings(
        channels=preference.channels,
        reached_by=reached_by,
        optional=preference.optional,
        daily=preference.daily,
    )


COMMANDS: tuple[CommandRoute, ...] = (command(ChangeNotifications, save_preferences),)
QUERIES = (answer(GetNotifications, get_preferences),)
