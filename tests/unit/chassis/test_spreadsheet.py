from datetime import UTC, datetime

import pytest

from chassis.spreadsheet import format_cell


@pytest.mark.parametrize(
    ("value", "shown"),
    [
        (None, ""),
        (True, "yes"),
        (3, "3"),
        ("0", "0"),
        ("10.5", "10.5"),
        (datetime(2026, 12, 18, 23, 30, tzinfo=UTC), "2026-12-19 07:30:00"),
        ("=1+1", "'=1+1"),
        ("-5", "'-5"),
        ("0202", "0202\t"),
        ("990303196503029019", "990303196503029019\t"),
    ],
)
def test_a_spreadsheet_shows_what_is_meant(value: object, shown: str) -> None:
    assert format_cell(value) == shown
