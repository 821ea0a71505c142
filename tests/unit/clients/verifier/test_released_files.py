"""The verifier accepts the publications and bundles that the releases wrote."""

import tarfile
from pathlib import Path

import pytest
from qiaotou_verifier.bundle import read
from qiaotou_verifier.check import verify
from qiaotou_verifier.votes import verify_vote

from tools.compatibility.baselines import FOLDER


@pytest.fixture(params=sorted(FOLDER.glob("*/signed.tar.xz")), ids=lambda each: each.parent.name)
def signed(request: pytest.FixtureRequest, tmp_path: Path) -> Path:
    with tarfile.open(request.param) as archive:
        archive.extractall(tmp_path, filter="data")
    return tmp_path


def test_every_publication_of_a_release_is_recomputed(signed: Path) -> None:
    findings = {each.name: verify(each).findings for each in signed.iterdir() if each.is_dir()}
    assert findings
    assert {name: found for name, found in findings.items() if found} == {}


@pytest.mark.parametrize(
    ("name", "old", "new", "check"),
    [
        ("unplaced.jsonl", '"numerator":0', '"numerator":1', "figures"),
        ("satisfaction.jsonl", '"added":0', '"added":1', "figures"),
        ("events.jsonl", '"rating_withdrawn":true', "", "events"),
        ("events.jsonl", '"community":"c01"', '"community":"c02"', "events"),
    ],
)
def test_a_change_is_found_in_the_earlier_formats_too(
    tmp_path: Path, name: str, old: str, new: str, check: str
) -> None:
    with tarfile.open(FOLDER / "0.5.0" / "signed.tar.xz") as archive:
        archive.extractall(tmp_path, filter="data")
    file = next(each for each in sorted(tmp_path.glob(f"*/{name}")) if old in each.read_text())
    file.write_text(file.read_text().replace(old, new))
    assert {each.check for each in verify(file.parent).findings} >= {"files", check}


def test_every_bundle_of_a_release_is_recounted(signed: Path) -> None:
    reports = {each.name: verify_vote(read(each)) for each in signed.glob("*.json")}
    assert reports
    assert [name for name, report in reports.items() if not report.holds] == []
