"""Gives each worker the same test files in every run with `--dist loadgroup`.

End-to-end tests share their worker's cell. If the next free worker took the next file, a test that trips
over what another has left behind would fail in one run and pass in the next.
"""

import os
from collections import Counter

import pytest


@pytest.hookimpl(tryfirst=True)
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    """Deal the files out in turn, those with most tests first."""
    if not config.getoption("loadgroup", default=False):
        return
    workers = int(os.environ["PYTEST_XDIST_WORKER_COUNT"])
    turns = {path: turn for turn, (path, _) in enumerate(Counter(each.path for each in items).most_common())}
    items.sort(key=lambda each: turns[each.path])
    for each in items:
        each.add_marker(pytest.mark.xdist_group(f"share-{turns[each.path] % workers}"))
