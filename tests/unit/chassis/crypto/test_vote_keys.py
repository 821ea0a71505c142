"""The folder of vote keys, which several processes and hosts use at once."""

import os
import stat
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from uuid import UUID

import pytest

from chassis.crypto.vote_keys import NoVoteKeysError, VoteKeys, load_vote_keys

VOTE, OTHER = UUID(int=1), UUID(int=2)


def test_all_who_add_a_key_at_once_get_the_same(tmp_path: Path) -> None:
    with ThreadPoolExecutor(8) as pool:
        got = set(pool.map(lambda number: VoteKeys(tmp_path).add(VOTE, bytes([number]) * 64), range(16)))
    assert got == {VoteKeys(tmp_path).read(VOTE)}
    assert [stat.S_IMODE(each.stat().st_mode) for each in tmp_path.iterdir()] == [0o600]


def test_a_key_and_its_name_are_on_disk_before_it_is_returned_also_if_another_has_added_it(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    keys, synced = VoteKeys(tmp_path), []
    monkeypatch.setattr(os, "fsync", lambda each: synced.append((os.fstat(each).st_ino, keys.read(VOTE))))
    keys.add(VOTE, b"first")
    assert synced[:2] == [(keys.get_path(VOTE).stat().st_ino, None), (tmp_path.stat().st_ino, b"first")]
    synced.clear()
    assert keys.add(VOTE, b"second") == b"first"
    assert (tmp_path.stat().st_ino, b"first") in synced


def test_a_destroyed_key_does_not_survive_in_what_a_killed_process_has_left(tmp_path: Path) -> None:
    keys = VoteKeys(tmp_path)
    for each in (VOTE, OTHER):
        keys.add(each, each.bytes)
    (tmp_path / f"{VOTE}.abc.new").hardlink_to(keys.get_path(VOTE))
    keys.destroy(VOTE)
    assert list(tmp_path.iterdir()) == [keys.get_path(OTHER)]


@pytest.mark.parametrize("folder", ["", "/no/such/folder"])
def test_no_key_is_kept_in_a_folder_that_nobody_has_prepared(
    folder: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("QIAOTOU_VOTE_KEYS", folder)
    with pytest.raises(NoVoteKeysError):
        load_vote_keys()
