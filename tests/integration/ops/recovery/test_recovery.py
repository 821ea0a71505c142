"""A cell's databases are backed up and come back, with what their broker held sent again. No broker runs."""

import json
import re
import shutil
import stat
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from datetime import UTC, datetime
from pathlib import Path
from typing import Any, ClassVar, NamedTuple

import msgspec
import psycopg
import pytest
from click.testing import CliRunner

from chassis.context import Context
from contracts import envelope
from contracts.department import CellRestored
from contracts.naming import DEPARTMENTS_EXCHANGE
from contracts.streams import STREAMS, is_subscribed
from ops.cell import DATABASES, SERVICES, Cell
from ops.commands.restore import restore
from ops.department_list import DepartmentList
from ops.errors import OperatorError
from ops.program import RunningProgram
from ops.recovery import keys, manifest
from ops.recovery.manifest import Manifest
from ops.recovery.restore import Restore, check_backup, resume_databases
from ops.recovery.rollback import compute_last_skipped_number, compute_next_epoch
from ops.runtime.display import Display
from ops.runtime.processes import derive_signing_key, format_sealing_keys
from ops.runtime.startup import check_restore_complete, get_restore_marker
from ops.runtime.supervision import Supervisor
from ops.servers.postgres import PostgresServer
from ops.servers.servers import Servers, load_saved_servers
from tests.support.backups import write_archives, write_backup
from tests.support.patience import patient_database
from tests.support.servers import remove, temporary_cell

pytestmark = pytest.mark.extended

QUIET = Display(quiet=True)
PHOTO = "originals/ab/abcdef"


class Told(msgspec.Struct, frozen=True):
    """Some event of intake's."""

    type: ClassVar[str] = "intake.case.told.v1"
    number: int


class Made(NamedTuple):
    """A cell, and the backup that was made of it."""

    cell: Cell
    out: Path
    keys: Path


@contextmanager
def databases_of(cell: Cell) -> Iterator[Servers]:
    server = PostgresServer(cell, durable=False)
    running = RunningProgram(server.prepare(), cell.logs / "postgres.log")
    try:
        server.wait(running.check)
        yield Servers(cell)
    finally:
        running.stop()


def rows(servers: Servers, service: str, query: str, *values: object) -> list[tuple[Any, ...]]:
    with psycopg.connect(servers.databases.url(service)) as connection:
        cursor = connection.execute(query.encode(), values)
        return cursor.fetchall() if cursor.description else []


def tell(servers: Servers, case: str, sequences: range, *, sent: bool = True) -> None:
    database = patient_database(servers.databases.url("intake"), source="intake")
    with database.writing(Context(correlation_id="a test")) as uow:
        for n in sequences:
            uow.outbox.event(Told(n), subject=case, sequence=n, ordering_key=case)
    database.close()
    if sent:
        rows(servers, "intake", "UPDATE outbox SET sent_at = now() WHERE ordering_key = %s", case)


def about_to_be_told(servers: Servers, department: str) -> None:
    database = patient_database(servers.databases.url("dispatch"), source="dispatch")
    with database.writing(Context(correlation_id="a test")) as uow:
        uow.outbox.to_department(
            Told(1), department=department, subject="an order", sequence=1, ordering_key="a case"
        )
    database.close()


def take(servers: Servers, service: str, case: str, sequence: int) -> None:
    rows(servers, service, "INSERT INTO inbox_cursor VALUES ('intake', %s, %s)", case, sequence)


def park(servers: Servers, service: str, case: str) -> None:
    query = "SELECT id, body FROM outbox WHERE ordering_key = %s"
    ((event_id, body),) = rows(servers, "intake", query, case)
    rows(
        servers,
        service,
        "INSERT INTO inbox_parked (message_key, queue, routing_key, source, aggregate, sequence, reason, "
        "headers, body) VALUES (%s, 'x.inbox.0', 'x', 'intake', %s, 1, 'a test', '{}', %s)",
        str(event_id),
        case,
        body,
    )


