"""The query that lists grids with their grid workers and stand-ins."""

from collections import defaultdict
from collections.abc import Iterable, Iterator
from datetime import date

from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.local_time import to_local_day
from chassis.principal import Principal
from chassis.processing.queries import answer
from chassis.refusal import Forbidden
from contracts.appointments import Appointment
from contracts.registry.events import Tier
from contracts.registry.queries.accounts import ListGrids
from contracts.registry.views.accounts import Grids, GridView, InCharge
from contracts.vocabulary import Role
from services.registry.accounts import staff_reads
from services.registry.accounts.account import Account
from services.registry.accounts.staff import list_appointments
from services.registry.places.organisation.repository import list_places_on

_STAFF = tuple(role for role in Role if role is not Role.RESIDENT)


def list_grids(database: Database, principal: Principal, query: ListGrids) -> Grids:
    """Return all grids, or those of one community, with their grid workers. Raises: Forbidden."""
    if not principal.has(*_STAFF):
        raise Forbidden("only staff can see who their colleagues are")
    with database.reading() as connection:
        today = to_local_day(cell_now(connection))
        found = list_places_on(connection, today, parent=query.community, tier=Tier.GRID, ended=False)
        accounts = staff_reads.list_open_accounts(connection)
    charged = group_workers_by_grid(accounts, today)
    return Grids(
        items=tuple(
            GridView(
                code=each.code,
                name_zh=each.name_zh,
                name_en=each.name_en,
                community=each.parent or "",
                in_charge=charged.get(each.code, ()),
            )
            for each in found
        )
    )


def group_workers_by_grid(accounts: Iterable[Account], today: date) -> dict[str, tuple[InCharge, ...]]:
    """Return the current and future grid workers by grid, with stand-ins last."""
    found: dict[str, list[InCharge]] = defaultdict(list)
    for account in accounts:
        for grid, each in _iter_grid_assignments(account, today):
            found[grid].append(each)
    return {grid: tuple(sorted(charges, key=_rank_grid_worker)) for grid, charges in found.items()}


def _iter_grid_assignments(account: Account, today: date) -> Iterator[tuple[str, InCharge]]:
    for term in list_appointments(account):
        if term.grid is None or Role.GRID_WORKER not in term.roles or term.is_over(today):
            continue
        yield (
            term.grid,
            InCharge(
                account_id=account.account_id,
                name=account.display_name,
                first_day=term.first_day,
                last_day=term.last_day,
                stands_in=is_stand_in(account, term, today),
            ),
        )


def is_stand_in(account: Account, term: Appointment, today: date) -> bool:
    """Return whether an appointment is for a grid other than the account's main grid.

    The main grid is determined for today, or for the first day of a future appointment.
    """
    return account.as_of(max(today, term.first_day or today)).grid != term.grid


def _rank_grid_worker(charge: InCharge) -> tuple[bool, date, str]:
    return charge.stands_in, charge.first_day or date.min, charge.name


QUERIES = (answer(ListGrids, list_grids),)
