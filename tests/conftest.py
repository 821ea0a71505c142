"""What every test may ask for."""

import gc

import chassis.entrypoints  # noqa: F401 - sets eventlet up before a test imports it
from chassis.garbage import tune_garbage_collector
from tests.support.browsers import browser, playwright  # noqa: F401
from tests.support.calendar import published_until_2026  # noqa: F401
from tests.support.cells import running_cell  # noqa: F401
from tests.support.parts import pytest_addoption, pytest_collection_modifyitems  # noqa: F401
from tests.support.servers import (  # noqa: F401 - fixtures are found by their names here
    _templates,
    database,
    databases,
    postgres,
    rabbitmq,
    rabbitmq_node,
    server_cell,
    shared_database,
)
from tests.support.vote_keys import _shared_vote_keys, vote_keys  # noqa: F401


def pytest_collection_finish() -> None:
    """Collect garbage as rarely as a service does. With Python's defaults it takes a sixth of the CPU."""
    gc.collect()
    tune_garbage_collector()