def wait(servers: Servers, service: str, case: str, sequence: int) -> None:
    query = "SELECT id, body FROM outbox WHERE ordering_key = %s ORDER BY position"
    event_id, body = rows(servers, "intake", query, case)[sequence - 1]
    insert = "INSERT INTO inbox_waiting VALUES ('intake', %s, %s, %s, %s)"
    rows(servers, service, insert, case, sequence, event_id, body)


def epochs(servers: Servers, service: str, query: str) -> set[int]:
    return {envelope.get_epoch(envelope.decode(bytes(row[0]))) for row in rows(servers, service, query)}


FOLLOWERS = tuple(service for service in STREAMS if is_subscribed(service, Told.type))


@pytest.fixture(scope="module")
def made() -> Iterator[Made]:
    """A cell that was backed up, in the format of earlier releases, while messages were queued."""
    folder, cell = temporary_cell("before")
    with databases_of(cell) as servers:
        servers.databases.create()
        for service in DATABASES:
            servers.databases.migrate(service)
        tell(servers, "taken", range(1, 3))
        tell(servers, "under way", range(1, 4))
        tell(servers, "parked", range(1, 2))
        tell(servers, "unsent", range(1, 2), sent=False)
        for service in FOLLOWERS:
            take(servers, service, "taken", 2)
            take(servers, service, "under way", 1 if service == "notify" else 3)
            if service == "governance":
                park(servers, service, "parked")
            else:
                take(servers, service, "parked", 1)
        rows(servers, "notify", "INSERT INTO inbox_attempt VALUES ('some message', 1)")
        wait(servers, "notify", "under way", 3)
        about_to_be_told(servers, "CGJ")
        (cell.media / PHOTO).parent.mkdir(parents=True)
        (cell.media / PHOTO).write_bytes(b"a photo")
        (cell.media / "incoming").mkdir()
        (cell.media / "incoming" / "half").write_bytes(b"half a photo")
        (cell.departments / "CGJ.env").write_text("export QIAOTOU_TOKEN=known-to-them\n")
        cell.secrets.ensure("sealing key 1")
        cell.secrets.ensure("signing key")
        out, kept = folder / "out", folder / "keys.json"
        write_archives(cell, out, kept)
        yield Made(cell, out, kept)
    remove(folder)


@pytest.fixture(scope="module")
def restored(made: Made) -> Iterator[tuple[Cell, Servers]]:
    """A cell of another name into which the backup was restored, with its databases running."""
    folder, cell = temporary_cell("after")
    Restore(cell, QUIET).run(made.out, made.keys)
    with databases_of(cell) as servers:
        yield cell, servers
    remove(folder)


@pytest.fixture
def elsewhere() -> Iterator[Cell]:
    """An empty cell."""
    folder, cell = temporary_cell("elsewhere")
    yield cell
    remove(folder)


@pytest.fixture
def copied(made: Made, tmp_path: Path) -> Path:
    """A copy of the backup, to be spoiled."""
    return Path(shutil.copytree(made.out, tmp_path / "copied"))


def unsent(servers: Servers, case: str) -> list[int]:
    query = (
        "SELECT (convert_from(body, 'UTF8')::json->>'sequence')::int FROM outbox "
        "WHERE sent_at IS NULL AND ordering_key = %s ORDER BY position"
    )
    return [row[0] for row in rows(servers, "intake", query, case)]


def test_what_a_follower_had_not_taken_is_sent_again(restored: tuple[Cell, Servers]) -> None:
    _, servers = restored
    assert len(FOLLOWERS) == 3
    assert {case: unsent(servers, case) for case in ("taken", "under way", "parked", "unsent")} == {
        "taken": [],
        "under way": [2, 3],
        "parked": [],
        "unsent": [1],
    }


