"""A city is many cells: their published figures are added up as whole numbers."""

import json
from pathlib import Path

import pytest
from click.testing import CliRunner, Result
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from qiaotou_verifier.cli import main

from tests.unit.clients.verifier import publisher
from tests.unit.clients.verifier.publisher import Life, publish, tamper, write_manifest

OTHER = Ed25519PrivateKey.from_private_bytes(bytes(range(1, 33)))


def add_up(*arguments: object) -> Result:
    return CliRunner().invoke(main, ["city", *map(str, arguments)])


@pytest.fixture
def first(tmp_path: Path) -> Path:
    """Ten cases, of which one is closed."""
    return publish(tmp_path / "first", [Life(1).whole(), *(Life(n).classified() for n in range(2, 11))])


@pytest.fixture
def second(first: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Two cases of another district, both closed."""
    monkeypatch.setattr(publisher, "KEY", OTHER)
    monkeypatch.setattr(publisher, "PUBLIC", OTHER.public_key().public_bytes_raw().hex())
    return publish(tmp_path / "second", [Life(1).whole(), Life(2).whole()])


def test_numbers_are_added_up_and_rates_are_not_averaged(first: Path, second: Path) -> None:
    ran = add_up(first, second, "--json")
    assert ran.exit_code == 0, ran.output
    told = json.loads(ran.output)
    assert told["districts"][str(first)]["completion"] == [1, 10, "0.100000"]
    assert told["districts"][str(second)]["completion"] == [2, 2, "1.000000"]
    # The average of both rates would be 0.55.
    assert told["totals"]["completion"] == [3, 12, "0.250000"]
    assert told["totals"]["intensity"][:2] == [12, 2 * 3 * 20]
    assert "completion            3 / 12" in add_up(first, second).output


def test_a_cell_does_not_count_twice(first: Path, second: Path) -> None:
    ran = add_up(first, second, first.parent / "." / "first" / ".." / "first")
    assert (ran.exit_code, "same cell" in ran.output) == (2, True)


def test_different_periods_are_not_added_up(first: Path, second: Path) -> None:
    write_manifest(second, to="2012-08-01")
    ran = add_up(first, second)
    assert (ran.exit_code, "different periods" in ran.output) == (2, True)


def test_a_changed_publication_and_another_signer_are_named(first: Path, second: Path) -> None:
    ran = add_up(first, second, "--key", publisher.PUBLIC)
    assert (ran.exit_code, f"✗ {first}: key" in ran.output, f"✗ {second}" in ran.output) == (1, True, False)
    tamper(second, "figures.jsonl", lambda lines: lines.pop(), sign=False)
    assert f"✗ {second}: figures" in add_up(first, second).output
