import pytest

from demo.district.seed import seed
from services.registry.demo import FEW_PEOPLE
from tests.integration.loop.inline_cell import SERVICES, InlineCell
from tests.integration.registry.conftest import _cheap_passwords, _keys  # noqa: F401 - found by their names
from tests.support.patience import patient_database


@pytest.fixture(scope="module")
def urls(databases):
    made = {}
    for name in (*SERVICES, "gateway"):
        databases.migrate(name)
        made[name] = databases.copy(databases.name(name), f"test_inline_{name}", owner=name)
    yield made
    for name in made:
        databases.drop(f"test_inline_{name}")


@pytest.fixture(scope="module")
def cell(urls):
    databases = {name: patient_database(urls[name], source=name, pool_size=2) for name in SERVICES}
    seed(databases["registry"], mode=FEW_PEOPLE)
    made = InlineCell(databases)
    made.deliver()
    yield made
    for each in databases.values():
        each.close()
