"""Updates the copies of registry's data."""

from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.events import on
from contracts.categories import Flag
from contracts.registry.events import AccountOpened, CategoryDefined, PlaceDefined, RollAnswered, Tier
from contracts.vocabulary import Name
from services.notify.reference.relations import Account
from services.notify.reference.repository import (
    AccountStore,
    Category,
    CategoryStore,
    Electorate,
    Electorates,
    Grid,
    GridStore,
)


def mirror_account(event: AccountOpened, uow: UnitOfWork) -> None:
    """Store an account."""
    account = Account(
        account_id=event.account_id,
        roles=event.roles,
        community=event.community,
        grid=event.grid,
        department=event.department,
        further_grids=event.further_grids,
    )
    uow.store(AccountStore).put(account.account_id, account)


def mirror_category(event: CategoryDefined, uow: UnitOfWork) -> None:
    """Store the names of a category."""
    store = uow.store(CategoryStore)
    traits = event.traits
    new = Category(event.code, event.name_zh, event.name_en, traits.meaning, traits.has(Flag.PUBLISHABLE))
    known = store.get(event.code)
    store.put(event.code, new if known is None else known.redefine(new))


def mirror_grid(event: PlaceDefined, uow: UnitOfWork) -> None:
    """Store the name of a place that can stand as a case's grid in a message."""
    if event.tier in {Tier.STREET, Tier.COMMUNITY, Tier.GRID}:
        uow.store(GridStore).put(event.code, Grid(event.code, Name(zh=event.name_zh, en=event.name_en)))


def mirror_roll(event: RollAnswered, uow: UnitOfWork) -> None:
    """Save the electors in a chunk of a roll, without their entitlements."""
    people = sorted({person for entry in event.entries for person in entry.electors})
    uow.store(Electorates).append(Electorate(event.roll_id, event.chunk, tuple(people)))


EVENTS = (
    on(AccountOpened, mirror_account),
    on(CategoryDefined, mirror_category, loads=((CategoryStore, lambda event: event.code),)),
    on(PlaceDefined, mirror_grid),
    on(RollAnswered, mirror_roll),
)
