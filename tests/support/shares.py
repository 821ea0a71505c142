"""`--share 2/3` runs the second third of the test files, the same ones in every run.

End-to-end tests share a cell. If the next free worker took the next file, a test that trips over what
another has left behind would fail in one run and pass in the next.
"""

from collections import Counter

import pytest


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--share", metavar="N/OF", help="run only this share of the test files")


@pytest.hookimpl(trylast=True)
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    """Deal the files out in turn, those with most tests first."""
    if share := config.getoption("share"):
        number, shares = map(int, share.split("/"))
        paths = [path for path, _ in Counter(each.path for each in items).most_common()]
        items[:] = [each for path in paths[number - 1 :: shares] for each in items if each.path == path]
