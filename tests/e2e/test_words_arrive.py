"""Whatever somebody types or chooses in the loop reaches the next person who needs it."""

import pytest

from tests.e2e.conftest import District
from tests.e2e.relaying import Relay
from tests.e2e.relays import RELAYS

pytestmark = pytest.mark.extended


@pytest.mark.parametrize("name", RELAYS)
def test_what_is_entered_reaches_whoever_needs_it(district: District, name: str) -> None:
    Relay(district).run(RELAYS[name])
