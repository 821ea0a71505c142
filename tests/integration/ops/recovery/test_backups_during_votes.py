"""No copy of the database shows a running vote's ballots, and a restore continues the vote or voids it."""

import shutil
import stat
import subprocess
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path
from typing import NamedTuple
from uuid import UUID

import msgspec
import pytest
from click.testing import CliRunner
from cryptography.exceptions import InvalidTag

from chassis.crypto.vote_keys import VoteKeys
from chassis.data.engine import Database
from contracts.governance.events import VoteVoided
from ops.backup import cluster, target, upload
from ops.backup.setup import set_up
from ops.backup.target import BALLOTS, VOTE_KEYS, Target
from ops.cell import DATABASES, Cell
from ops.cli import main
from ops.errors import OperatorError
from ops.runtime import period_keys
from ops.servers import debian
from ops.servers.postgres import PostgresServer
from ops.servers.servers import Servers
from services.governance.vote.sealing import unseal
from tests.integration.ops.recovery.test_recovery import QUIET, databases_of
from tests.support import voting
from tests.support.backups import write_archives
from tests.support.cells import own_cell
from tests.support.messages import rows
from tests.support.patience import patient_database
from tests.support.traces import Trace, any_in, read_files
from tests.support.vote_keys import VARIABLE
from tests.unit.governance.a_vote import VOTE, a_ballot, elector

pytestmark = pytest.mark.extended

CAST = [a_ballot(number, "yes" if number % 3 else "no") for number in range(10)]
TRACES = [Trace.of(each) for each in CAST]
EARLY = 7


class History(NamedTuple):
    """What was taken from a cell `during` a vote, and `after` its count.

    `folder` has the key place `keys`, its copy `keys-then` from during the vote, and the archives `single`
    from then, with their keys in `single-keys`. `holders` says whether the cell and the key place had the
    vote's key at each moment.
    """

    cell: Cell
    folder: Path
    key: bytes
    sealed: list[bytes]
    during: dict[str, bytes]
    after: dict[str, bytes]
    holders: dict[str, tuple[bool, bool]]
    said: dict[str, str]


def run(cell: Cell, *arguments: object) -> str:
    """Return a command's output on one line."""
    ran = CliRunner().invoke(main, [*map(str, arguments), "--cell", str(cell.folder)])
    assert ran.exit_code == 0, (ran.output, ran.exception)
    return " ".join(ran.output.split())


def cast(database: Database, numbers: range) -> None:
    for number in numbers:
        assert voting.ask(database, CAST[number], by=elector(number))[0]["standing"] == "counted"


@contextmanager
def governance_of(cell: Cell) -> Iterator[Database]:
    url = Servers(cell).databases.url("governance")
    with (
        pytest.MonkeyPatch.context() as patch,
        closing(patient_database(url, source="governance")) as database,
    ):
        patch.setenv(VARIABLE, str(cell.ensure_vote_keys()))
        yield database


def take_copies(cell: Cell) -> dict[str, bytes]:
    """Return a dump, the write-ahead log, and the newest backup as restic decrypts it."""
    server = PostgresServer(cell)
    dump = [server.tool("pg_dump"), Servers(cell).databases.url("governance")]
    with target.connect(target.load(cell)) as connection:
        repository = connection.open_repository()
        repository.download(repository.list_snapshots()[-1], connection.folder / "backup")
        return {
            "dump": subprocess.run(dump, capture_output=True, check=True).stdout,
            "wal": read_files(server.data / "pg_wal"),
            "repository": read_files(connection.folder / "backup"),
        }


def fail(*_: object, **__: object) -> None:
    raise OperatorError("The repository is away.")


@pytest.fixture(scope="module")
def history(tmp_path_factory: pytest.TempPathFactory) -> Iterator[History]:
    debian.install_restic()
    folder, holders, said = tmp_path_factory.mktemp("places"), {}, {}

    def note(moment: str) -> None:
        holders[moment] = (VoteKeys(cell.vote_keys).list_votes() == [VOTE], (place / VOTE_KEYS).exists())

    with own_cell("voting") as cell, databases_of(cell) as servers:
        servers.databases.create()
        for service in DATABASES:
            servers.databases.migrate(service)
        period_keys.ensure_file(cell)
        with servers.databases.connect() as connection:
            # It keeps the whole log, as an archive would.
            connection.execute("SELECT pg_create_physical_replication_slot('archive', true)")
        place = folder / "keys"
        set_up(cell, Target(repository=str(folder / "repository"), keys=str(place)))
        (place / BALLOTS).write_text("left by 0.5.0")
        with governance_of(cell) as database, pytest.MonkeyPatch.context() as patch:
            voting.open_vote(database)
            copy = cluster.copy
            patch.setattr(cluster, "copy", lambda *a, **k: (cast(database, range(EARLY)), copy(*a, **k)))
            upload.back_up(cell, QUIET)
            patch.undo()
            note("first ballots arrive during a backup")
            key = VoteKeys(cell.vote_keys).read(VOTE) or b""
            sealed = [bytes(each) for (each,) in rows(database, "SELECT sealed FROM ballot_box")]
            VoteKeys(cell.vote_keys).destroy(VOTE)
            upload.back_up(cell, QUIET)
            note("backup after the cell has lost the key")
            during = take_copies(cell)
            said["check"] = run(cell, "backup", "check")
            (folder / "single-keys").mkdir()
            write_archives(cell, folder / "single", folder / "single-keys/keys.json")
            for name in ("keys", "repository"):
                shutil.copytree(folder / name, folder / f"{name}-then")

            cast(database, range(EARLY, len(CAST)))
            patch.setattr(cluster, "copy", lambda *a, **k: (copy(*a, **k), voting.count(database)))
            upload.back_up(cell, QUIET)
            patch.undo()
            note("count just after the copy")
            patch.setattr(upload, "_send", fail)
            with pytest.raises(OperatorError):
                upload.back_up(cell, QUIET)
            patch.undo()
            note("failed backup")
            upload.back_up(cell, QUIET)
            note("backup of the count")
            yield History(cell, folder, key, sealed, during, take_copies(cell), holders, said)


