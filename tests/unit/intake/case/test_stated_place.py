"""The answer to where a danger is becomes its address."""

import pytest

from contracts.limits import MAX_PLACE_LENGTH
from services.intake.case.steps.placing import add_stated_place


@pytest.mark.parametrize(
    ("address", "text", "expected"),
    [
        ("", "具体位置：5号楼\n2单元", "5号楼 2单元"),
        ("", "Exact place: Block 5", "Block 5"),
        ("3号楼", "具体位置：5号楼", "3号楼"),
        ("", "味道更大了", ""),
        ("", "具体位置：" + "东" * (MAX_PLACE_LENGTH + 1), ""),
    ],
)
def test_a_stated_place_fills_only_an_address_that_is_missing(address, text, expected):
    assert add_stated_place(address, text) == expected
