"""The shape of the source tree. The import rules are in pyproject.toml."""

from collections import Counter

import pytest

from ops.cell import REPOSITORY

SOURCE = ("chassis", "contracts", "demo", "gateway", "ops", "services", "tools", "web/src")
MAX_FILES = 50
# Tests of several services together.
ACROSS_FOLDERS = {"changes", "features", "loop", "reorganisation"}


def test_no_source_folder_holds_more_than_fifty_loose_files():
    files = (path for top in SOURCE for path in (REPOSITORY / top).rglob("*") if path.is_file())
    # Alembic reads a service's migrations from one folder.
    counts = Counter(path.parent for path in files if path.parent.name not in {"__pycache__", "versions"})
    assert {folder: count for folder, count in counts.items() if count > MAX_FILES} == {}


@pytest.mark.parametrize("level", ["unit", "integration"])
def test_the_folders_of_tests_mirror_the_source(level):
    tests = REPOSITORY / "tests" / level
    folders = {path.parent.relative_to(tests) for path in tests.rglob("test_*.py")}
    with_source = {
        each for each in folders if (REPOSITORY / each).is_dir() or (REPOSITORY / "services" / each).is_dir()
    }
    assert {str(each) for each in folders - with_source} <= ACROSS_FOLDERS
