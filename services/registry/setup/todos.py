"""An unfinished checklist, and posts that others cannot stand in for, as the operator's to-dos."""

from collections.abc import Iterator
from datetime import date, datetime

from sqlalchemy import Connection

from chassis.features import ListedTodos
from chassis.local_time import get_day_start, to_local_day
from chassis.principal import Principal
from contracts.registry.events import Tier
from contracts.registry.views.setup import SetupStep
from contracts.todos import Todo, TodoKind
from contracts.vocabulary import DeliveryChannel, Role
from services.registry.accounts.staff import list_staffed_communities
from services.registry.accounts.staff_reads import list_open_accounts
from services.registry.messaging.delivery.settings import is_configured
from services.registry.places.organisation.repository import list_places_on
from services.registry.places.outlines.repository import list_grid_outlines
from services.registry.setup import repository
from services.registry.setup.vacancies import find_vacancies, has_centre
from services.todos import build_todo


def _find(connection: Connection, _principal: Principal, now: datetime) -> Iterator[Todo]:
    today = to_local_day(now)
    if not _is_finished(connection, today):
        yield build_todo(TodoKind.SETUP, "setup", get_day_start(today))


def _is_finished(connection: Connection, today: date) -> bool:
    """Return whether every step is done or ticked off, except the backup, which operations watches."""
    left = set(SetupStep) - {SetupStep.BACKUP, *repository.list_ticked_steps(connection)}
    grids = list_places_on(connection, today, parent=None, tier=Tier.GRID, ended=False)
    is_done = {
        SetupStep.RESIDENTS: lambda: repository.has_residents(connection),
        SetupStep.OUTLINES: lambda: len(list_grid_outlines(connection)) == len(grids),
        SetupStep.MESSAGES: lambda: (
            is_configured(DeliveryChannel.SMS) or is_configured(DeliveryChannel.WEBHOOK)
        ),
    }
    return (
        bool(grids)
        and left <= is_done.keys()
        and all(is_done[step]() for step in left)
        and has_centre(find_vacancies(list_open_accounts(connection), {}, today))
    )


def _find_vacant_centres(connection: Connection, _principal: Principal, now: datetime) -> Iterator[Todo]:
    """Yield a to-do for each community that has other staff, but no clerk."""
    today = to_local_day(now)
    staff = list_open_accounts(connection)
    at_work = list_staffed_communities(staff, today, Role.COMMITTEE, Role.GRID_WORKER)
    vacant = at_work - list_staffed_communities(staff, today, Role.CLERK)
    for each in list_places_on(connection, today, parent=None, tier=Tier.COMMUNITY, ended=False):
        if each.code in vacant:
            yield build_todo(TodoKind.VACANT_CENTRE, each.code, get_day_start(today), community=each.code)


def _find_vacant_inspector(connection: Connection, _principal: Principal, now: datetime) -> Iterator[Todo]:
    """Yield a to-do if there is no inspector, who alone can take a case that accuses the dispatchers."""
    today = to_local_day(now)
    if not any(Role.INSPECTOR in each.as_of(today).roles for each in list_open_accounts(connection)):
        yield build_todo(TodoKind.VACANT_INSPECTOR, Role.INSPECTOR, get_day_start(today))


TODOS = (
    ListedTodos((TodoKind.SETUP,), (Role.OPERATOR,), _find),
    ListedTodos((TodoKind.VACANT_CENTRE,), (Role.OPERATOR,), _find_vacant_centres),
    ListedTodos((TodoKind.VACANT_INSPECTOR,), (Role.OPERATOR,), _find_vacant_inspector),
)
