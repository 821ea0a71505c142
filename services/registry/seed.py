"""`python -m services.registry.seed [--amendments FILE]`: loads the initial data; safe to repeat."""

import argparse
import sys
from collections.abc import Callable, Container, Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import NamedTuple

import msgspec
import sqlalchemy as sa
import structlog
from sqlalchemy import Connection

from chassis import log as logs
from chassis.config import Settings
from chassis.context import Context
from chassis.data.clock import ClockIsFixedError, refuse_moved_clock
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from services.registry import amendments, demo
from services.registry.accounts.repository import delete_credentials
from services.registry.amendments import Amendments
from services.registry.definitions import DefinitionStore
from services.registry.places import reference_data
from services.registry.places.calendar.handlers import fill_year
from services.registry.places.calendar.repository import YearStore
from services.registry.places.departments.handlers import set_standing
from services.registry.places.organisation.category import Category
from services.registry.places.organisation.community import build_bodies, build_groups
from services.registry.places.organisation.department import Department
from services.registry.places.organisation.errors import ReferenceDataError
from services.registry.places.organisation.place import Place
from services.registry.places.organisation.repository import (
    CategoryStore,
    Communities,
    DepartmentStore,
    PlaceStore,
    lock_definitions,
)
from services.registry.places.organisation.version_repository import list_changed_codes
from services.registry.places.reference_data import ReferenceData

SOURCE = "registry"
AS_REVIEWED = Amendments()
# Nobody waits for an answer, and the machine may be busy with the start of a cell.
_PATIENCE_S = 120.0
# The exit code when the reason is printed for the person who starts the cell.
REFUSED = 3
_HAS_ACCOUNT = sa.text("SELECT EXISTS (SELECT FROM account WHERE account_id = :id)")


class WrongCellError(RuntimeError):
    """The databases or the data files belong to another cell."""


class MixedCellError(WrongCellError):
    """A demo and a real district would share databases. The message is for the person who starts the cell."""


class SeedCounts(NamedTuple):
    """The number of new or changed records of each kind."""

    places: int
    departments: int
    categories: int
    years: int
    accounts: int = 0
    persons: int = 0


def seed(database: Database, *, mode: str, amended: Amendments = AS_REVIEWED) -> SeedCounts:
    """Load the template of a production cell with the cell's amendments. The template has no places.

    Raises: WrongCellError, ReferenceDataError.
    """
    data = amended.apply_to(reference_data.read_template())
    with begin_seeding(database, amended) as uow:
        if has_demo_accounts(uow.connection):
            raise MixedCellError(
                "These databases hold demo accounts, whose password is public. Start a production cell "
                "with new databases: name another folder with --cell, or another server in DATABASE_URL."
            )
        refuse_moved_clock(uow.connection, mode=mode)
        return define(data, uow)


@contextmanager
def begin_seeding(database: Database, amended: Amendments) -> Iterator[UnitOfWork]:
    """Open a unit of work, lock the reference data, and delete the credentials of removed departments."""
    with database.writing(Context.for_system()) as uow:
        lock_definitions(uow.connection)
        yield uow
        # Those without a queue were dealt with before, and may have been brought back in the browser since.
        known = uow.store(DepartmentStore).load_all()
        for code in amended.removed:
            if code in known and not known[code].browser_only:
                withdraw_department(code, uow)


def withdraw_department(code: str, uow: UnitOfWork) -> None:
    """Record that a department is removed and has no queue, and end the sign-ins of its people."""
    set_standing(code, uow, removed=True, browser_only=True)
    delete_credentials(uow.connection, departments=[code])


def has_demo_accounts(connection: Connection) -> bool:
    """Return whether the database was seeded as a demo. Accounts are closed, but never deleted."""
    return bool(connection.scalar(_HAS_ACCOUNT, {"id": demo.derive_account_id(demo.OPERATOR)}))


def define(data: ReferenceData, uow: UnitOfWork) -> SeedCounts:
    """Store all definitions in one unit of work; unchanged ones are not published again.

    Definitions that the district has edited itself are not overwritten. After the first start, the
    recommended categories are not written either, because an upgrade must not send cases to another
    department without the district's consent.
    """
    own = list_changed_codes(uow.connection)
    if uow.store(CategoryStore).load_all():
        own |= {("category", code) for code in reference_data.list_recommended_categories()}
    uow.store(YearStore).prefetch(each.year for each in data.years)
    seeded = SeedCounts(
        places=_define_all(PlaceStore, data.places, uow, kind="place", own=own),
        departments=_define_all(DepartmentStore, data.departments, uow, kind="department", own=own),
        categories=_define_all(CategoryStore, data.categories, uow, kind="category", own=own),
        years=sum(fill_year(each, uow) for each in data.years),
    )
    for body in build_bodies(data.places):
        uow.store(Communities).append(body)
    for group in build_groups(data.places):
        uow.store(Communities).append(group)
    return seeded


def _define_all[V: (Place, Department, Category)](
    stores: type[DefinitionStore[str, V]],
    definitions: Sequence[V],
    uow: UnitOfWork,
    *,
    kind: str,
    own: Container[tuple[str, str]],
) -> int:
    """Store the definitions of one kind, except those that the district has edited; count the changes."""
    store = uow.store(stores)
    values = [each for each in definitions if (kind, each.code) not in own]
    store.prefetch(each.code for each in values)
    return sum(
        store.define(each.code, each, each.to_event(), subject=f"{kind}:{each.code}") for each in values
    )


def main(arguments: Sequence[str], load: Callable[..., SeedCounts] = seed) -> int:
    """Seed the database named in the environment by calling `load`; return the exit code."""
    parser = argparse.ArgumentParser(prog="python -m services.registry.seed")
    parser.add_argument("--amendments", type=Path, help="what this cell changes of the departments")
    options = parser.parse_args(arguments)
    settings = Settings.from_env()
    logs.configure(settings.log_level, service=SOURCE)
    log = structlog.get_logger()
    database = Database(settings.database_url, source=SOURCE, timeout_s=_PATIENCE_S)
    try:
        amended = amendments.read(options.amendments)
        seeded = load(database, mode=settings.mode, amended=amended)
    except (MixedCellError, ClockIsFixedError) as error:
        print(error, file=sys.stderr)  # noqa: T201 - for whoever starts the cell
        return REFUSED
    except (WrongCellError, ReferenceDataError, msgspec.MsgspecError) as error:
        log.error("registry.not_seeded", mode=settings.mode, reason=str(error))  # noqa: TRY400 - no fault of ours
        return 1
    finally:
        database.close()
    log.info("registry.seeded", mode=settings.mode, **seeded._asdict())
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