def test_whatever_is_still_to_be_told_or_taken_is_of_a_new_epoch(restored: tuple[Cell, Servers]) -> None:
    cell, servers = restored
    ((epoch,),) = rows(servers, "intake", "SELECT DISTINCT epoch FROM source_epoch")
    assert epoch > 1
    for service in SERVICES:
        assert rows(servers, service, "SELECT source, epoch FROM source_epoch ORDER BY 1") == [
            (source, epoch) for source in sorted(SERVICES)
        ]
    assert epochs(servers, "intake", "SELECT body FROM outbox WHERE sent_at IS NULL") == {epoch}
    assert epochs(servers, "intake", "SELECT body FROM outbox WHERE sent_at IS NOT NULL") == {1}
    assert epochs(servers, "notify", "SELECT body FROM inbox_waiting") == {epoch}
    assert epochs(servers, "governance", "SELECT body FROM inbox_parked") == {epoch}
    again = resume_databases(cell, servers, QUIET, mode="test")
    assert again.epoch > epoch
    assert epochs(servers, "intake", "SELECT body FROM outbox WHERE sent_at IS NULL") == {again.epoch}


def test_two_restores_of_one_backup_never_begin_the_same_epoch() -> None:
    first = compute_next_epoch(1, now=datetime(2026, 11, 28, 17, 0, 0, tzinfo=UTC))
    second = compute_next_epoch(1, now=datetime(2026, 11, 28, 17, 0, 1, tzinfo=UTC))
    assert first < second < envelope.LAST_EPOCH
    assert compute_next_epoch(second, now=datetime(2026, 11, 28, tzinfo=UTC)) == second + 1


def test_case_numbers_go_on_above_those_that_the_lost_time_may_have_given_out(
    restored: tuple[Cell, Servers],
) -> None:
    _, servers = restored
    ((last,),) = rows(servers, "intake", "SELECT last FROM case_number ORDER BY day DESC LIMIT 1")
    assert last > 0
    ends = ("2026-11-28T00:01:00+08:00", "2026-11-28T00:02:00+08:00", "2026-11-28T23:59:59+08:00")
    assert [compute_last_skipped_number(datetime.fromisoformat(each)) for each in ends] == [
        600,
        1200,
        863_990,
    ]


def test_every_department_is_told_before_its_orders_come(made: Made, restored: tuple[Cell, Servers]) -> None:
    _, servers = restored
    query = "SELECT routing_key, body FROM outbox WHERE exchange = %s ORDER BY position"
    first: dict[str, envelope.CloudEvent] = {}
    for code, body in rows(servers, "dispatch", query, DEPARTMENTS_EXCHANGE):
        event = envelope.decode(bytes(body))
        if envelope.get_epoch(event) > 1:
            first.setdefault(code, event)
    assert first.keys() == set(DepartmentList(made.cell).codes())
    for event in first.values():
        restore = envelope.decode_data(event.data, CellRestored)
        assert (restore.epoch, restore.known_until) == (event.epoch, manifest.read(made.out).began_at)


def test_nobody_is_suspected_for_what_another_broker_delivered(restored: tuple[Cell, Servers]) -> None:
    _, servers = restored
    assert rows(servers, "notify", "SELECT count(*) FROM inbox_attempt") == [(0,)]


def test_keys_settings_and_media_are_those_of_before(made: Made, restored: tuple[Cell, Servers]) -> None:
    cell, _ = restored
    assert (format_sealing_keys(cell), derive_signing_key(cell)) == (
        format_sealing_keys(made.cell),
        derive_signing_key(made.cell),
    )
    assert (cell.departments / "CGJ.env").read_text() == "export QIAOTOU_TOKEN=known-to-them\n"
    assert (cell.media / PHOTO).read_bytes() == b"a photo"
    assert not (cell.media / "incoming").exists()
    assert not get_restore_marker(cell).exists()


