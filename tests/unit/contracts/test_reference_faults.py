"""Every refusal of reference data can be said in Chinese."""

import ast
import re
from string import Formatter

import pytest

from contracts.details import format_detail
from contracts.reference_faults import REASONS
from ops.cell import REPOSITORY

ERRORS = re.compile(
    "(ReferenceData|Misplaced|Unclassifiable|InvalidDepartment|UnpublishedYear|UnreadableYear)Error"
)


def calls():
    for path in (REPOSITORY / "services" / "registry").rglob("*.py"):
        for node in ast.walk(ast.parse(path.read_text("utf-8"))):
            if isinstance(node, ast.Call) and isinstance(node.func, ast.Name):
                yield node.func.id, node


def given_to(call):
    """Yield the names of a call's values; two functions give one value in both languages."""
    bilingual = {
        "_name_purposes": ("purpose", "purpose_zh"),
        "_name_procedure": ("procedure", "procedure_zh"),
    }
    for each in call.keywords:
        yield from (each.arg,) if each.arg else bilingual[each.value.func.id]


def test_every_error_names_a_reason_and_gives_the_values_of_its_texts():
    used = set()
    for name, call in calls():
        assert name != "InvalidReference" or any(each.arg == "row" for each in call.keywords), ast.unparse(
            call
        )
        if ERRORS.fullmatch(name):
            why = call.args[1].value
            needed = {field for _, field, _, _ in Formatter().parse("".join(REASONS[why])) if field}
            assert needed == set(given_to(call)), ast.unparse(call)
            used.add(why)
    assert used == set(REASONS)


@pytest.mark.parametrize(
    ("fields", "said"),
    [
        (
            {"item": "c01-g91", "row": 4, "why": "parent_missing", "tier": "community"},
            "第4行（c01-g91）：上级编码须是已有的社区，请核对",
        ),
        ({"item": "the file", "why": "too_large", "most_mb": 5}, "文件：超过5 MB，请按社区分成几个文件"),
        ({"item": "row 3", "why": "code_missing"}, "第3行：没有填写编码"),
    ],
)
def test_the_chinese_text_says_where_and_what(fields, said):
    assert format_detail("unfit_reference", "in English", fields, chinese=True) == said
