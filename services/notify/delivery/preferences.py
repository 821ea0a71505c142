"""How a person wants to be told outside of the system."""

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
from services.notify.message.message import reader_of
from services.notify.message.timing import Preference


def change(command: ChangeNotifications, uow: UnitOfWork) -> NotificationSettings:
    """Store what the caller has chosen. Raises: NotAPerson, Invalid."""
    person = reader_of(uow.principal)
    if len(set(command.channels)) != len(command.channels):
        raise Invalid("each channel once", field="channels")
    chosen = Preference(
        person=person, channels=command.channels, optional=command.optional, daily=command.daily
    )
    uow.store(PreferenceStore).put(person, chosen)
    told = NoticesChosen(person_id=person, channels=chosen.channels if chosen.optional else ())
    uow.outbox.event(told, subject=f"choice:{command.command_id}", sequence=1, ordering_key=str(person))
    return _settings(chosen, repository.reached_by(uow.connection, person))


def settings(database: Database, principal: Principal, _query: GetNotifications) -> NotificationSettings:
    """Return what the caller has chosen, or what applies to everybody who has not. Raises: NotAPerson."""
    person = reader_of(principal)
    with database.reading() as connection:
        chosen = PreferenceStore.find(connection, [person]).get(person) or Preference(person=person)
        return _settings(chosen, repository.reached_by(connection, person))


def _settings(chosen: Preference, reached_by: tuple[DeliveryChannel, ...]) -> NotificationSettings:
    return NotificationSettings(
        channels=chosen.channels, reached_by=reached_by, optional=chosen.optional, daily=chosen.daily
    )


COMMANDS: tuple[CommandRoute, ...] = (command(ChangeNotifications, change),)
QUERIES = (answer(GetNotifications, settings),)
