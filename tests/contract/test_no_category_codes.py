"""No rule tests the code of a standard category, since a district may use it for anything."""

import ast
import csv
import re
from collections.abc import Iterator
from pathlib import Path

ROOT = Path(__file__).parents[2]
PACKAGES = ("chassis", "contracts", "gateway", "ops", "services")
with (ROOT / "services/registry/data/categories.csv").open(encoding="utf-8-sig") as file:
    CODES = {row["code"] for row in csv.DictReader(file) if row["parent"]}
# A whole string, or one quoted inside SQL or a script. Prose puts a code in backticks.
_QUOTED = re.compile(r"""(?:^|['":])(\d{4})(?=$|['"])""")


def find_codes(text: str) -> set[str]:
    return CODES.intersection(_QUOTED.findall(text))


def iter_strings(node: ast.AST) -> Iterator[str]:
    """Yield the strings of some code, except those in the example of a route."""
    if isinstance(node, ast.Constant) and isinstance(node.value, str):
        yield node.value
    elif not (isinstance(node, ast.keyword) and node.arg == "example"):
        for child in ast.iter_child_nodes(node):
            yield from iter_strings(child)


def find_codes_in_python(source: str) -> set[str]:
    statements = (each for each in ast.parse(source).body if not is_example(each))
    return {code for each in statements for text in iter_strings(each) for code in find_codes(text)}


def is_example(node: ast.stmt) -> bool:
    return isinstance(node, ast.Assign) and "EXAMPLE" in ast.unparse(node.targets[0])


def test_a_code_is_found_in_a_comparison_and_in_sql_but_not_in_an_example() -> None:
    source = """
is_hidden = code == "0702"
sql = "WHERE category = '0402'"
route(example={"category": "0202"})
"""
    assert find_codes_in_python(source) == {"0702", "0402"}


def test_the_services_know_no_code() -> None:
    found = {
        str(path.relative_to(ROOT)): codes
        for package in PACKAGES
        for path in (ROOT / package).rglob("*.py")
        if {"migrations", "migration_helpers"}.isdisjoint(path.parts)
        if (codes := find_codes_in_python(path.read_text("utf-8")))
    }
    assert found == {}
