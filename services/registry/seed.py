"""`python -m services.registry.seed [--amendments FILE]`: loads the initial data. Can be repeated."""

import argparse
import sys
from collections.abc import Container, Sequence
from pathlib import Path
from typing import NamedTuple, TypeVar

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
from chassis.principal import the_system
from contracts.envelope import uuid7
from contracts.registry.events import Tier
from contracts.registry.views.people import Relation
from services.registry import amendments, before_reform, demo, demo_people
from services.registry.accounts.account import Account, check
from services.registry.accounts.handlers import define_account, posting_of
from services.registry.accounts.passwords import passwords
from services.registry.accounts.repository import (
    AccountStore,
    Credential,
    CredentialStore,
    end_sign_ins,
)
from services.registry.amendments import Amendments
from services.registry.definitions import DefinitionStore
from services.registry.demo import DemoAccount
from services.registry.places import reference_data
from services.registry.places.calendar.handlers import fill_year
from services.registry.places.calendar.repository import YearStore
from services.registry.places.organisation.category import Category
from services.registry.places.organisation.community import bodies_of, groups_of
from services.registry.places.organisation.department import Department
from services.registry.places.organisation.errors import ReferenceDataError
from services.registry.places.organisation.place import Place
from services.registry.places.organisation.repository import (
    CategoryStore,
    Communities,
    DepartmentStore,
    PlaceStore,
    define_alone,
)
from services.registry.places.organisation.version_repository import changed_codes
from services.registry.places.outlines.handlers import outline_demo
from services.registry.places.reference_data import ReferenceData
from services.registry.residents.people.repository import PersonStore, ResidenceStore, are_known
from services.registry.residents.property.repository import OrganisationStore, Ownerships, UnitStore
from services.registry.residents.property.unit import organisation_id_of

SOURCE = "registry"
AS_REVIEWED = Amendments()
# Nobody waits for an answer, and the machine may be busy with the start of a cell.
_PATIENCE_S = 120.0
# The exit code when the reason is printed for the person who starts the cell.
REFUSED = 3
V = TypeVar("V", Place, Department, Category)
_WHOSE = sa.text("SELECT EXISTS (SELECT FROM account), EXISTS (SELECT FROM account WHERE account_id = :demo)")


class WrongCellError(RuntimeError):
    """The databases or the data files belong to another cell."""


class MixedCellError(WrongCellError):
    """A demo and a real district would share databases. The message is for the person who starts the cell."""


class Seeded(NamedTuple):
    """How many of each kind were new or changed."""

    places: int
    departments: int
    categories: int
    years: int
    accounts: int
    persons: int = 0


def seed(database: Database, *, mode: str, district: str, amended: Amendments = AS_REVIEWED) -> Seeded:
    """Load the reference data with the cell's amendments and, in demo and test cells, the demo accounts.

    Raises: WrongCellError, ReferenceDataError.
    """
    data = amended.applied_to(reference_data.read())
    if data.district != district:
        raise WrongCellError(f"the data files are of the district {data.district}")
    accounts = list(demo.demo_accounts(data.places, data.departments))
    if amended.before_reform and mode in demo.MODES:
        accounts = list(before_reform.accounts(accounts, data.places))
        data = data._replace(places=before_reform.places(data.places))
    context = Context(principal=the_system(), correlation_id=str(uuid7()))
    with database.writing(context) as uow:
        define_alone(uow.connection)
        end_sign_ins(uow.connection, departments=amended.removed)
        if mode in demo.MODES:
            refuse_real_accounts(uow.connection)
            seeded = define(data, list(amended.still_there(accounts)), uow)
            outline_demo(uow)
            return seeded._replace(persons=_settle(data, uow, few=mode == demo.FEW_PEOPLE))
        refuse_demo_accounts(accounts, uow)
        refuse_moved_clock(uow.connection, mode=mode)
        return define(data, (), uow)


def define(data: ReferenceData, accounts: Sequence[DemoAccount], uow: UnitOfWork) -> Seeded:
    """Store all definitions in one unit of work; unchanged ones are not published again.

    What the district has changed itself stays as it is.
    """
    own = changed_codes(uow.connection)
    uow.store(YearStore).prefetch(each.year for each in data.years)
    seeded = Seeded(
        places=_define(PlaceStore, data.places, uow, kind="place", own=own),
        departments=_define(DepartmentStore, data.departments, uow, kind="department", own=own),
        categories=_define(CategoryStore, data.categories, uow, kind="category", own=own),
        years=sum(fill_year(each, uow) for each in data.years),
        accounts=_define_accounts(accounts, uow),
    )
    for body in bodies_of(data.places):
        uow.store(Communities).append(body)
    for group in groups_of(data.places):
        uow.store(Communities).append(group)
    return seeded


