import pytest

from tests.integration.registry.conftest import _cheap_passwords, _keys  # noqa: F401 - found by their names
from tests.integration.reorganisation.town import SERVICES, Town
from tests.support.patience import patient_database


@pytest.fixture(scope="module")
def three(databases):
    made = {}
    for service in SERVICES:
        databases.migrate(service)
        url = databases.copy(databases.name(service), f"test_reorganising_{service}", owner=service)
        made[service] = patient_database(url, source=service, pool_size=2)
    yield made
    for service, database in made.items():
        database.close()
        databases.drop(f"test_reorganising_{service}")


@pytest.fixture
def town(three):
    return Town(three)
