"""Tests that move the clock have a cell apart: they leave overdue orders and messages of later days."""

import pytest

from tests.e2e.conftest import District
from tests.support.cells import own_cell, start


@pytest.fixture(scope="session")
def district(tmp_path_factory):
    with own_cell("clock") as cell:
        start(cell)
        yield District(cell, tmp_path_factory.mktemp("photos"))