def test_the_data_hold_no_secret_and_the_keys_are_for_their_owner_alone(made: Made) -> None:
    written = b"".join(path.read_bytes() for path in made.out.rglob("*") if path.is_file())
    for name, secret in made.cell.secrets.read_all().items():
        assert secret.encode() not in written, name
    for derived in (derive_signing_key(made.cell), format_sealing_keys(made.cell).removeprefix("1:")):
        assert derived.encode() not in written
        assert bytes.fromhex(derived) not in written
    assert stat.S_IMODE(made.keys.stat().st_mode) == 0o600


def test_one_file_of_keys_serves_the_backups_before_and_after_a_new_token(
    made: Made, elsewhere: Cell, tmp_path: Path
) -> None:
    file, settings = Path(shutil.copy(made.keys, tmp_path)), made.cell.departments / "CGJ.env"
    before, after = settings.read_text(), "export QIAOTOU_TOKEN=rotated\n"
    settings.write_text(after)
    try:
        write_backup(made.cell, tmp_path / "later", file)
    finally:
        settings.write_text(before)
    found = [check_backup(elsewhere, each, file)[1] for each in (made.out, tmp_path / "later")]
    assert [each.departments["CGJ"] for each in found] == [before, after]


def test_a_cell_that_holds_something_is_not_restored_into(made: Made, elsewhere: Cell) -> None:
    elsewhere.secrets.ensure("anything")
    before = elsewhere.secrets.read_all()
    with pytest.raises(OperatorError, match="not empty"):
        Restore(elsewhere, QUIET).run(made.out, made.keys)
    assert elsewhere.secrets.read_all() == before


def test_what_a_cell_holds_is_thrown_away_where_that_is_meant_alone(made: Made, elsewhere: Cell) -> None:
    elsewhere.secrets.ensure("anything")
    asked = ["--cell", str(elsewhere.folder), str(made.out), "--keys", str(made.keys), "--replace", "--live"]
    declined = CliRunner().invoke(restore, asked, input="n\n")
    assert declined.exit_code == 1
    assert re.search(r"backup of \d{4}-\d\d-\d\d \d\d:\d\d .* Continue", declined.output)
    assert "anything" in elsewhere.secrets.read_all()
    ran = CliRunner().invoke(restore, [*asked, "--yes"])
    assert ran.exit_code == 0, ran.output
    assert "anything" not in elsewhere.secrets.read_all()
    assert (elsewhere.media / PHOTO).read_bytes() == b"a photo"


Other = tuple[Cell, Servers, Path]


@pytest.fixture
def other(restored: tuple[Cell, Servers]) -> Iterator[Other]:
    """A cell whose PostgreSQL is somebody else's, that server, and what the cell's own broker holds."""
    cell, servers = restored
    folder, own = temporary_cell(cell.folder.name)
    own.update_file(name=cell.name)
    own.secrets.restore(cell.secrets.read_all(), sealing_version=cell.secrets.sealing_version)
    held = folder / own.folder.name / "rabbitmq" / "mnesia" / "queues"
    held.parent.mkdir(parents=True)
    held.touch()
    yield own, servers, held
    remove(folder)


