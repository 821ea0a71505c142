import pytest

from chassis.masking import find_numbers
from contracts.intake.erasure import Wording
from services.blackout import _WRITTEN, black_out
from services.intake.case.access.timeline_details import TEXTS


@pytest.mark.parametrize(
    "written", ["13912345678", "139-1234-5678", "１３９１２３４５６７８", "幺三九一二三四五六七八"]
)
def test_a_number_is_found_and_blacked_out_however_it_is_written(written: str) -> None:
    text = f"3号楼101，电话{written}。"
    assert find_numbers(text) == ["13912345678"]
    assert black_out(text, Wording(numbers=("13912345678",))) == text.replace(written, "█" * len(written))


@pytest.mark.parametrize(
    ("passage", "text", "left"),
    [
        ("王芳", "找王 芳或王明", "找███或王明"),
        ("Li", "LI has no light", "██ has no light"),
        (".*", "灯.*", "灯██"),
    ],
)
def test_a_passage_is_blacked_out_and_nothing_else(passage: str, text: str, left: str) -> None:
    assert black_out(text, Wording(passages=(passage,))) == left


def test_every_text_of_a_timeline_but_a_post_and_a_file_number_can_be_blacked_out() -> None:
    assert {name for _, name in TEXTS} - _WRITTEN == {"leader_post", "reference"}
