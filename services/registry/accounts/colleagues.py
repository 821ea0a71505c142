"""Who works with somebody: the colleagues to whom a case can be handed over, and the names of others."""

from collections.abc import Iterable

from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.local_time import local_day
from chassis.principal import Principal
from chassis.processing.queries import answer
from chassis.refusal import Forbidden, Invalid
from contracts.intake.views.notes import Colleague, Colleagues
from contracts.registry.queries.accounts import ListColleagues, NameColleagues
from contracts.vocabulary import Role
from services.registry.accounts import staff_reads
from services.registry.accounts.account import Account

MOST_NAMED = 100
_OF_DISTRICT = frozenset({Role.DISPATCHER, Role.ARCHIVIST, Role.INSPECTOR})
_OF_COMMUNITY = frozenset({Role.CLERK, Role.COMMITTEE})


def colleagues(database: Database, principal: Principal, query: ListColleagues) -> Colleagues:
    """Return who works at a place today, without the caller. Raises: Forbidden."""
    _check_staff(principal)
    with database.reading() as connection:
        today = local_day(cell_now(connection))
        found = [account.on(today) for account in staff_reads.open_accounts(connection)]
    return _named(
        each
        for each in found
        if each.account_id != principal.account and works_at(each, query.community, query.grid)
    )


def name_colleagues(database: Database, principal: Principal, query: NameColleagues) -> Colleagues:
    """Return the names of accounts of staff, as far as they exist. Raises: Forbidden, Invalid."""
    _check_staff(principal)
    if len(query.account_ids) > MOST_NAMED:
        raise Invalid(field="account_ids")
    with database.reading() as connection:
        return _named(staff_reads.accounts_of(connection, query.account_ids))


def works_at(account: Account, community: str, grid: str) -> bool:
    """Return whether somebody works for the whole district, or at this place."""
    roles = frozenset(account.roles)
    return (
        bool(roles & _OF_DISTRICT)
        or (bool(roles & _OF_COMMUNITY) and account.community == community)
        or (Role.GRID_WORKER in roles and grid in (account.grid, *account.further_grids))
    )


def _check_staff(principal: Principal) -> None:
    if not principal.has(*_OF_DISTRICT, *_OF_COMMUNITY, Role.GRID_WORKER, Role.OPERATOR):
        raise Forbidden("only staff can see who their colleagues are")


def _named(accounts: Iterable[Account]) -> Colleagues:
    items = (
        Colleague(account_id=each.account_id, name=each.display_name, roles=each.roles) for each in accounts
    )
    return Colleagues(items=tuple(sorted(items, key=lambda each: (each.name, each.account_id))))


QUERIES = (answer(ListColleagues, colleagues), answer(NameColleagues, name_colleagues))
