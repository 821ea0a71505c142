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


def test_every_bundle_of_a_release_is_recounted(signed: Path) -> None:
    reports = {each.name: verify_vote(read(each)) for each in signed.glob("*.json")}
    assert reports
    assert [name for name, report in reports.items() if not report.holds] == []
