"""Two clerks misread a paper ballot, and the wrong result is put right before it is certified."""

import json
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from click.testing import CliRunner, Result
from qiaotou_verifier.cli import main

from tests.e2e import deciding
from tests.e2e.deciding import CLERKS, SCAN, entered
from tests.e2e.district import eventually
from tests.e2e.neighbourhood import GRID, WAIT_S, Neighbourhood, made, refused, state_when
from tests.e2e.neighbours import heads_of, signed_in
from tests.support import clock
from tests.support.ballots import signed_again

pytestmark = pytest.mark.extended

FOR, MISREAD = 14, 14


@pytest.fixture
def people(district: Any) -> Iterator[Neighbourhood]:
    yield Neighbourhood(district, [signed_in(district, phone) for phone in heads_of(GRID, at_most=1)])
    clock.reset(district)


def verified(path: Path, *asked: str) -> Result:
    return CliRunner().invoke(main, ["vote", str(path), "--lang", "en", *asked])


def published(people: Neighbourhood, vote: str, path: Path) -> str:
    """Publish a result, keep its bundle as a resident does, and return the key of the notice board."""
    made(people.committee, f"{vote}/publication", {})
    answer = eventually(lambda: people.committee.get(f"{vote}/bundle"), lambda seen: seen.ok, WAIT_S)
    path.write_bytes(answer.content)
    return str(people.committee.get(f"{vote}/bundle/notice").json()["key"])


def test_a_ballot_that_both_clerks_misread_is_read_again_and_the_bundle_says_so(
    people: Neighbourhood, tmp_path: Path
) -> None:
    committee, (resident,) = people.committee, people.residents
    first, second, third = map(people.district.person, CLERKS)
    vote = deciding.drafted(people)
    households = deciding.entitlements(committee, deciding.listed(people, vote))
    deciding.opened(people, vote)
    handed_in = households[: len(households) // 2 + 1]
    for each in handed_in:
        made(first, f"{vote}/hand-ins", {"entitlement_id": each, "channel": "paper"})
    people.pass_days(1)
    state_when(people, vote, "closed")
    choices = {number: "yes" if number <= FOR else "no" for number in range(1, len(handed_in) + 1)}
    for number, choice in choices.items():
        read = "no" if number == MISREAD else choice
        assert entered((first, second), vote, number, read) == "settled"
    made(committee, f"{vote}/count", {})
    made(committee, f"{vote}/count/end", {})
    kept, corrected = tmp_path / "kept.json", tmp_path / "corrected.json"
    published(people, vote, kept)
    assert committee.get(vote).json()["outcome"]["passed"] is False

    objection = made(resident, f"{vote}/objections", {"text": "14号选票赞成, 被录为反对。"})
    upheld = {"upheld": True, "reason": "14号选票录入有误。"}
    made(committee, f"{vote}/objections/{objection['objection_id']}/answer", upheld)
    assert refused(committee, f"{vote}/certification", {}) == "objection_upheld"
    assert made(committee, f"{vote}/recount", {})["state"] == "counting"
    assert refused(committee, f"{vote}/count/end", {}) == "slips_missing"
    for number, choice in choices.items():
        if number != MISREAD:
            assert entered((first, second), vote, number, choice) == "settled"
    assert entered((first,), vote, MISREAD, "no") == "entered_once"
    assert entered((second,), vote, MISREAD, "yes") == "disputed"
    seen = {"number": MISREAD, "choice": ["yes"], "scan_sha256": SCAN}
    assert refused(second, f"{vote}/slips/resolutions", seen) == "another_clerk"
    assert made(third, f"{vote}/slips/resolutions", seen)["stage"] == "settled"
    made(committee, f"{vote}/count/end", {})
    key = published(people, vote, corrected)
    people.pass_days(15.1)
    assert made(committee, f"{vote}/certification", {})["state"] == "certified"

    told = verified(corrected, "--key", key, "--earlier", str(kept))
    assert told.exit_code == 0, told.output
    (line,) = [line for line in told.output.splitlines() if line.startswith("✓ corrections: ")]
    (decided,) = committee.get(vote).json()["corrections"]
    day = decided["decided_at"][:10]
    for said in ("yes 13 → 14", "committee", day, objection["objection_id"], upheld["reason"]):
        assert said in line

    content = json.loads(corrected.read_text())
    content["corrections"][0] |= {"decided_at": None, "decided_by": None}
    corrected.write_text(json.dumps(signed_again(content)))
    told = verified(corrected)
    assert (told.exit_code, "✗ corrections: " in told.output) == (1, True), told.output
