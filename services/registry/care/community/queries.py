"""Query handlers for the public directory and a community's planning view."""

from datetime import date, timedelta

from sqlalchemy import Connection

from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.local_time import to_local_day
from chassis.principal import Principal
from chassis.processing.queries import answer, answer_anyone
from chassis.refusal import Forbidden, NotFound
from contracts.registry.events import Tier
from contracts.registry.queries.rounds import GetCareCounts, GetCommunityLife, GetDirectory, GetOffices
from contracts.registry.views.community import CommunityFigure, CommunityLife, Directory, PremisesUse
from contracts.vocabulary import Role
from services.registry.accounts import staff_reads
from services.registry.accounts.grids import group_workers_by_grid
from services.registry.care.community import repository
from services.registry.care.community.care_counts import get_care_counts
from services.registry.care.community.coverage import compute_coverage
from services.registry.care.community.listing import is_in_use
from services.registry.care.community.offices import list_offices
from services.registry.care.community.premises import find_premises_warnings
from services.registry.places.organisation.repository import list_places_on

_HALF_A_YEAR = timedelta(days=183)
_DAYS_AHEAD = 14


def get_directory(database: Database, _query: GetDirectory) -> Directory:
    """Return the directory entries that are in use today."""
    with database.reading() as connection:
        today = to_local_day(cell_now(connection))
        return Directory(
            items=tuple(each for each in repository.list_listings(connection) if is_in_use(each, today))
        )


def get_community(database: Database, principal: Principal, query: GetCommunityLife) -> CommunityLife:
    """Return a community's listings, coverage and figures. Coverage includes other communities' facilities.

    Raises: Forbidden, NotFound.
    """
    is_own = principal.has(Role.CLERK, Role.COMMITTEE) and principal.scope.get("community") == query.code
    if not is_own and not principal.has(Role.DISPATCHER, Role.INSPECTOR):
        raise Forbidden
    with database.reading() as connection:
        today = to_local_day(cell_now(connection))
        rota = _compute_staffing_figure(connection, query.code, today)
        listed = repository.list_listings(connection)
        buildings = repository.list_buildings(connection, query.code, today=today)
        figures = repository.compute_figures(
            connection, principal.list_with_predecessors(query.code), since=today - _HALF_A_YEAR, today=today
        )
    own = tuple(each for each in listed if each.community == query.code)
    covered = tuple(compute_coverage(buildings, [each.facility for each in listed if each.facility]))
    lacking = {code for each in covered for code in each.too_far}
    households = sum(each.households for each in buildings)
    rooms = [each.premises for each in own if each.premises and is_in_use(each, today)]
    by_households = {
        "all_in_reach": sum(each.households for each in buildings if each.code not in lacking),
        # Hundredths of a square metre for each household are square metres for a hundred.
        "activity_area": sum(each.area_hundredths_m2 for each in rooms if each.use is PremisesUse.ACTIVITY),
    }
    figures += [
        CommunityFigure(name=name, numerator=n, denominator=households) for name, n in by_households.items()
    ]
    return CommunityLife(
        households=households,
        listings=own,
        coverage=covered,
        figures=(*figures, rota),
        warnings=find_premises_warnings(rooms),
    )


def _compute_staffing_figure(connection: Connection, code: str, today: date) -> CommunityFigure:
    """Return the share of the coming days on which the community's grids have a grid worker.

    Raises: NotFound.
    """
    grids = list_places_on(connection, today, parent=code, tier=Tier.GRID, ended=False)
    if not grids:
        raise NotFound
    charges = group_workers_by_grid(staff_reads.list_open_accounts(connection), today)
    days = [today + timedelta(days=ahead) for ahead in range(_DAYS_AHEAD)]
    staffed = [
        any((each.first_day or day) <= day <= (each.last_day or day) for each in charges.get(grid.code, ()))
        for grid in grids
        for day in days
    ]
    return CommunityFigure(name="grid_days_staffed", numerator=sum(staffed), denominator=len(staffed))


QUERIES = (
    answer_anyone(GetOffices, list_offices),
    answer_anyone(GetDirectory, get_directory),
    answer(GetCommunityLife, get_community),
    answer(GetCareCounts, get_care_counts),
)
