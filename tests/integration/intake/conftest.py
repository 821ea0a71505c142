from collections.abc import Callable, Iterator

import pytest

from tests.integration.intake.district import categories, departments, places
from tests.integration.intake.running import Intake
from tests.support.patience import patient_database


@pytest.fixture
def intake(database: Callable[[str], str]) -> Iterator[Intake]:
    """Give an intake, with a database of its own, that has heard of the district."""
    connected = patient_database(database("intake"), source="intake")
    intake = Intake(connected)
    intake.tell("registry", *places(), *categories(), *departments())
    yield intake
    connected.close()
