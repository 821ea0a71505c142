"""Tells the other services which posts nobody holds, so that the guidance centre gets their work."""

from collections.abc import Sequence

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.context import Context
from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.data.sql import is_one_of
from chassis.local_time import to_local_day
from contracts.procedures import CENTRE
from contracts.registry.events import UNKNOWN_PLACE, Tier, VacanciesChanged
from contracts.vocabulary import Role
from services.registry.accounts.account import Account
from services.registry.accounts.repository import PublishedVacancies
from services.registry.accounts.staff_reads import list_open_accounts
from services.registry.places.organisation.areas import load_areas
from services.registry.places.organisation.models import departments, places
from services.vacancies import KEY, Vacancies

_PLACES = sa.select(places.c.code, places.c.tier).where(
    is_one_of(places.c.tier, (Tier.DISTRICT, Tier.STREET, Tier.COMMUNITY, Tier.GRID))
)


def publish_vacancies(database: Database) -> None:
    """Publish the vacancies if they differ from those last published."""
    with database.reading() as connection:
        event = _find_vacancies(connection)
        published = PublishedVacancies.find(connection, [KEY]).get(KEY)
    present = Vacancies(**msgspec.structs.asdict(event))
    if published is None or published.value != present:
        with database.writing(Context.for_system()) as uow:
            uow.store(PublishedVacancies).define(KEY, present, event, subject=KEY)


def _find_vacancies(connection: Connection) -> VacanciesChanged:
    """Return the posts that nobody holds today: all places and departments, less those that have staff."""
    today = to_local_day(cell_now(connection))
    staff = [each.as_of(today) for each in list_open_accounts(connection)]
    tiers = {UNKNOWN_PLACE: None} | {row.code: row.tier for row in connection.execute(_PLACES)}
    above_grids = {code for code, tier in tiers.items() if tier != Tier.GRID}
    units = above_grids | set(connection.scalars(sa.select(departments.c.code)))
    units -= {each.department for each in _with_role(staff, Role.DEPARTMENT)}
    units -= {each.community for each in _with_role(staff, Role.CLERK, Role.COMMITTEE)}
    # Whoever also works for a street office may not judge its work, so the centre has to stand in.
    areas = load_areas(connection)
    impartial = [each for each in staff if Role.DEPARTMENT not in each.roles or each.department not in areas]
    grid_workers = _with_role(impartial, Role.GRID_WORKER)
    with_worker = {code for each in grid_workers for code in (each.grid, *each.further_grids)}
    with_clerk = {each.community for each in _with_role(impartial, Role.CLERK)}
    return VacanciesChanged(
        grids=tuple(sorted(tiers.keys() - with_worker)),
        windows=tuple(sorted(above_grids - with_clerk)),
        units=tuple(sorted(units)),
        roles=tuple(role for role in sorted(CENTRE) if not _with_role(staff, role)),
    )


def _with_role(staff: Sequence[Account], *roles: Role) -> list[Account]:
    return [each for each in staff if any(role in each.roles for role in roles)]
