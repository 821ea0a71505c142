"""A bundle with posts and ballot boxes is recomputed from its subtotals, and says that no paper was seen."""

import json
from pathlib import Path

import pytest
from click.testing import CliRunner
from qiaotou_verifier.bundle import Bundle
from qiaotou_verifier.cli import main
from qiaotou_verifier.texts import say
from qiaotou_verifier.votes import Asked, Kept, Line, State, verify_vote

from tests.support.ballots import Object, signed_again
from tests.support.box_bundles import (
    BOX_CHANGES,
    SMALL_PARTS,
    a_committee,
    a_question,
    all_in_favour,
    with_minimum,
)
from tests.support.counted_boxes import a_counted_bundle
from tests.support.tampering import A_HASH, a_secret_bundle


def failing(content: Object) -> set[str]:
    lines = verify_vote(Bundle(content)).lines
    for language in ("zh", "en"):
        assert all(say(language, each.name, **each.values) for line in lines for each in line.texts)
    return {line.check for line in lines if line.state is State.FAILS}


def receipt_line(content: Object, kept: Kept) -> Line:
    return verify_vote(Bundle(content), Asked(receipts=(kept,))).lines[-1]


@pytest.mark.parametrize(
    ("language", "expected"),
    [
        ("en", ["director 王芳 · member 张伟", "– papers: for the boxes, sums were checked, not papers"]),
        ("zh", ["主任 王芳 · 委员 张伟", "– 纸质选票：票箱只核对了合计数，没有核对选票本身"]),
    ],
)
def test_the_report_names_each_posts_winners_and_says_that_it_checked_sums(
    tmp_path: Path, language: str, expected: list[str]
) -> None:
    path = tmp_path / "bundle.json"
    path.write_text(json.dumps(a_committee()))
    result = CliRunner().invoke(main, ["vote", str(path), "--lang", language])
    assert result.exit_code == 0, result.output
    assert [text for text in expected if text not in result.output] == []


@pytest.mark.parametrize("name", BOX_CHANGES)
def test_a_change_is_found_even_where_the_districts_own_key_signs_it(name: str) -> None:
    change, checks = BOX_CHANGES[name]
    content = a_committee()
    change(content)
    assert failing(content) == checks | {"signature"}
    assert failing(signed_again(content)) == checks


@pytest.mark.parametrize("name", SMALL_PARTS)
def test_a_small_part_is_a_fault_only_beside_another(name: str) -> None:
    made, is_allowed = SMALL_PARTS[name]
    assert failing(made()) == (set() if is_allowed else {"boxes"})


def test_whatever_governance_counts_by_box_holds() -> None:
    assert {seed: found for seed in range(300) if (found := failing(a_counted_bundle(seed)))} == {}


def test_a_receipt_is_not_checked_where_the_online_ballots_are_in_a_subtotal() -> None:
    content = a_question(all_in_favour(13, online=3))
    line = receipt_line(content, Kept(A_HASH))
    assert (line.state, line.texts[0].name) == (State.NOT_DONE, "online_in_subtotal")
    assert receipt_line(content, Kept("ab")).state is State.FAILS


def test_the_receipt_of_a_destroyed_ballot_is_explained() -> None:
    lines = [receipt_line(with_minimum(a_question(all_in_favour(13)), n), Kept(A_HASH)) for n in (3, 0)]
    assert [(each.state, each.texts[0].name) for each in lines] == [
        (State.NOT_DONE, "online_destroyed"),
        (State.FAILS, "receipt_missing"),
    ]


def test_a_receipt_is_looked_up_where_no_subtotal_has_online_ballots() -> None:
    content = a_committee()
    assert receipt_line(content, Kept(Bundle(content).receipts[0].hex())).state is State.HOLDS
    assert receipt_line(content, Kept(A_HASH)).state is State.FAILS
    assert receipt_line(a_question(all_in_favour(13)), Kept(A_HASH)).state is State.FAILS


def test_boxes_mean_nothing_in_the_first_format() -> None:
    plain = verify_vote(Bundle(a_secret_bundle()))
    with_boxes = verify_vote(Bundle(signed_again(a_secret_bundle() | {"boxes": [all_in_favour(10)]})))
    assert [line[:2] for line in with_boxes.lines] == [line[:2] for line in plain.lines]
