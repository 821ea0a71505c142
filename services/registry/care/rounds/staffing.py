"""Who looks after a grid today."""

from collections.abc import Iterable
from datetime import date
from uuid import UUID

from sqlalchemy import Connection

from chassis.data.clock import cell_now
from chassis.local_time import to_local_day
from contracts.vocabulary import Role
from services.registry.accounts.account import Account
from services.registry.accounts.grids import group_workers_by_grid
from services.registry.accounts.staff_reads import list_open_accounts
from services.registry.care.rounds.commitment import Commitment


def load_workers(connection: Connection) -> dict[str, list[UUID]]:
    """Return today's grid workers and stand-ins by grid."""
    return group_present_workers(list_open_accounts(connection), to_local_day(cell_now(connection)))


def group_present_workers(staff: Iterable[Account], today: date) -> dict[str, list[UUID]]:
    """Return those of the `staff` who are grid workers or stand-ins today, by grid."""
    return {
        grid: [each.account_id for each in charges if (each.first_day or today) <= today]
        for grid, charges in group_workers_by_grid(staff, today).items()
    }


def is_in_charge(
    account_id: UUID | None, commitment: Commitment, staff: Iterable[Account], day: date
) -> bool:
    """Return whether one of the `staff` is a worker of a commitment's grid, or a clerk of its community."""
    accounts = [each for each in staff if each.account_id == account_id]
    charges = group_workers_by_grid(accounts, day).get(commitment.grid, ())
    if any((each.first_day or day) <= day for each in charges):
        return True
    posts = (each.as_of(day) for each in accounts)
    return any(Role.CLERK in post.roles and post.community == commitment.community for post in posts)
