"""`--in-part NAME` keeps the tests that `tools/testing/parts.py` assigns to that part."""

import pytest

from tools.testing import parts


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--in-part", metavar="NAME", help="run only the tests of this part")


def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    if not (name := config.getoption("in_part")):
        return
    files, kept = parts.group_files_by_part(config.rootpath), []
    for item in items:
        file = item.path.relative_to(config.rootpath)
        part = parts.find_part(file, {mark.name for mark in item.iter_markers()})
        if str(file) not in files[part]:
            raise pytest.UsageError(f"No part would run {item.nodeid}: spell out its marks in its own file.")
        if part.name == name:
            kept.append(item)
    items[:] = kept