@pytest.mark.parametrize("name", ["dump", "wal", "repository"])
def test_a_copy_made_during_a_vote_has_no_choice_id_nonce_receipt_or_key(history: History, name: str) -> None:
    during, after = history.during[name], history.after[name]
    # The ballots are in it, and the same search finds them once they have been opened.
    assert any(each in during or each.hex().encode() in during for each in history.sealed)
    assert all(each.stands_in(after) and each.has_choice_in(after) for each in TRACES)
    assert not any(each.stands_in(during) or each.has_choice_in(during) for each in TRACES)
    assert not has_key(during + after, history.key)


def has_key(content: bytes, key: bytes) -> bool:
    return any(each in content for each in (key, key.hex().encode(), msgspec.json.encode(key)[1:-1]))


def test_the_keys_from_after_the_count_open_no_ballot(history: History) -> None:
    ballots = {unseal(each, VOTE, history.key).id for each in history.sealed}
    assert ballots == {each.ballot_id for each in CAST[:EARLY]}
    assert has_key(read_files(history.folder / "keys-then"), history.key)
    assert stat.S_IMODE((history.folder / "keys-then" / VOTE_KEYS).stat().st_mode) == 0o600
    places = [history.folder / name for name in ("keys", "single-keys", "single")]
    assert [each for each in (*places, history.cell.folder) if has_key(read_files(each), history.key)] == []
    for secret in history.cell.secrets.read_all().values():
        with pytest.raises(InvalidTag):
            unseal(history.sealed[0], VOTE, (secret.encode() * 64)[:64])
    assert not any_in(read_files(history.folder / "keys-then"), TRACES)


def test_a_key_lasts_until_a_backup_holds_the_count(history: History) -> None:
    assert history.holders == {
        "first ballots arrive during a backup": (True, True),
        "backup after the cell has lost the key": (True, True),
        "count just after the copy": (True, True),
        "failed backup": (True, True),
        "backup of the count": (False, False),
    }
    assert not (history.folder / "keys-then" / BALLOTS).exists()
    assert f"secret votes: {EARLY}." in history.said["check"]


@contextmanager
def restored(*arguments: object, held: bytes | None = None) -> Iterator[tuple[Database, str, list[UUID]]]:
    """Yield governance's database after a restore, what the command said, and the votes that have a key."""
    with own_cell("restored") as cell:
        if held:
            VoteKeys(cell.ensure_vote_keys()).add(VOTE, held)
        said = run(cell, *arguments)
        with databases_of(cell), governance_of(cell) as database:
            yield database, said, VoteKeys(cell.vote_keys).list_votes()


def list_arguments(folder: Path, how: str) -> tuple[object, ...]:
    # A live cell takes the key place over, so each gets its own.
    keys = shutil.copytree(folder / ("keys" if how == "after the count" else "keys-then"), folder / how)
    offsite = ("restore", "--repository", folder / "repository-then", "--keys", keys)
    single = ("restore", folder / "single", "--keys", folder / "single-keys/keys.json")
    return {
        "new machine": (*offsite, "--live"),
        "after the count": (*offsite, "--live"),
        "trial": offsite,
        "same machine": (*single, "--live", "--replace", "--yes"),
    }[how]


@pytest.mark.parametrize("how", ["new machine", "same machine"])
def test_with_its_key_the_vote_goes_on_and_is_counted_whole(history: History, how: str) -> None:
    held = history.key if how == "same machine" else None
    with restored(*list_arguments(history.folder, how), held=held) as (database, said, _):
        cast(database, range(EARLY, len(CAST)))
        voting.count(database)
        totals = rows(database, "SELECT totals -> 'options' FROM vote")
    assert totals == [({"yes": 6, "no": 4, "abstain": 0},)]
    assert f"The vote {VOTE} of c01 was running" in said


@pytest.mark.parametrize("how", ["after the count", "trial"])
def test_without_its_key_the_vote_is_void_on_record(history: History, how: str) -> None:
    with restored(*list_arguments(history.folder, how)) as (database, said, keys):
        assert rows(database, "SELECT count(*) FROM participation") == [(EARLY,)]
        vote = voting.view(database)
        assert (vote.state, vote.totals, keys) == ("voided", None, [])
        assert "从备份恢复" in str(vote.void_reason)
        assert (VoteVoided.type,) in rows(database, "SELECT type FROM outbox WHERE sent_at IS NULL")
    assert f"The secret vote {VOTE} of c01 is void" in said
