"""The backups that a cell makes to its own folder, with the real restic."""

import os
import shutil
import time
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from pathlib import Path
from types import SimpleNamespace

import pytest

from chassis.crypto.vote_keys import VoteKeys
from gateway import backup_records
from ops.backup import target
from ops.backup.setup import set_up
from ops.backup.snapshots import KEEP_DAYS
from ops.backup.target import VOTE_KEYS
from ops.backup.upload import back_up
from ops.cell import BACKUP_KEYS, BACKUPS, DATABASES, Cell
from ops.errors import OperatorError
from ops.recovery.media import SET_ASIDE
from ops.runtime import period_keys
from ops.servers import debian
from ops.servers.postgres import PostgresServer
from ops.servers.servers import Servers
from tests.integration.ops.recovery.test_recovery import QUIET, databases_of, rows
from tests.integration.ops.test_offsite import back_up_at, places_in, run
from tests.support.cells import own_cell
from tests.support.traces import read_files
from tests.unit.governance.a_vote import VOTE

pytestmark = pytest.mark.extended

WORDS, PHOTO = "楼门口的路灯两夜不亮", b"the photo of a lamp"
_UPLOAD = (
    "INSERT INTO uploads (media_id, owner, kind, mime, size_bytes, sha256, original_sha256, original_path, "
    "shown_path, created_at) VALUES (gen_random_uuid(), %s, 'photo', 'image/jpeg', 1, '', '', %s, %s, now())"
)


@pytest.fixture
def cell() -> Iterator[Cell]:
    """A stopped cell whose databases have `WORDS` in the clear, and the photo `lamp`."""
    debian.install_restic()
    with own_cell("local") as made:
        made.save_mode("production")
        period_keys.ensure_file(made)
        with databases_of(made) as servers:
            servers.databases.create()
            for service in DATABASES:
                servers.databases.migrate(service)
            upload_photo(made, "lamp")
        yield made


def upload_photo(cell: Cell, name: str) -> None:
    rows(Servers(cell), "gateway", _UPLOAD, WORDS, name, name)
    (cell.media / name).write_bytes(PHOTO)


def test_the_repository_has_no_media_no_keys_and_no_readable_word(cell: Cell) -> None:
    with databases_of(cell):
        back_up(cell, QUIET)
        assert "Uploaded files: 1." in run(cell, "backup", "check")
    with target.connect(target.load(cell)) as connection:
        connection.discover()
        repository = connection.open_repository()
        repository.download(repository.list_snapshots()[-1], connection.folder / "backup")
        opened, stored = read_files(connection.folder / "backup"), read_files(cell.folder / BACKUPS)
        secrets = [each.encode() for each in (connection.target.password, *cell.secrets.read_all().values())]
    assert (WORDS.encode() in opened, WORDS.encode() in stored, PHOTO in opened) == (True, False, False)
    assert not any(each in opened or each in stored for each in secrets)
    assert not cell.backup_record.with_name(backup_records.OFFSITE).exists()


def test_backups_stop_while_the_disk_still_has_room(cell: Cell, monkeypatch: pytest.MonkeyPatch) -> None:
    with databases_of(cell) as servers:
        # Enough for the temporary copy and for the cell, but not for the repository too.
        free = 1.5 * sum(map(servers.databases.size, DATABASES)) + 3 * 2**30
        monkeypatch.setattr(shutil, "disk_usage", lambda _: SimpleNamespace(free=free))
        with pytest.raises(OperatorError, match="free on the cell's disk"):
            back_up(cell, QUIET)
    assert not any((cell.folder / BACKUPS / "snapshots").iterdir())


def test_lost_databases_come_back_and_no_photo_is_lost_on_the_way(cell: Cell) -> None:
    earlier = datetime.now(UTC) - timedelta(days=3)
    with databases_of(cell):
        back_up_at(cell, earlier.replace(hour=4))
        upload_photo(cell, "later")
        back_up(cell, QUIET)
    shutil.rmtree(PostgresServer(cell).data)
    said = run(cell, "restore", "--replace", "--yes", "--at", f"{earlier:%F}")
    assert ("This is the live cell" in said, "have no file" in said) == (True, False)
    assert {each.name for each in cell.media.iterdir()} == {"lamp", SET_ASIDE}
    with own_cell("copy") as copy:
        said = run(copy, "restore", "--keys", cell.folder / BACKUP_KEYS)
        assert said.endswith(f"./qiaotou restore --replace --cell {cell.folder}")
        assert (copy.is_trial, (copy.media / "later").read_bytes()) == (True, PHOTO)
    run(cell, "restore", "--replace", "--yes")
    assert [(cell.media / name).read_bytes() for name in ("lamp", "later")] == [PHOTO] * 2
    with databases_of(Cell(cell.folder)) as servers:
        assert rows(servers, "gateway", "SELECT owner FROM uploads") == [(WORDS,)] * 2
        back_up(Cell(cell.folder), QUIET)


def test_after_the_setup_a_votes_key_goes_at_once_and_the_rest_when_it_expires(
    cell: Cell, tmp_path: Path
) -> None:
    local = [cell.folder / BACKUPS, cell.folder / BACKUP_KEYS, cell.media / SET_ASIDE]
    (cell.media / SET_ASIDE).mkdir()
    VoteKeys(cell.ensure_vote_keys()).add(VOTE, bytes(64))
    with databases_of(cell):
        back_up(cell, QUIET)
        assert (cell.folder / BACKUP_KEYS / VOTE_KEYS).exists()
        set_up(cell, places_in(tmp_path))
        assert not (cell.folder / BACKUP_KEYS / VOTE_KEYS).exists()
        for days, is_kept in ((KEEP_DAYS - 1, True), (KEEP_DAYS + 1, False)):
            for each in (cell.folder / BACKUPS / "snapshots", cell.media / SET_ASIDE):
                os.utime(each, (time.time() - days * 86400,) * 2)
            back_up(cell, QUIET)
            assert [each.exists() for each in local] == [is_kept] * len(local)
