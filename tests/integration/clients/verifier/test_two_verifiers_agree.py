"""The browser's verifier and `qiaotou-verify` find the same in every bundle. They share no code."""

import json
import subprocess
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest
from qiaotou_verifier.bundle import Bundle, read
from qiaotou_verifier.files import Unreadable
from qiaotou_verifier.votes import Asked, Kept, State, verify_vote

from gateway.web_client import DIST
from tests.support.ballots import (
    KEY,
    Object,
    a_bundle,
    a_secret_vote,
    an_election,
    an_open_vote,
    public_of,
    signed_again,
)
from tests.support.box_bundles import BOX_CHANGES, SMALL_PARTS, a_committee, a_question, all_in_favour
from tests.support.counted_boxes import a_counted_bundle
from tests.support.large_bundle import make_bundle
from tests.support.tampering import (
    A_HASH,
    AMBIGUOUS,
    CHANGES,
    EARLIER,
    ELECTION,
    UNDECIDED,
    a_secret_bundle,
    an_open_bundle,
    corrected,
)

pytestmark = pytest.mark.slow

KNOWN = {"key": public_of(KEY)}
PRINTED = {"root": "root", "digest": "digest", "roll_root": "rollRoot", "rule_hash": "ruleHash"}
STATES = {State.HOLDS: "agrees", State.FAILS: "differs", State.NOT_DONE: "skipped"}
Recount = Callable[..., dict[str, Any]]


@pytest.fixture(scope="module")
def recount() -> Iterator[Recount]:
    """Return the browser's verifier as it is built, running in Node.js."""
    (script,) = DIST.glob("assets/*/counter-*.js")
    command = ["node", str(Path(__file__).with_name("worker.mjs")), str(script)]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, encoding="utf-8") as node:

        def call(text: str, **known: Any) -> dict[str, Any]:
            assert node.stdout
            print(json.dumps({"text": text, "known": KNOWN | known}), file=node.stdin, flush=True)
            return dict(json.loads(node.stdout.readline()))

        yield call


def agree(recount: Recount, content: Object, **known: Any) -> set[str]:
    """Check that both find the same, and return it."""
    printed = {name: known[given] for name, given in PRINTED.items() if given in known}
    asked = Asked(
        key=KNOWN["key"],
        printed=tuple(printed.items()),
        receipts=tuple(map(kept, known.get("receipts", ()))),
        earlier=tuple(known.get("earlier", ())),
    )
    lines = verify_vote(Bundle(content), asked).lines
    found = [(line.check, STATES[line.state]) for line in lines]
    findings = recount(json.dumps(content), **known)["recount"]["findings"]
    # Only one of them has a line for what was not given.
    own = [(each["check"], each["state"]) for each in findings if each["why"] != "notGiven"]
    assert sorted(own) == sorted(each for each in found if each != ("board", "skipped"))
    return {check for check, state in found if state == "differs"}


def kept(given: str) -> Kept:
    content = json.loads(given) if given.startswith("{") else {"receipt": given}
    return Kept(content["receipt"], content.get("leaf"))


@pytest.mark.parametrize(
    "made", [a_secret_bundle, an_open_bundle, lambda: a_bundle(ELECTION), corrected, a_committee]
)
def test_an_untouched_bundle_agrees(recount: Recount, made: Callable[[], Object]) -> None:
    assert agree(recount, made()) == set()


def test_both_fill_the_forty_seats_of_representatives_and_find_one_too_many(recount: Recount) -> None:
    codes = tuple(f"c{number:02}" for number in range(1, 46))
    ballots = [codes[:40]] * 7 + [codes[5:]] * 4
    content = a_bundle(an_election(*ballots, candidates=codes, seats=40, eligible=12))
    assert sorted(content["outcome"]["elected"]) == list(codes[:40])
    assert agree(recount, content) == set()
    content["outcome"]["elected"].append(codes[-1])
    assert agree(recount, signed_again(content)) == {"outcome"}


@pytest.mark.parametrize("signed", [False, True], ids=["unsigned", "signed"])
@pytest.mark.parametrize("name", CHANGES)
def test_both_find_a_change(recount: Recount, name: str, *, signed: bool) -> None:
    change, check = CHANGES[name]
    content = a_secret_bundle()
    change(content)
    found = agree(recount, signed_again(content) if signed else content)
    assert check in found or (signed and check == "signature")


@pytest.mark.parametrize("name", BOX_CHANGES)
def test_both_find_a_change_of_posts_or_boxes(recount: Recount, name: str) -> None:
    change, checks = BOX_CHANGES[name]
    content = a_committee()
    change(content)
    assert agree(recount, signed_again(content)) == checks


