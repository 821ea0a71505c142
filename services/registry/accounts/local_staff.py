"""Tells intake the names of each place's local staff, so that it can hold reports that name them."""

from collections import defaultdict

from sqlalchemy import Connection

from chassis.context import Context
from chassis.data.engine import Database
from contracts.registry.events import LocalStaffChanged
from contracts.vocabulary import Role
from services.registry.accounts.repository import AccountStore, LocalStaff
from services.registry.places.organisation.areas import load_areas
from services.staff_names import SealedStaff, open_names, seal_names

# The condition of the index `account_local_staff`.
_IN_OFFICE = "WHERE closed_at IS NULL AND roles ?| '{grid_worker,clerk,committee}'"
_IN_DEPARTMENTS = "WHERE closed_at IS NULL AND roles ? 'department'"


def publish_staff_names(database: Database) -> None:
    """Publish the names of each place's staff, if they differ from those last published."""
    with database.reading() as connection:
        present = _list_names_by_place(connection)
        published = {
            each.value.code: open_names(each.value.code, each.value.sealed_names)
            for each in LocalStaff.read(connection, "", {})
        }
    changed = sorted(code for code in {*present, *published} if present.get(code, ()) != published.get(code))
    if not changed:
        return
    with database.writing(Context.for_system()) as uow:
        store = uow.store(LocalStaff)
        store.prefetch(changed)
        for code in changed:
            sealed = seal_names(code, present.get(code, ()))
            event = LocalStaffChanged(code=code, sealed_names=sealed)
            store.announce(code, SealedStaff(code=code, sealed_names=sealed), event, subject=f"staff:{code}")


def _list_names_by_place(connection: Connection) -> dict[str, tuple[str, ...]]:
    """Return the sorted names of grids' workers, communities' clerks and committees, and streets' staff."""
    names = defaultdict(set)
    for account, _ in AccountStore.read(connection, _IN_OFFICE, {}):
        places = [account.grid, *account.further_grids] if Role.GRID_WORKER in account.roles else []
        if Role.CLERK in account.roles or Role.COMMITTEE in account.roles:
            places.append(account.community)
        for code in filter(None, places):
            names[code].add(account.display_name)
    areas = load_areas(connection)
    officers = AccountStore.read(connection, _IN_DEPARTMENTS, {}) if areas else []
    for account, _ in officers:
        if area := areas.get(account.department or ""):
            street, *_communities = area
            names[street].add(account.display_name)
    return {code: tuple(sorted(each)) for code, each in names.items()}
