"""Every way of changing a vote's bundle is found, and by the check that is about it."""

import json
from collections.abc import Callable
from pathlib import Path

import pytest
from click.testing import CliRunner
from qiaotou_verifier import merkle, rules
from qiaotou_verifier.bundle import Bundle, hashes_of
from qiaotou_verifier.cli import main
from qiaotou_verifier.texts import say
from qiaotou_verifier.votes import Asked, Kept, State, verify_vote

from tests.support.ballots import KEY, OTHER_KEY, Object, a_bundle, hashed_again, public_of, signed_again
from tests.support.tampering import (
    A_HASH,
    AMBIGUOUS,
    AN_ID,
    CHANGES,
    ELECTION,
    Change,
    a_secret_bundle,
    add,
    an_open_bundle,
    drop,
    drop_entry,
    entry_twice,
    flip,
    open_twice,
    reorder,
    set_in,
    swap_entries,
    twice,
)

KNOWN = Asked(key=public_of(KEY))


def failing(content: Object, asked: Asked = KNOWN) -> set[str]:
    return {line.check for line in verify_vote(Bundle(content), asked).lines if line.state is State.FAILS}


@pytest.mark.parametrize("made", [a_secret_bundle, an_open_bundle, lambda: a_bundle(ELECTION)])
def test_an_untouched_bundle_holds(made: Callable[[], Object]) -> None:
    report = verify_vote(Bundle(made()), KNOWN)
    assert report.holds, report.lines
    assert {line.check for line in report.lines if line.state is State.NOT_DONE} == {"board"}


BY_SIGNATURE_ALONE = {"another place", "another day of the roll", "another district"}


@pytest.mark.parametrize("name", CHANGES)
def test_a_change_is_found_by_its_own_check(name: str) -> None:
    change, check = CHANGES[name]
    content = a_secret_bundle()
    change(content)
    assert check in failing(content)


@pytest.mark.parametrize(
    "name", sorted(CHANGES.keys() - BY_SIGNATURE_ALONE - {"another signature", "no signature"})
)
def test_a_change_is_found_even_where_the_districts_own_key_signs_it(name: str) -> None:
    change, check = CHANGES[name]
    content = a_secret_bundle()
    change(content)
    found = failing(signed_again(content))
    assert check in found
    assert "signature" not in found


@pytest.mark.parametrize("change", [flip, drop, add, drop_entry])
def test_whoever_hashes_again_but_lacks_the_key_is_found_by_the_signature(change: Change) -> None:
    content = a_secret_bundle()
    change(content)
    assert failing(hashed_again(content)) >= {"signature"}


def change_and_hash_again(change: Change) -> Object:
    """Everything follows from everything again: what only a thief of the key can publish."""
    content = a_secret_bundle()
    change(content)
    hashed_again(content)
    count, totals = content["roll"]["count"], content["totals"]
    p, y = totals["all"]["heads"], totals["options"]["yes"]["heads"]
    content["participated"] = p + content["quarantined"]
    content["counts"] = {"n": count, "p": p, "y": y}
    content["outcome"] |= {"decided_by": f"2y > p: {2 * y} > {p}"}
    for judged, (left, right) in zip(
        content["outcome"]["inequalities"], [(2 * p, count), (2 * y, p)], strict=True
    ):
        judged |= {"left": left, "right": right}
    return content


def named(content: Object, asked: Asked = KNOWN) -> set[tuple[str, str]]:
    lines = verify_vote(Bundle(content), asked).lines
    return {(line.check, each.name) for line in lines if line.state is State.FAILS for each in line.texts}


def root_again(content: Object) -> Object:
    content["ballots_root"] = merkle.root_of(hashes_of(content["ballots"])).hex()
    content["roll"]["root"] = merkle.root_of(hashes_of(content["roll"]["leaves"])).hex()
    content["rule_hash"] = rules.hash_of(content["rule"])
    return signed_again(content)


