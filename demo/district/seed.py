"""`python -m demo.district.seed [--amendments FILE]`: seeds a demo or test cell. Idempotent."""

import sys
from collections.abc import Sequence
from functools import partial

import sqlalchemy as sa
from msgspec.structs import replace
from sqlalchemy import Connection

from chassis.config import Settings
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from contracts.registry.events import Tier
from contracts.registry.views.people import Relation
from demo.district import before_reform, people
from demo.district.accounts import DemoAccount, iter_demo_accounts
from demo.district.calendar import settle_years
from demo.district.company import COMPANY
from demo.district.streets import OFFICES, add_streets
from services.registry import demo
from services.registry.accounts.account import Account, check_account
from services.registry.accounts.handlers import define_account, load_posting
from services.registry.accounts.passwords import get_password_hasher
from services.registry.accounts.repository import (
    AccountStore,
    Credential,
    CredentialStore,
)
from services.registry.amendments import Amendments
from services.registry.places import reference_data
from services.registry.places.district.repository import load_district
from services.registry.places.outlines.handlers import seed_demo_outlines
from services.registry.places.reference_data import ReferenceData
from services.registry.residents.people.repository import PersonStore, ResidenceStore, are_known
from services.registry.residents.property.buildings import BuildingRecords
from services.registry.residents.property.repository import OrganisationStore, Ownerships, UnitStore
from services.registry.residents.property.unit import derive_organisation_id
from services.registry.seed import (
    AS_REVIEWED,
    MixedCellError,
    SeedCounts,
    WrongCellError,
    begin_seeding,
    define,
    has_demo_accounts,
    main,
)

_HAS_ACCOUNTS = sa.text("SELECT EXISTS (SELECT FROM account)")


def seed(
    database: Database, *, mode: str, district: str = "", amended: Amendments = AS_REVIEWED
) -> SeedCounts:
    """Load the reference data with the demo's accounts, outlines and residents.

    Raises: WrongCellError, ReferenceDataError.
    """
    data = amended.apply_to(reference_data.read())
    if district not in ("", data.district):
        raise WrongCellError(f"the data files are of the district {data.district}")
    data = data._replace(places=add_streets(data.places), departments=[*data.departments, COMPANY, *OFFICES])
    accounts = list(iter_demo_accounts(data.places, data.departments))
    if amended.before_reform:
        accounts = list(before_reform.iter_old_accounts(accounts, data.places))
        data = data._replace(places=before_reform.list_old_places(data.places))
    accounts = [each for each in accounts if each.account.department not in amended.removed]
    with begin_seeding(database, amended) as uow:
        _refuse_real_district(uow.connection, mode=mode)
        if mode != demo.FEW_PEOPLE:
            data = data._replace(years=settle_years(data.years, to_local_day(uow.now)))
        seeded = define(_apply_own_code(data, uow.connection), uow)._replace(
            accounts=define_accounts(accounts, uow)
        )
        seed_demo_outlines(uow)
        return seeded._replace(persons=_add_residents(data, uow, few=mode == demo.FEW_PEOPLE))


def _apply_own_code(data: ReferenceData, connection: Connection) -> ReferenceData:
    """Return the data with the district's code replaced by the one that an operator has set, if any."""
    code, given = load_district(connection).code, data.district
    if code in (None, given):
        return data
    below = [each for each in data.places if each.code != given]
    return data._replace(
        places=[replace(each, parent=code) if each.parent == given else each for each in below]
    )


def _refuse_real_district(connection: Connection, *, mode: str) -> None:
    """Check that demo accounts are never added to a real district. Raises: MixedCellError."""
    if mode not in demo.MODES or (connection.scalar(_HAS_ACCOUNTS) and not has_demo_accounts(connection)):
        raise MixedCellError(
            "These databases hold the accounts of a real district, and a demo would open them to everybody. "
            "Start the cell with --mode production."
        )


def define_accounts(accounts: Sequence[DemoAccount], uow: UnitOfWork) -> int:
    """Store accounts with the demo's password; return how many were new or changed."""
    uow.store(AccountStore).prefetch(each.account.account_id for each in accounts)
    logins = uow.store(CredentialStore)
    logins.prefetch(each.login for each in accounts)
    without = [each for each in accounts if logins.get(each.login) is None]
    password_hash = get_password_hasher().hash(demo.PASSWORD) if without else ""
    for each in without:
        logins.put(each.login, Credential(each.account.account_id, password_hash))
    untouched = [each.account for each in accounts if not _is_administered(each.account, uow)]
    for account in untouched:
        check_account(account, load_posting(account, uow))
    return sum(define_account(_keep_stored_name(account, uow), uow) for account in untouched)


def _keep_stored_name(account: Account, uow: UnitOfWork) -> Account:
    """Return a demo account under the name that the cell already knows it by."""
    known = uow.store(AccountStore).get(account.account_id)
    return account if known is None else replace(account, display_name=known.value.display_name)


def _is_administered(account: Account, uow: UnitOfWork) -> bool:
    """Return whether an operator or a reorganisation has changed or closed a demo account."""
    known = uow.store(AccountStore).get(account.account_id)
    if known is None:
        return False
    has_moved = known.value.community not in (None, account.community)
    return has_moved or bool(known.value.appointments) or known.value.closed_at is not None


def _add_residents(data: ReferenceData, uow: UnitOfWork, *, few: bool) -> int:
    """Add the residents of a demo cell. Existing residents are left alone, because they may have moved."""
    beginnings = people.FEW if few else ("",)
    places = [
        each for each in data.places if each.tier is Tier.HOUSEHOLD and each.code.startswith(beginnings)
    ]
    visitor = people.find_visitor(places)
    family = [visitor] if few else [visitor, people.make_visitors_mother(visitor)]
    residents = [] if are_known(uow.connection, [visitor.person.person_id]) else family
    first = [people.derive_person_id(each.code, Relation.HEAD) for each in places[:1]]
    homes = [] if are_known(uow.connection, first) else list(people.iter_homes(places))
    residents += [resident for home in homes for resident in home.residents]
    residents += [] if few else people.iter_minors(homes, to_local_day(uow.now))
    uow.store(OrganisationStore).put(derive_organisation_id(people.LANDLORD), people.LANDLORD)
    for record in people.iter_building_records(to_local_day(uow.now)) if homes else ():
        uow.store(BuildingRecords).put(record.record_id, record)
    for home in homes:
        uow.store(UnitStore).put(home.unit.unit_id, home.unit)
        for ownership in home.ownerships:
            uow.store(Ownerships).append(ownership)
    for person, residence in ((each.person, each.residence) for each in residents):
        uow.store(PersonStore).put(person.person_id, person)
        if residence is not None:
            uow.store(ResidenceStore).put(person.person_id, residence)
    return len(residents)


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:], partial(seed, district=Settings.from_env().district)))
