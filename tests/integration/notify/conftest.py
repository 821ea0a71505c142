from collections.abc import Iterator

import pytest

from chassis.data.engine import Database
from ops.servers.databases import Databases
from tests.support.patience import patient_database
from tests.support.tables import empty


@pytest.fixture(scope="session")
def notify_database(databases: Databases) -> Iterator[Database]:
    databases.migrate("notify")
    url = databases.copy(databases.name("notify"), "test_notify_store", owner="notify")
    made = patient_database(url, source="notify", pool_size=2)
    yield made
    made.close()
    databases.drop("test_notify_store")


@pytest.fixture
def database(notify_database: Database) -> Database:
    """Give notify's database, emptied: quicker than a copy for every test."""
    empty(notify_database)
    return notify_database
