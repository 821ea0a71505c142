"""The folder of vote keys for a governance that runs in the test's own process."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from chassis.crypto.vote_keys import VoteKeys

VARIABLE = "QIAOTOU_VOTE_KEYS"


@pytest.fixture(scope="session", autouse=True)
def _shared_vote_keys(tmp_path_factory: pytest.TempPathFactory) -> Iterator[None]:
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv(VARIABLE, str(tmp_path_factory.mktemp("vote-keys")))
        yield


@pytest.fixture
def vote_keys(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> VoteKeys:
    """An empty folder for this test alone."""
    folder = tmp_path / "vote-keys"
    folder.mkdir()
    monkeypatch.setenv(VARIABLE, str(folder))
    return VoteKeys(folder)
