"""A machine dies during a secret vote, and the cell comes back from an SFTP server alone."""

import subprocess
import sys
from contextlib import closing
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

import psycopg
import pytest
import requests

from chassis.crypto.sealing import ColumnRef, Vault
from demo.http_client import Client
from gateway import backup_records
from gateway.media.storage import list_files_below
from ops import settings
from ops.backup import target
from ops.cell import REPOSITORY, Cell
from ops.ports import LOOPBACK
from ops.recovery import keys
from ops.runtime import backup_schedule
from ops.runtime.processes import build_person_key_variables
from ops.servers import debian
from ops.waiting import wait_until
from services.registry.demo import PASSWORD
from tests.support.cells import RunningCell, own_cell, start
from tests.support.sshd import sftp_server
from tests.support.traces import Trace, any_in
from tools.bench import steps
from tools.bench.participants import DEPARTMENT, sign_in_participants
from tools.bench.votes import Committee, make_ballot, sign_in_voters

pytestmark = pytest.mark.release

SETTINGS = {"QIAOTOU_MAP_CREDIT": "the survey bureau", "QIAOTOU_MAP_KEY": "the-secret-key-of-the-map"}


def run(cell: Cell, *arguments: object) -> str:
    command = [sys.executable, "-m", "ops", *map(str, arguments), "--cell", str(cell.folder)]
    done = subprocess.run(command, capture_output=True, text=True, check=False, cwd=REPOSITORY)
    assert done.returncode == 0, done.stdout + done.stderr
    return " ".join(done.stdout.split())


def client_of(cell: Cell) -> closing[Client]:
    return closing(Client(LOOPBACK, cell.ports["gateway"], retry_for_s=60))


def get(running: RunningCell, login: str, path: str) -> requests.Response:
    with client_of(running.cell) as client:
        token = client.post("/api/v1/sessions", {"login": login, "password": PASSWORD})["token"]
    url = f"http://{LOOPBACK}:{running.cell.ports['gateway']}/api/v1{path}"
    answer = requests.get(url, headers={"Authorization": f"Bearer {token}"}, timeout=60)
    answer.raise_for_status()
    return answer


def cast(cell: Cell, committee: Committee, numbers: range) -> list[Trace]:
    ballots = []
    with client_of(cell) as client:
        for voter in sign_in_voters(cell, committee.vote_id, most=numbers.stop)[numbers.start :]:
            ballots.append(Trace(make_ballot(voter)))
            client.post(f"{committee.path}/ballots", ballots[-1].leaf, token=voter.tokens[0])
    return ballots


def names(running: RunningCell) -> dict[Any, str]:
    vault = Vault.parse(*build_person_key_variables(running.cell).values())
    with psycopg.connect(running.database("registry")) as connection:
        rows = connection.execute("SELECT person_id, name FROM person").fetchall()
    return {each: vault.open(bytes(name), ColumnRef("person", each, "name")) for each, name in rows}


def stamps(folder: Path) -> dict[Path, int]:
    return {each: each.stat().st_mtime_ns for each in folder.rglob("*")}


def wait_for_scheduled_backup(running: RunningCell) -> None:
    record, now = running.cell.backup_record, datetime.now(UTC)
    record.write_text((now - backup_schedule.EVERY).isoformat())
    is_made = wait_until(lambda: (backup_records.read(record) or now) > now, seconds=300)
    assert is_made, (running.cell.logs / "backup.log").read_text()


def assert_no_ballot_or_key_in_repository(cell: Cell, ballots: list[Trace], *, present: bytes) -> None:
    """Search every decrypted byte of every backup; `present` shows that the search finds things."""
    held, saved = keys.collect_from_cell(cell), target.load(cell)
    secrets = [*held.secrets.values(), held.periods.key, saved.password, saved.ssh_key.splitlines()[3]]
    vote_keys = [each.read_bytes() for each in cell.vote_keys.iterdir()]
    assert vote_keys
    with target.connect(saved) as connection:
        repository = connection.open_repository()
        for snapshot in repository.list_snapshots():
            folder = connection.folder / snapshot.id
            repository.download(snapshot, folder)
            content = b"".join(each.read_bytes().replace(bytes(64), b"") for each in list_files_below(folder))
            assert present in content
            assert not any_in(content, ballots)
            assert not any(each in content for each in vote_keys)
            assert not any(each.encode() in content for each in secrets)


def test_a_cell_comes_back_with_photos_names_and_ballots(tmp_path: Path) -> None:
    debian.install_restic()
    far = tmp_path / "far away"
    with sftp_server(tmp_path) as server:
        repository, key_place = f"{server}{far}/repository", ("--keys", f"{server}{far}/keys")
        with own_cell("first") as cell:
            first, port = start(cell), cell.ports["gateway"]
            settings.save(cell, SETTINGS)
            with closing(Committee(port)) as committee:
                committee.open(lasts=timedelta(hours=1))
            ballots = cast(cell, committee, range(2))
            run(cell, "backup", "setup", repository, *key_place, "--ssh-key", tmp_path / "first")

            people = sign_in_participants(LOOPBACK, port, PASSWORD, first.department(DEPARTMENT))
            with client_of(cell) as client:
                case = steps.report(client, people, "c02-g01")["case_id"]
            photo = ("worker-c02-g01", f"/media/{people.photos['c02-g01']}")
            shown, known = get(first, *photo).content, names(first)
            ballots += cast(cell, committee, range(2, 3))
            wait_for_scheduled_backup(first)

            before = stamps(far)
            said = run(cell, "backup", "check")
            assert f"Cases: 1. Names: {len(known)}." in said
            assert "secret votes: 3." in said
            assert_no_ballot_or_key_in_repository(cell, ballots, present=committee.vote_id.encode())
            assert wait_until(
                lambda: get(first, "operator", "/operations").json()["backup_checked_at"],
                seconds=60,
                pause_s=5,
            )
            assert [*cell.folder.glob("scratch-*"), *cell.folder.glob("download-*")] == []

        (tmp_path / "first").unlink()
        access = (*key_place, "--ssh-key", tmp_path / "second")
        with own_cell("second") as cell:
            assert "Backups: 2" in run(cell, "backup", "list", *access)
            assert stamps(far) == before
            assert "This is the live cell" in run(cell, "restore", "--live", *access)
            second = start(cell)
            assert SETTINGS.items() <= settings.load_saved(cell).items()
            assert get(second, "dispatcher", f"/cases/{case}").ok
            assert get(second, *photo).content == shown
            assert names(second) == known != {}
            cast(cell, committee, range(3, 4))
            assert second.count("governance", "ballot_box") == 4
            # It has taken the backups over.
            assert wait_until(cell.backup_record.exists, seconds=300), (cell.logs / "backup.log").read_text()
            assert "Backups: 3" in run(cell, "backup", "list")
            assert cell.backup_record.with_name(backup_records.OFFSITE).exists()
            assert {each.stat().st_mode & 0o777 for each in (far / "keys").iterdir()} == {0o600}