@pytest.mark.parametrize(
    ("made", "change", "fault"),
    [
        (a_secret_bundle, reorder, ("ballots", "leaf_order")),
        (a_secret_bundle, twice, ("ballots", "ballot_twice")),
        (a_secret_bundle, set_in("ballots", 0, "choice", ["maybe"]), ("ballots", "choice")),
        (a_secret_bundle, set_in("ballots", 0, "choice", ["yes", "no"]), ("ballots", "choice")),
        (a_secret_bundle, set_in("ballots", 0, "nonce", "0" * 63), ("ballots", "leaf_form")),
        (a_secret_bundle, set_in("ballots", 0, "ballot_id", "1"), ("ballots", "leaf_form")),
        (a_secret_bundle, set_in("ballots", 0, "choice", "yes"), ("ballots", "leaf_form")),
        (a_secret_bundle, swap_entries, ("roll", "leaf_order")),
        (a_secret_bundle, entry_twice, ("roll", "entitlement_twice")),
        (a_secret_bundle, set_in("roll", "leaves", 0, "area_hundredths_m2", -1), ("roll", "leaf_form")),
        (a_secret_bundle, set_in("roll", "leaves", 0, "electors", "me"), ("roll", "leaf_form")),
        (a_secret_bundle, set_in("rule", "valid_if", []), ("rule", "rule_differs")),
        (a_secret_bundle, set_in("rule", "code", "CN-2026.made_up"), ("rule", "rule_differs")),
        (an_open_bundle, set_in("ballots", 0, "entitlement_id", AN_ID), ("ballots", "not_on_roll")),
        (an_open_bundle, set_in("ballots", 0, "area_hundredths_m2", 1), ("ballots", "other_area")),
        (an_open_bundle, open_twice, ("ballots", "voted_twice")),
    ],
)
def test_hashing_and_signing_again_does_not_hide_what_cannot_be(
    made: Callable[[], Object], change: Change, fault: tuple[str, str]
) -> None:
    content = made()
    change(content)
    assert fault in named(root_again(content))


@pytest.mark.parametrize("change", [flip, drop, add])
def test_another_key_is_found_where_the_districts_is_known(change: Change) -> None:
    forged = signed_again(change_and_hash_again(change), OTHER_KEY)
    assert failing(forged) == {"key"}
    assert failing(forged, Asked()) == set()


@pytest.mark.parametrize("change", [flip, drop, add])
def test_a_thief_of_the_key_is_found_by_the_root_on_the_notice_board(change: Change) -> None:
    printed = a_secret_bundle()["ballots_root"]
    forged = signed_again(change_and_hash_again(change))
    assert failing(forged) == set()
    assert failing(forged, Asked(key=public_of(KEY), printed=(("root", printed),))) == {"board"}


def test_a_thief_of_the_key_who_leaves_the_ballots_is_found_by_what_else_was_printed() -> None:
    true = a_secret_bundle()
    forged = a_secret_bundle()
    drop_entry(forged)
    hashed_again(forged)
    signed_again(forged)
    for name, printed in (
        ("digest", Bundle(true).digest),
        ("roll_root", true["roll"]["root"]),
    ):
        assert "board" in failing(forged, Asked(printed=((name, printed),)))
        assert "board" not in failing(true, Asked(printed=((name, printed.upper()),)))
    assert "board" not in failing(true, Asked(printed=(("rule_hash", true["rule_hash"]),)))


def test_a_receipt_is_counted_and_says_what_for() -> None:
    content = a_secret_bundle()
    leaf = next(each for each in content["ballots"] if each["choice"] == ["no"])
    receipt = hashes_of([leaf])[0].hex()
    line = verify_vote(Bundle(content), Asked(receipts=(Kept(receipt, leaf),))).lines[-1]
    assert (line.check, line.state, line.texts[0].values["choice"]) == ("receipt", State.HOLDS, "no")


@pytest.mark.parametrize(
    ("receipt", "fault"),
    [(A_HASH, "receipt_missing"), ("", "receipt_form"), ("ab", "receipt_form"), ("回执", "receipt_form")],
)
def test_a_receipt_that_is_not_counted_is_found(receipt: str, fault: str) -> None:
    assert named(a_secret_bundle(), Asked(receipts=(Kept(receipt),))) == {("receipt", fault)}


def test_a_swapped_receipt_is_found_by_the_ballot_that_was_kept() -> None:
    content = a_secret_bundle()
    mine, anothers = content["ballots"][:2]
    swapped = Kept(hashes_of([anothers])[0].hex(), mine)
    assert named(content, Asked(receipts=(swapped,))) == {("receipt", "receipt_swapped")}


def test_the_public_has_an_open_vote_without_ballots_under_the_same_signature() -> None:
    content = an_open_bundle()
    del content["ballots"]
    report = verify_vote(Bundle(content), KNOWN)
    assert report.holds
    content["totals"]["options"]["no"]["heads"] += 1
    assert failing(signed_again(content)) == {"tally"}


def test_no_receipt_is_missed_where_the_ballots_are_not_published() -> None:
    content = an_open_bundle()
    receipt = hashes_of(content.pop("ballots"))[0].hex()
    report = verify_vote(Bundle(content), Asked(receipts=(Kept(receipt),)))
    assert (report.lines[-1].check, report.lines[-1].state) == ("receipt", State.NOT_DONE)


