from collections.abc import Callable, Iterator

import pytest

from chassis.data.engine import Database
from demo.district.seed import seed as seed_demo
from ops.servers.databases import Databases
from services.registry.accounts.passwords import get_password_hasher
from services.registry.residents.people.settings import get_person_settings
from tests.integration.registry.delivering import box  # noqa: F401 - a fixture is found by its name here
from tests.support.patience import patient_database
from tests.support.places import seed_with_places
from tests.support.tables import empty

REFERENCE = {
    "place",
    "department",
    "category",
    "calendar_year",
    "community_body",
    "resident_group",
    "grouped_household",
}


@pytest.fixture(autouse=True, scope="session")
def _cheap_passwords() -> Iterator[None]:
    """Let a hash cost next to nothing."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("QIAOTOU_ARGON2", "1,8,1")
        get_password_hasher.cache_clear()
        yield
    get_password_hasher.cache_clear()


@pytest.fixture(autouse=True, scope="session")
def _keys() -> Iterator[None]:
    """Let this process seal persons, and take the numbers of a demonstration."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("QIAOTOU_SEALING_KEYS", f"1:{'1' * 64}")
        patch.setenv("QIAOTOU_INDEX_KEY", "a" * 64)
        patch.setenv("QIAOTOU_STAFF_KEY", "b" * 64)
        patch.setenv("QIAOTOU_MODE", "test")
        get_person_settings.cache_clear()
        yield
    get_person_settings.cache_clear()


@pytest.fixture(scope="session")
def registry_database(databases: Databases) -> Iterator[Database]:
    yield from _copied(databases, "test_registry_store")


@pytest.fixture(scope="session")
def estate_database(databases: Databases) -> Iterator[Database]:
    for made in _copied(databases, "test_registry_estate"):
        seed_with_places(made)
        yield made


@pytest.fixture
def database(registry_database: Database) -> Database:
    """Give registry's database, emptied: quicker than a copy for every test."""
    empty(registry_database)
    return registry_database


@pytest.fixture(scope="session")
def _seeded(databases: Databases) -> Iterator[Callable[[str], str]]:
    """Call it with a mode for the name of a database as the first start of such a cell leaves it."""
    made: dict[str, str] = {}

    def seeded(mode: str) -> str:
        if mode not in made:
            made[mode] = f"test_registry_{mode}"
            databases.migrate("registry")
            url = databases.copy(databases.name("registry"), made[mode], owner="registry")
            database = patient_database(url, source="registry", pool_size=1)
            if mode == "production":
                seed_with_places(database)
            else:
                seed_demo(database, mode=mode)
            # PostgreSQL copies no database that is in use.
            database.close()
        return made[mode]

    yield seeded
    for name in made.values():
        databases.drop(name)


@pytest.fixture
def founded(databases: Databases, _seeded: Callable[[str], str]) -> Iterator[Database]:
    """Give a registry of a production cell that has the places of the demo."""
    yield from _copied(databases, "test_registry_founded", of=_seeded("production"))


@pytest.fixture
def staffed(databases: Databases, _seeded: Callable[[str], str]) -> Iterator[Database]:
    """Give a registry with its places, departments and demo accounts."""
    yield from _copied(databases, "test_registry_staffed", of=_seeded("test"))


@pytest.fixture
def estate(estate_database: Database) -> Database:
    """Give a registry with the places of the district, in which nobody lives yet."""
    empty(estate_database, but=REFERENCE)
    return estate_database


def _copied(databases: Databases, name: str, *, of: str | None = None) -> Iterator[Database]:
    if of is None:
        databases.migrate("registry")
    url = databases.copy(of or databases.name("registry"), name, owner="registry")
    made = patient_database(url, source="registry", pool_size=8)
    yield made
    made.close()
    databases.drop(name)
