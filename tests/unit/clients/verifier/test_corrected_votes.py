"""A corrected count: the verifier says what was changed and who decided it, and finds what nobody decided."""

import json
from pathlib import Path
from typing import Any

import pytest
from click.testing import CliRunner
from qiaotou_verifier.bundle import Bundle
from qiaotou_verifier.cli import main
from qiaotou_verifier.votes import Asked, State, verify_vote

from tests.support.ballots import Object, a_bundle, a_secret_vote, signed_again
from tests.support.tampering import EARLIER, OBJECTION, UNDECIDED, corrected


def failing(content: Object, *earlier: str) -> set[str]:
    lines = verify_vote(Bundle(content), Asked(earlier=earlier)).lines
    return {line.check for line in lines if line.state is State.FAILS}


def test_the_verifier_says_what_was_corrected_when_and_by_whose_decision(tmp_path: Path) -> None:
    path = tmp_path / "bundle.json"
    path.write_text(json.dumps(corrected()))
    ran = CliRunner().invoke(main, ["vote", str(path), "--earlier", EARLIER, "--lang", "en"])
    assert ran.exit_code == 0, ran.output
    (line,) = [line for line in ran.output.splitlines() if line.startswith("✓ corrections: ")]
    for told in ("2026-03-20", "committee", OBJECTION, "yes 6 → 7", "no 4 → 3", "3号票录入有误"):
        assert told in line
    assert "abstain" not in line
    ran = CliRunner().invoke(main, ["vote", str(path), "--lang", "zh"])
    assert "居委会" in ran.output


@pytest.mark.parametrize(
    "changes",
    UNDECIDED,
)
def test_a_correction_that_nobody_decided_is_found(changes: dict[str, Any]) -> None:
    assert failing(corrected()) == set()
    assert failing(corrected(**changes)) == {"corrections"}


def test_a_notice_that_was_corrected_before_the_vote_opened_is_told_too() -> None:
    notice = {"title": "公交候车厅", "text": "", "opens_at": "2026-03-12T00:30:00.000000Z"}
    given = {
        "count": None,
        "notice": notice,
        "reason": "错字",
        "objection_id": None,
        "decided_by": "committee",
    }
    early, late = "2026-03-01T08:00:00.000000Z", "2026-03-12T08:00:00.000000Z"
    told = signed_again(a_bundle(a_secret_vote()) | {"corrections": [{**given, "decided_at": early}]})
    (line,) = [line for line in verify_vote(Bundle(told)).lines if line.check == "corrections"]
    assert "title 公交候车厅 → 公交候车亭" in str(line.texts)
    assert failing(told) == set()
    assert failing(signed_again(told | {"corrections": [{**given, "decided_at": late}]})) == {"corrections"}


def test_an_earlier_bundle_that_no_correction_names_is_found(tmp_path: Path) -> None:
    before = a_bundle(a_secret_vote(yes=6, no=4))
    digest = Bundle(before).digest
    named = corrected(count={"digest": digest})
    assert failing(named, digest, Bundle(named).digest) == set()
    assert failing(corrected(), digest) == {"earlier"}
    assert failing(a_bundle(a_secret_vote(yes=7, no=3)), digest) == {"earlier"}
    kept, now = tmp_path / "kept.json", tmp_path / "now.json"
    kept.write_text(json.dumps(before))
    now.write_text(json.dumps(named))
    assert CliRunner().invoke(main, ["vote", str(now), "--earlier", str(kept)]).exit_code == 0


def test_the_bundle_of_an_earlier_release_was_never_corrected() -> None:
    content = a_bundle(a_secret_vote())
    del content["corrections"]
    assert failing(signed_again(content)) == set()
