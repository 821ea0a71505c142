"""The shape of the source tree. The import rules are in pyproject.toml."""

from collections import Counter

from ops.cell import REPOSITORY

SOURCE = (
    "bench",
    "chassis",
    "contracts",
    "demo",
    "devtools",
    "fault",
    "gateway",
    "ops",
    "services",
    "web/src",
)
MAX_FILES = 50


def test_no_source_folder_holds_more_than_fifty_loose_files():
    files = (path for top in SOURCE for path in (REPOSITORY / top).rglob("*") if path.is_file())
    # Alembic reads a service's migrations from one folder.
    counts = Counter(path.parent for path in files if path.parent.name not in {"__pycache__", "versions"})
    assert {folder: count for folder, count in counts.items() if count > MAX_FILES} == {}
