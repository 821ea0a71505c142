"""The clear ballots of a vote that runs under 0.5.0 are sealed by an upgrade, and by a restore."""

import hmac
from collections.abc import Iterator
from hashlib import sha256
from pathlib import Path
from typing import NamedTuple
from uuid import UUID

import msgspec
import pytest

from ops.cell import Cell
from ops.errors import OperatorError
from ops.recovery import keys, manifest
from ops.runtime.startup import Startup
from ops.servers.postgres import PostgresServer
from ops.servers.servers import Servers
from services.governance.vote.ballot_box import list_secret_ballots
from tests.integration.ops.recovery.test_backups_during_votes import CAST, TRACES, governance_of, restored
from tests.integration.ops.recovery.test_recovery import QUIET, databases_of
from tests.support.backups import write_archives
from tests.support.cells import own_cell
from tests.support.messages import rows
from tests.support.traces import any_in, read_files
from tools.compatibility import cells
from tools.compatibility.baselines import list_baselines

pytestmark = pytest.mark.extended

RELEASE = next(each for each in list_baselines() if each.version == "0.5.0")
BALLOTS = sorted((each.ballot_id, each.choice, each.nonce) for each in CAST)
# Later, since today's code backs up no tables of the release in which a secret vote is about to open.
_MAKE_SECRET = """
UPDATE vote SET mode = 'secret', opens_at = opens_at + '1 day', closes_at = closes_at + '1 day'
WHERE state = 'noticed' RETURNING id
"""
_TAKE_PART = """
INSERT INTO participation SELECT v.id, entitlement_id, 'online' FROM vote v JOIN roll_entry USING (roll_id)
WHERE v.id = %s LIMIT %s
"""


class Released(NamedTuple):
    """A cell with the tables of the release, and its backup `out`, in which ten have voted."""

    cell: Cell
    vote_id: UUID
    out: Path
    keys_file: Path


def set_ballots_apart(out: Path, keys_file: Path, vote_id: UUID) -> None:
    """Give a backup the manifest and the file of ballots that the release wrote."""
    secret = keys.read(keys_file).secrets[keys.SEAL]
    made = msgspec.structs.replace(manifest.read(out), ballots_apart=len(CAST)).with_seal(secret)
    (out / manifest.NAME).write_bytes(made.encode())
    ballots = [
        {"id": ballot_id, "vote_id": vote_id, "choice": choice, "nonce": nonce, "on_paper": False}
        for ballot_id, choice, nonce in BALLOTS
    ]
    seal = hmac.digest(secret.encode(), msgspec.json.encode((made.seal, ballots)), sha256).hex()
    Path(f"{keys_file}.ballots").write_bytes(msgspec.json.encode({"ballots": ballots, "seal": seal}))


@pytest.fixture(scope="module")
def released(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Released]:
    folder = tmp_path_factory.mktemp("released")
    with own_cell("released") as cell:
        # The server's password is among the keys that the snapshot brings.
        with cells._unpack(RELEASE.cell, cell) as (dumps, state), databases_of(cell) as servers:
            cells._load_databases(cell, dumps, state)
            with servers.databases.connect(servers.databases.name("governance")) as connection:
                ((vote_id,),) = connection.execute(_MAKE_SECRET).fetchall()
                connection.execute(_TAKE_PART, (vote_id, len(CAST)))
                write_archives(cell, folder / "out", folder / "keys.json")
                set_ballots_apart(folder / "out", folder / "keys.json", vote_id)
                connection.execute("UPDATE vote SET state = 'open' WHERE id = %s", (vote_id,))
                for ballot_id, choice, nonce in BALLOTS:
                    row = (ballot_id, vote_id, list(choice), nonce)
                    connection.execute("INSERT INTO ballot_box VALUES (%s, %s, %s, %s, false)", row)
                connection.execute("ALTER TABLE ballot_box ALTER COLUMN nonce SET STATISTICS -1")
                connection.execute("ANALYZE ballot_box")
        yield Released(cell, vote_id, folder / "out", folder / "keys.json")


def test_an_upgrade_seals_a_running_vote_and_leaves_no_clear_ballot(
    released: Released, tmp_path: Path
) -> None:
    cell, data = released.cell, PostgresServer(released.cell).data
    with databases_of(cell):
        assert any_in(read_files(data / "base"), TRACES)
        assert any_in(read_files(data / "pg_wal"), TRACES)
        with pytest.raises(OperatorError, match="not sealed yet"):
            write_archives(cell, tmp_path / "out", tmp_path / "keys")
        Startup(cell, QUIET, mode=cell.mode).prepare_databases(Servers(cell))
        assert not any_in(read_files(data, cell.logs), TRACES)
        with governance_of(cell) as database, database.reading() as connection:
            found = [each.ballot for each in list_secret_ballots(connection, released.vote_id)]
    assert sorted((each.id, each.choice, each.nonce) for each in found) == BALLOTS


def test_a_backup_with_its_file_of_ballots_is_restored_with_them_sealed(released: Released) -> None:
    with restored("restore", "--live", released.out, "--keys", released.keys_file) as (database, said, held):
        with database.reading() as connection:
            found = [each.ballot for each in list_secret_ballots(connection, released.vote_id)]
        assert rows(database, "SELECT count(*) FROM ballot_box") == [(len(CAST),)]
    assert sorted((each.id, each.choice, each.nonce) for each in found) == BALLOTS
    assert (held, "is void" in said) == ([released.vote_id], False)


def test_a_changed_file_of_ballots_is_not_used_and_the_vote_is_void(
    released: Released, tmp_path: Path
) -> None:
    keys_file = released.keys_file.copy_into(tmp_path)
    changed = Path(f"{released.keys_file}.ballots").read_bytes().replace(b'"no"', b'"yes"', 1)
    Path(f"{keys_file}.ballots").write_bytes(changed)
    with restored("restore", "--live", released.out, "--keys", keys_file) as (_, said, _):
        assert f"The secret vote {released.vote_id} of c02 is void" in said
