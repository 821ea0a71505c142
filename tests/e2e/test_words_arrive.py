"""Whatever somebody types or chooses in the loop is on the screen of the next person who needs it."""

from contextlib import ExitStack

import pytest
from playwright.sync_api import Browser

from tests.e2e.conftest import District
from tests.e2e.relaying import Relay
from tests.e2e.relays import RELAYS

pytestmark = pytest.mark.extended


@pytest.mark.parametrize("name", RELAYS)
def test_what_is_entered_reaches_whoever_needs_it(district: District, browser: Browser, name: str) -> None:
    with ExitStack() as windows:
        Relay(district, browser, windows).run(RELAYS[name])
