"""Handlers with which a community, or an operator, arranges cover 代管 for a grid."""

from datetime import timedelta

from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from chassis.processing.commands import CommandRoute, command
from chassis.refusal import Invalid, NotFound
from contracts.appointments import Appointment
from contracts.registry.commands.accounts import ChangeAccount
from contracts.registry.commands.cover import ArrangeCover, EndCover
from contracts.registry.views.accounts import CoverReceipt
from contracts.vocabulary import Role
from services.registry.accounts.account import Account
from services.registry.accounts.grids import is_stand_in
from services.registry.accounts.repository import AccountStore
from services.registry.accounts.staff import list_appointments
from services.registry.accounts.staff_handlers import apply_change
from services.registry.care.rounds.lookups import find_home
from services.registry.residents.people.authority import require_managed_community

_MAX_COVER_PERIOD = timedelta(days=366)
_ROLES = (Role.GRID_WORKER,)


def arrange_cover(message: ArrangeCover, uow: UnitOfWork) -> CoverReceipt:
    """Appoint a grid worker as stand-in for another grid.

    Raises: Forbidden, NotFound, Invalid, InvalidPeriod.
    """
    account, community = _load_stand_in(message, uow)
    first_day = max(message.first_day, to_local_day(uow.now))
    if not uow.principal.has(Role.OPERATOR):
        if message.last_day - first_day > _MAX_COVER_PERIOD:
            raise Invalid("cover lasts a year at most; choose an earlier last day", field="last_day")
        # A community must not give anybody the role, or prolong an appointment that ends.
        for own in (account.as_of(first_day), account.as_of(message.last_day)):
            if Role.GRID_WORKER not in own.roles or own.community != community or own.grid == message.grid:
                raise Invalid(
                    "choose somebody who works in another grid of your community on these days",
                    field="account_id",
                )
    cover = Appointment(
        roles=_ROLES, community=community, grid=message.grid, first_day=first_day, last_day=message.last_day
    )
    return _save(message, tuple(dict.fromkeys((*list_appointments(account), cover))), uow)


def end_cover(message: EndCover, uow: UnitOfWork) -> CoverReceipt:
    """Remove a stand-in's appointment; the account's history keeps it. Raises: Forbidden, NotFound."""
    account, _ = _load_stand_in(message, uow)
    others = tuple(
        each
        for each in list_appointments(account)
        if (each.roles, each.grid, each.last_day) != (_ROLES, message.grid, message.last_day)
        or not is_stand_in(account, each, to_local_day(uow.now))
    )
    if others == list_appointments(account):
        raise NotFound
    return _save(message, others, uow)


def _load_stand_in(message: ArrangeCover | EndCover, uow: UnitOfWork) -> tuple[Account, str]:
    """Return the stand-in's account and the grid's community."""
    own = None if uow.principal.has(Role.OPERATOR) else require_managed_community(uow.principal)
    place = find_home(uow.connection, message.grid)
    known = uow.store(AccountStore).get(message.account_id)
    if known is None or place is None or place.grid != message.grid or own not in {None, place.community}:
        raise NotFound
    return known.value, place.community


def _save(message: ArrangeCover | EndCover, terms: tuple[Appointment, ...], uow: UnitOfWork) -> CoverReceipt:
    change = ChangeAccount(command_id=message.command_id, account_id=message.account_id, appointments=terms)
    apply_change(change, uow)
    return CoverReceipt(grid=message.grid)


COMMANDS: tuple[CommandRoute, ...] = (command(ArrangeCover, arrange_cover), command(EndCover, end_cover))
