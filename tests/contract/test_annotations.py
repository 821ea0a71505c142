"""Python evaluates a class's annotations late, so a member would hide a type or module of the same name."""

import ast
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[2]
PACKAGES = ("chassis", "contracts", "demo", "gateway", "ops", "services", "tools")


def find_hidden_names(source):
    for cls in (each for each in ast.parse(source).body if isinstance(each, ast.ClassDef)):
        fields = [each for each in cls.body if isinstance(each, ast.AnnAssign)]
        members = {each.target.id for each in fields}
        members |= {each.name for each in cls.body if isinstance(each, ast.FunctionDef)}
        used = {
            name.id for each in fields for name in ast.walk(each.annotation) if isinstance(name, ast.Name)
        }
        yield from (f"{cls.name}.{name}" for name in used & members)


@pytest.mark.slow
def test_no_member_hides_a_name_that_the_fields_of_its_class_use():
    files = [file for package in PACKAGES for file in (ROOT / package).rglob("*.py")]
    assert len(files) > 1000
    assert [name for file in files for name in find_hidden_names(file.read_bytes())] == []
