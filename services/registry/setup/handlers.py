"""The command and the query of the checklist."""

from collections.abc import Mapping, Sequence
from datetime import date

from sqlalchemy import Connection

from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from chassis.principal import COMMUNITY_WORK, Principal
from chassis.processing.commands import command
from chassis.processing.queries import answer
from contracts.registry.commands.setup import TickSetupStep
from contracts.registry.events import Tier
from contracts.registry.queries.setup import GetSetup
from contracts.registry.views.setup import Setup, SetupTick
from contracts.vocabulary import DeliveryChannel, Name, Role
from services.registry.accounts import staff_reads
from services.registry.accounts.staff import require_operator
from services.registry.messaging.delivery.settings import is_configured
from services.registry.places.organisation.names import map_qualifiers
from services.registry.places.organisation.place import Place
from services.registry.places.organisation.repository import (
    list_all_categories,
    list_all_departments,
    list_areas,
)
from services.registry.places.organisation.street_offices import list_offices
from services.registry.places.outlines.repository import list_grid_outlines
from services.registry.setup import repository
from services.registry.setup.vacancies import find_vacancies, has_centre


def tick(asked: TickSetupStep, uow: UnitOfWork) -> SetupTick:
    """Mark a step of the checklist as done or not done. Raises: Forbidden."""
    require_operator(uow.principal)
    repository.save_tick(uow.connection, asked.step, ticked=asked.ticked)
    return SetupTick(step=asked.step, ticked=asked.ticked)


def get_setup(database: Database, principal: Principal, _query: GetSetup) -> Setup:
    """Return what the district has entered, and what it lacks. Raises: Forbidden."""
    require_operator(principal)
    with database.reading() as connection:
        today = to_local_day(cell_now(connection))
        areas = list_areas(connection, today)
        needed = _list_required_posts(connection, areas, today)
        accounts = [
            each for each in staff_reads.list_open_accounts(connection) if Role.RESIDENT not in each.roles
        ]
        at_work = set(staff_reads.list_active_account_ids(connection))
        vacant = find_vacancies(accounts, needed, today)
        households, residents = repository.count_inhabitants(connection, today)
        return Setup(
            ready=bool(needed[Role.GRID_WORKER]) and has_centre(vacant),
            streets=sum(each.tier is Tier.STREET for each in areas),
            communities=len(needed[Role.CLERK]),
            grids=len(needed[Role.GRID_WORKER]),
            outlined_grids=len(list_grid_outlines(connection)),
            households=households,
            residents=residents,
            staff=len(accounts),
            invited=sum(each.account_id not in at_work for each in accounts),
            vacancies=vacant,
            channels=tuple(each for each in DeliveryChannel if is_configured(each)),
            ticked=repository.list_ticked_steps(connection),
        )


def _list_required_posts(
    connection: Connection, areas: Sequence[Place], today: date
) -> Mapping[Role, Mapping[str, Name]]:
    """Return the communities, grids, street offices and leading departments, by the role that each needs."""
    qualifiers = map_qualifiers(areas)
    names = {each.code: Name(zh=each.name_zh, en=each.name_en) for each in areas}

    def qualify(community: str | None, name: Name) -> Name:
        street = qualifiers.get(community or "", "")
        return Name(zh=street + name.zh, en=street + name.en)

    communities = {
        each.code: qualify(each.code, names[each.code]) for each in areas if each.tier is Tier.COMMUNITY
    }
    grids = {
        each.code: qualify(each.parent, _format_grid_name(names.get(each.parent or ""), names[each.code]))
        for each in areas
        if each.tier is Tier.GRID
    }
    known = list_all_departments(connection)
    offices = {
        each.code
        for street in areas
        if street.tier is Tier.STREET
        for each in list_offices(street.code, known)
    }
    responsible = {
        each.department
        for each in list_all_categories(connection)
        if each.valid_to is None or today < each.valid_to
    }
    departments = {
        each.code: Name(zh=each.name_zh, en=each.name_en)
        for each in known
        if each.code in (responsible | offices) - {COMMUNITY_WORK}
    }
    return {Role.CLERK: communities, Role.GRID_WORKER: grids, Role.DEPARTMENT: departments}


def _format_grid_name(community: Name | None, grid: Name) -> Name:
    """Return a grid's name with that of its community, since every community may have a 第一网格."""
    if community is None or grid.zh.startswith(community.zh.removesuffix("社区")):
        return grid
    return Name(zh=community.zh + grid.zh, en=f"{community.en} {grid.en}")


COMMANDS = (command(TickSetupStep, tick),)
QUERIES = (answer(GetSetup, get_setup),)
