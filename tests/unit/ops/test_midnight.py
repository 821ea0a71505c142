"""A run may pass midnight between importing a test and running it."""

import re
from pathlib import Path

TESTS = Path(__file__).parents[2]
DAY_AT_IMPORT = re.compile(
    r"^\w+ = (?:to_local_day\(datetime\.now\(|datetime\.now\(\w+\)\.date\(\))"
    r"|^(\w+) = datetime\.now\(\w+\)$(?s:.*)\b(?:to_local_day\(\1\)|\1\.date\(\))",
    re.MULTILINE,
)


def test_no_test_takes_the_day_of_its_import_for_today():
    assert [each.name for each in TESTS.rglob("*.py") if DAY_AT_IMPORT.search(each.read_text("utf-8"))] == []