def test_after_a_database_of_ones_own_was_restored_the_rest_is_done(
    other: Other, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Seen failing: without emptying the broker, which goes on to deliver what was forgotten."""
    cell, servers, held = other
    query = "SELECT max(epoch) FROM source_epoch"
    ((before,),) = rows(servers, "dispatch", query)
    monkeypatch.setenv("DATABASE_URL", servers.postgres.url if servers.postgres else "")
    ran = CliRunner().invoke(restore, ["--cell", str(cell.folder), "--after-database", "--live"])
    assert ran.exit_code == 0, ran.output
    ((after,),) = rows(servers, "dispatch", query)
    assert after > before
    assert load_saved_servers(cell).keys() == {"DATABASE_URL"}
    assert not held.exists()
    assert not get_restore_marker(cell).exists()


def test_a_cell_without_its_name_is_not_restored_as_an_empty_district(other, monkeypatch):
    cell, servers, _ = other
    (cell.folder / "cell.json").unlink()
    monkeypatch.setenv("DATABASE_URL", servers.postgres.url)
    ran = CliRunner().invoke(restore, ["--cell", str(cell.folder), "--after-database", "--live"])
    assert "put back cell.json" in str(ran.exception)


def test_what_is_broken_off_after_ones_own_database_was_restored_is_not_started(
    other: Other, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Seen failing: without the mark: up starts a cell whose services say what nobody is told."""
    cell, servers, _ = other
    asked = ["--cell", str(cell.folder), "--after-database", "--live"]
    monkeypatch.setenv("DATABASE_URL", "postgresql://nobody@127.0.0.1:1/postgres")
    assert CliRunner().invoke(restore, asked).exit_code == 1
    with pytest.raises(OperatorError, match="--after-database"):
        check_restore_complete(cell)
    monkeypatch.setenv("DATABASE_URL", servers.postgres.url if servers.postgres else "")
    assert CliRunner().invoke(restore, asked).exit_code == 0
    assert not get_restore_marker(cell).exists()


def test_the_rest_is_not_done_for_a_cell_that_runs_or_has_its_own_database(
    elsewhere: Cell, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Seen failing: with the servers remembered first: a running cell's commands go to others."""
    asked = ["--cell", str(elsewhere.folder), "--after-database", "--live"]
    with pytest.raises(OperatorError, match="add --live"):
        CliRunner().invoke(restore, asked[:-1], catch_exceptions=False)
    known = elsewhere.run / "servers.json"
    known.write_text('{"AMQP_URI": "amqp://somewhere"}')
    with pytest.raises(OperatorError, match="is not set"):
        CliRunner().invoke(restore, asked, catch_exceptions=False)
    monkeypatch.setenv("DATABASE_URL", "postgresql://somebody@somewhere/postgres")
    monkeypatch.setattr(Supervisor, "is_running", lambda _: True)
    with pytest.raises(OperatorError, match="is running"):
        CliRunner().invoke(restore, asked, catch_exceptions=False)
    assert load_saved_servers(elsewhere) == {"AMQP_URI": "amqp://somewhere"}
    assert not get_restore_marker(elsewhere).exists()


def test_a_restore_that_was_broken_off_is_not_started(elsewhere: Cell) -> None:
    from ops.runtime.startup import Startup  # noqa: PLC0415 - what it starts is a whole cell

    get_restore_marker(elsewhere).touch()
    with pytest.raises(OperatorError, match="interrupted"):
        Startup(elsewhere, QUIET, mode="test").run()


def refused(elsewhere: Cell, out: Path, keys_file: Path, match: str) -> None:
    with pytest.raises(OperatorError, match=match):
        Restore(elsewhere, QUIET).run(out, keys_file)
    assert elsewhere.secrets.read_all() == {}
    assert not (elsewhere.folder / "postgres" / "data").exists()
    assert not get_restore_marker(elsewhere).exists()


def test_nothing_is_restored_without_the_keys(made: Made, elsewhere: Cell, tmp_path: Path) -> None:
    refused(elsewhere, made.out, tmp_path / "none", "with the cell's keys")
    others = tmp_path / "others"
    known = keys.read(made.keys)
    others.write_bytes(msgspec.json.encode(msgspec.structs.replace(known, secrets={keys.SEAL: "another"})))
    refused(elsewhere, made.out, others, "the seal does not match")
    older = tmp_path / "older"
    older.write_bytes(msgspec.json.encode(msgspec.structs.replace(known, sealing_version=0)))
    refused(elsewhere, made.out, older, "ends with key 0")


def test_a_manifest_that_was_changed_is_refused(made: Made, elsewhere: Cell, copied: Path) -> None:
    path = copied / manifest.NAME
    content = json.loads(path.read_bytes())
    path.write_text(json.dumps(content | {"mode": "demo"}))
    refused(elsewhere, copied, made.keys, "the seal does not match")
    path.unlink()
    refused(elsewhere, copied, made.keys, "is not a backup")


SPOILT: dict[str, Callable[[Path], object]] = {
    "missing": lambda path: path.unlink(),
    "does not match the manifest": lambda path: path.write_bytes(path.read_bytes()[:-1] + b"x"),
}


@pytest.mark.parametrize("match", SPOILT)
@pytest.mark.parametrize("name", sorted(manifest.NEEDED))
def test_a_file_that_was_changed_is_refused(
    made: Made, elsewhere: Cell, copied: Path, name: str, match: str
) -> None:
    SPOILT[match](copied / name)
    refused(elsewhere, copied, made.keys, match)


def test_a_newer_software_or_another_machine_is_refused(made: Made, elsewhere: Cell, copied: Path) -> None:
    seal = keys.read(made.keys).secrets[keys.SEAL]
    known = manifest.read(made.out)
    for changed, match in (
        ({"schema": known.schema | {"intake": "9999"}}, "newer version"),
        ({"postgres": known.postgres + 1}, "cannot be read by PostgreSQL"),
        ({"machine": "abacus"}, "cannot be read by PostgreSQL"),
    ):
        forge(copied, known, seal, changed)
        refused(elsewhere, copied, made.keys, match)


def forge(out: Path, known: Manifest, seal: str, changed: dict[str, Any]) -> None:
    forged = msgspec.structs.replace(known, **changed).with_seal(seal)
    (out / manifest.NAME).write_bytes(forged.encode())


def kept(cell: Cell, out: Path, keys_file: Path, match: str) -> None:
    """Ask for the cell to be replaced; it is refused, and the cell is what it was."""
    asked = ["--cell", str(cell.folder), str(out), "--keys", str(keys_file), "--replace", "--yes", "--live"]
    before = cell.secrets.read_all()
    with pytest.raises(OperatorError, match=match):
        CliRunner().invoke(restore, asked, catch_exceptions=False)
    assert "anything" in before
    assert cell.secrets.read_all() == before
    assert (cell.media / PHOTO).read_bytes() == b"an older photo"


def test_nothing_is_thrown_away_for_a_backup_that_does_not_fit(
    made: Made, elsewhere: Cell, copied: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Seen failing: with the hashes alone checked before the cell is emptied."""
    elsewhere.secrets.ensure("anything")
    (elsewhere.media / PHOTO).parent.mkdir(parents=True)
    (elsewhere.media / PHOTO).write_bytes(b"an older photo")
    within = elsewhere.departments / "keys.json"
    shutil.copy(made.keys, within)
    kept(elsewhere, made.out, within, "would be deleted by --replace")
    seal, known = keys.read(made.keys).secrets[keys.SEAL], manifest.read(made.out)
    forge(copied, known, seal, {"schema": known.schema | {"intake": "9999"}})
    kept(elsewhere, copied, made.keys, "newer version")
    forge(copied, known, seal, {"machine": "abacus"})
    kept(elsewhere, copied, made.keys, "cannot be read by PostgreSQL")
    with monkeypatch.context() as patched:
        patched.setenv("DATABASE_URL", "postgresql://somebody@somewhere/postgres")
        kept(elsewhere, made.out, made.keys, "with its own tools")
    (elsewhere.run / "servers.json").write_text('{"DATABASE_URL": "postgresql://somebody@somewhere/x"}')
    kept(elsewhere, made.out, made.keys, "with its own tools")


def test_a_database_of_ones_own_is_left_to_its_own_tools(
    made: Made, elsewhere: Cell, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("DATABASE_URL", "postgresql://somebody@somewhere/postgres")
    refused(elsewhere, made.out, made.keys, "with its own tools")
