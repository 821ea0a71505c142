from collections.abc import Iterator

import pytest

from chassis.data.engine import Database
from ops.servers.databases import Databases
from tests.support.patience import patient_database
from tests.support.tables import empty


@pytest.fixture(scope="session")
def dispatch_database(databases: Databases) -> Iterator[Database]:
    databases.migrate("dispatch")
    url = databases.copy(databases.name("dispatch"), "test_dispatch_store", owner="dispatch")
    made = patient_database(url, source="dispatch", pool_size=2)
    yield made
    made.close()
    databases.drop("test_dispatch_store")


@pytest.fixture
def database(dispatch_database: Database) -> Database:
    """Give dispatch's database, emptied: quicker than a copy for every test."""
    empty(dispatch_database)
    return dispatch_database