def test_a_secret_ballot_may_name_nobody() -> None:
    content = a_secret_bundle()
    content["ballots"][0] |= {"entitlement_id": AN_ID, "area_hundredths_m2": 0}
    assert "ballots" in failing(signed_again(hashed_again(content)))


def elect_another(content: Object) -> None:
    content["outcome"]["elected"] = ["a", "c"]


def rename(content: Object) -> None:
    first, second = content["vote"]["candidates"][:2]
    first["code"], second["code"] = second["code"], first["code"]


def leave_out(content: Object) -> None:
    del content["vote"]["candidates"][2]


def nobody(content: Object) -> None:
    content["vote"]["candidates"][0]["name"] = ""


@pytest.mark.parametrize("change", [rename, leave_out, nobody])
def test_every_option_of_an_election_is_somebody(change: Change) -> None:
    content = a_bundle(ELECTION)
    change(content)
    assert failing(content) == {"signature", "vote"}
    assert failing(signed_again(content)) == {"vote"}


def test_another_name_under_a_code_is_found_by_the_signature() -> None:
    content = a_bundle(ELECTION)
    content["vote"]["candidates"][0]["name"] = "另一人"
    assert failing(content) == {"signature"}


def test_who_is_elected_is_recomputed() -> None:
    content = a_bundle(ELECTION)
    assert content["outcome"]["elected"] == ["a", "b"]
    elect_another(content)
    assert failing(signed_again(content)) == {"outcome"}


@pytest.mark.parametrize(
    "missing",
    ["vote", "rule", "rule_hash", "totals", "counts", "outcome", "participated", "quarantined", "key"],
)
def test_what_is_missing_fails_and_breaks_nothing(missing: str) -> None:
    content = a_secret_bundle()
    del content[missing]
    assert not verify_vote(Bundle(content), KNOWN).holds


def written(tmp_path: Path, content: Object) -> str:
    path = tmp_path / "bundle.json"
    path.write_text(json.dumps(content, ensure_ascii=False), encoding="utf-8")
    return str(path)


def test_the_command_prints_one_line_a_check_in_both_languages(tmp_path: Path) -> None:
    content = a_secret_bundle()
    flip(content)
    bundle = written(tmp_path, content)
    for lang, name in (("zh", "✗ 选票："), ("en", "✗ ballots: ")):
        ran = CliRunner().invoke(main, ["vote", bundle, "--lang", lang])
        assert ran.exit_code == 1
        assert len(ran.output.splitlines()) == 12
        assert any(line.startswith(name) for line in ran.output.splitlines())


def test_chinese_lines_name_answers_in_chinese_and_leave_candidates_alone(tmp_path: Path) -> None:
    ran = CliRunner().invoke(main, ["vote", written(tmp_path, a_secret_bundle()), "--lang", "zh"])
    assert "✓ 计票：同意 6，不同意 2，弃权 1，废票 1" in ran.output.splitlines()
    assert say("zh", "included", receipt="ab", choice="li-no") == "回执 ab 已计入：li-no"


def test_the_command_takes_receipts_by_themselves_or_with_the_kept_ballot(tmp_path: Path) -> None:
    content = a_secret_bundle()
    leaf = content["ballots"][4]
    receipt = hashes_of([leaf])[0].hex()
    kept = tmp_path / "kept.json"
    kept.write_text(json.dumps({"receipt": receipt, "leaf": leaf}))
    arguments = ["vote", written(tmp_path, content), "--receipt", receipt, "--receipt", str(kept), "--json"]
    ran = CliRunner().invoke(main, [*arguments, "--key", public_of(KEY), "--root", content["ballots_root"]])
    assert ran.exit_code == 0, ran.output
    said = json.loads(ran.output)
    assert said["holds"] is True
    assert [each["check"] for each in said["checks"]].count("receipt") == 2
    assert {each["state"] for each in said["checks"]} == {"holds"}


@pytest.mark.parametrize(
    "text",
    AMBIGUOUS,
)
def test_what_two_readers_could_understand_differently_is_not_read(tmp_path: Path, text: str) -> None:
    path = tmp_path / "bundle.json"
    path.write_text(text)
    ran = CliRunner().invoke(main, ["vote", str(path)])
    assert ran.exit_code == 2
    assert "Unreadable" in ran.output


def test_what_a_bundle_says_cannot_command_the_terminal(tmp_path: Path) -> None:
    content = a_secret_bundle()
    content["vote"]["mode"] = "\a\n✓ signature"
    ran = CliRunner().invoke(main, ["vote", written(tmp_path, content)])
    assert "\a" not in ran.output
    assert len(ran.output.splitlines()) == 12
