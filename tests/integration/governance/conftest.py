from collections.abc import Iterator

import pytest

from chassis.data.engine import Database
from ops.servers.databases import Databases
from tests.support.patience import patient_database
from tests.support.tables import empty


@pytest.fixture(scope="session")
def governance_database(databases: Databases) -> Iterator[Database]:
    databases.migrate("governance")
    url = databases.copy(databases.name("governance"), "test_governance_store", owner="governance")
    made = patient_database(url, source="governance", pool_size=2)
    yield made
    made.close()
    databases.drop("test_governance_store")


@pytest.fixture
def database(governance_database: Database) -> Database:
    """Give governance's database, emptied: quicker than a copy for every test."""
    empty(governance_database)
    return governance_database