@pytest.mark.parametrize("name", SMALL_PARTS)
def test_both_allow_a_small_part_only_alone(recount: Recount, name: str) -> None:
    made, is_allowed = SMALL_PARTS[name]
    assert agree(recount, made()) == (set() if is_allowed else {"boxes"})


def test_both_confirm_what_governance_counts_by_box(recount: Recount) -> None:
    assert {seed: found for seed in range(60) if (found := agree(recount, a_counted_bundle(seed)))} == {}


def test_neither_looks_for_a_receipt_in_a_subtotal(recount: Recount) -> None:
    content = a_question(all_in_favour(13, online=3))
    assert agree(recount, content, receipts=[A_HASH]) == set()
    assert agree(recount, content, receipts=["ab"]) == {"receipt"}
    assert agree(recount, a_committee(), receipts=[A_HASH]) == {"receipt"}


@pytest.mark.parametrize("votes", [(0, 0), (6, 6), (7, 5), (3, 2)], ids=["none", "tie", "passed", "too few"])
@pytest.mark.parametrize("made", [a_secret_vote, an_open_vote])
def test_both_decide_the_same(recount: Recount, made: Callable[..., Any], votes: tuple[int, int]) -> None:
    yes, no = votes
    assert agree(recount, a_bundle(made(yes=yes, no=no))) == set()


@pytest.mark.parametrize(
    "ballots",
    [
        [("a",), ("a",), ("b",), ("b",), ("c",)],
        [("a", "b"), ("a", "b"), ("a", "b"), ("c",), ("c",)],
        [("b",), (), ("b",), ("a",), ("b",)],
        [("a",)],
    ],
    ids=["tied", "two seated", "one seat vacant", "too few"],
)
def test_both_elect_the_same(recount: Recount, ballots: list[tuple[str, ...]]) -> None:
    election = an_election(*ballots, candidates=("a", "b", "c"), seats=2, eligible=8)
    assert agree(recount, a_bundle(election)) == set()


def test_both_compare_with_what_was_printed_and_kept(recount: Recount) -> None:
    content = a_secret_bundle()
    mine, others = content["ballots"][:2]
    receipt = Bundle(content).receipts[0].hex()
    true = {
        "root": content["ballots_root"],
        "digest": Bundle(content).digest,
        "ruleHash": content["rule_hash"],
    }
    assert agree(recount, content, **true, rollRoot=content["roll"]["root"].upper()) == set()
    assert agree(recount, content, **true, rollRoot=A_HASH) == {"board"}
    assert (
        agree(recount, content, receipts=[receipt, json.dumps({"receipt": receipt, "leaf": mine})]) == set()
    )
    for wrong in (A_HASH, "ab", json.dumps({"receipt": receipt, "leaf": others})):
        assert agree(recount, content, receipts=[wrong]) == {"receipt"}
    assert agree(recount, content, earlier=[Bundle(content).digest]) == set()
    assert agree(recount, content, earlier=[A_HASH]) == {"earlier"}
    assert agree(recount, corrected(), earlier=[EARLIER]) == set()


def test_both_take_an_open_vote_without_its_ballots(recount: Recount) -> None:
    content = an_open_bundle()
    receipt = Bundle(content).receipts[0].hex()
    del content["ballots"]
    assert agree(recount, content, receipts=[receipt]) == set()
    content["totals"]["options"]["no"]["heads"] += 1
    assert agree(recount, signed_again(content)) == {"tally"}


@pytest.mark.parametrize("changes", UNDECIDED)
def test_both_find_a_correction_that_nobody_decided(recount: Recount, changes: dict[str, Any]) -> None:
    assert agree(recount, corrected(**changes)) == {"corrections"}


@pytest.mark.parametrize("text", AMBIGUOUS)
def test_both_refuse_what_two_readers_could_understand_differently(
    recount: Recount, tmp_path: Path, text: str
) -> None:
    path = tmp_path / "bundle.json"
    path.write_text(text, encoding="utf-8")
    with pytest.raises(Unreadable):
        read(path)
    assert recount(text)["kind"] == "unreadable"


@pytest.mark.release
def test_the_browsers_verifier_recounts_200_000_ballots_in_a_minute(recount: Recount) -> None:
    text = make_bundle(200_000).decode()
    begun = time.monotonic()
    findings = recount(text, key=None)["recount"]["findings"]
    assert time.monotonic() - begun < 60
    assert {each["state"] for each in findings} == {"agrees", "skipped"}