def _define(
    stores: type[DefinitionStore[str, V]],
    given: Sequence[V],
    uow: UnitOfWork,
    *,
    kind: str,
    own: Container[tuple[str, str]],
) -> int:
    store = uow.store(stores)
    values = [each for each in given if (kind, each.code) not in own]
    store.prefetch(each.code for each in values)
    return sum(store.define(each.code, each, each.event(), subject=f"{kind}:{each.code}") for each in values)


def refuse_demo_accounts(accounts: Sequence[DemoAccount], uow: UnitOfWork) -> None:
    """Check that there are no accounts with the public demo password. Raises: MixedCellError."""
    uow.store(AccountStore).prefetch(each.account.account_id for each in accounts)
    if any(uow.store(AccountStore).get(each.account.account_id) is not None for each in accounts):
        raise MixedCellError(
            "These databases hold demo accounts, whose password is public. Start a production cell "
            "with new databases: name another folder with --cell, or another server in DATABASE_URL."
        )


def refuse_real_accounts(connection: Connection) -> None:
    """Check that demo accounts are never added to those of a real district. Raises: MixedCellError."""
    anybody, demos = connection.execute(_WHOSE, {"demo": demo.account_id_of(demo.OPERATOR)}).one()
    if anybody and not demos:
        raise MixedCellError(
            "These databases hold the accounts of a real district, and a demo would open them to everybody. "
            "Start the cell with --mode production."
        )


def _define_accounts(accounts: Sequence[DemoAccount], uow: UnitOfWork) -> int:
    uow.store(AccountStore).prefetch(each.account.account_id for each in accounts)
    logins = uow.store(CredentialStore)
    logins.prefetch(each.login for each in accounts)
    without = [each for each in accounts if logins.get(each.login) is None]
    password_hash = passwords().hash(demo.PASSWORD) if without else ""
    for each in without:
        logins.put(each.login, Credential(each.account.account_id, password_hash))
    untouched = [each.account for each in accounts if not _is_administered(each.account, uow)]
    for account in untouched:
        check(account, posting_of(account, uow))
    return sum(define_account(account, uow) for account in untouched)


def _is_administered(account: Account, uow: UnitOfWork) -> bool:
    """Return whether an operator or a reorganisation has changed or closed a demo account."""
    known = uow.store(AccountStore).get(account.account_id)
    if known is None:
        return False
    has_moved = known.value.community not in (None, account.community)
    return has_moved or bool(known.value.appointments) or known.value.closed_at is not None


def _settle(data: ReferenceData, uow: UnitOfWork, *, few: bool) -> int:
    """Add the residents of a demo cell, unless they exist: some may have moved since."""
    beginnings = demo_people.FEW if few else ("",)
    places = [
        each for each in data.places if each.tier is Tier.HOUSEHOLD and each.code.startswith(beginnings)
    ]
    visitor = demo_people.visitor_of(places)
    people = [] if are_known(uow.connection, [visitor.person.person_id]) else [visitor]
    first = [demo_people.person_id_of(each.code, Relation.HEAD) for each in places[:1]]
    homes = [] if are_known(uow.connection, first) else list(demo_people.homes(places))
    people += [resident for home in homes for resident in home.residents]
    uow.store(OrganisationStore).put(organisation_id_of(demo_people.LANDLORD), demo_people.LANDLORD)
    for home in homes:
        uow.store(UnitStore).put(home.unit.unit_id, home.unit)
        for ownership in home.ownerships:
            uow.store(Ownerships).append(ownership)
    for person, residence in ((each.person, each.residence) for each in people):
        uow.store(PersonStore).put(person.person_id, person)
        if residence is not None:
            uow.store(ResidenceStore).put(person.person_id, residence)
    return len(people)


def main(arguments: Sequence[str]) -> int:
    """Seed the database that the environment names; return the exit code."""
    parser = argparse.ArgumentParser(prog="python -m services.registry.seed")
    parser.add_argument("--amendments", type=Path, help="what this cell changes of the departments")
    given = parser.parse_args(arguments)
    settings = Settings.from_env()
    logs.configure(settings.log_level, service=SOURCE)
    log = structlog.get_logger()
    database = Database(settings.database_url, source=SOURCE, timeout_s=_PATIENCE_S)
    try:
        amended = amendments.read(given.amendments)
        seeded = seed(database, mode=settings.mode, district=settings.district, amended=amended)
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
