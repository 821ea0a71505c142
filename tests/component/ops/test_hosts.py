"""Two cell folders as the hosts of one cell, on two loopback addresses."""

import shutil
import socket
from pathlib import Path

import pytest
from click.testing import CliRunner

from gateway.operations.peers import probe_other_hosts
from gateway.settings import GatewaySettings
from ops import definitions, settings
from ops.cell import Cell
from ops.cli import main
from ops.department_list import DepartmentList
from ops.errors import OperatorError
from ops.recovery import keys
from ops.runtime import hosts, period_keys
from ops.runtime.processes import build_applications
from ops.runtime.startup import delete_data
from ops.servers.servers import Servers

FIRST, SECOND = "127.0.0.1", "127.0.0.2"
Pair = tuple[Cell, Cell]


@pytest.fixture
def storage(tmp_path: Path) -> Path:
    (tmp_path / "storage").mkdir()
    return tmp_path / "storage"


@pytest.fixture
def single(tmp_path: Path) -> Cell:
    cell = Cell(tmp_path / "first")
    settings.save(cell, {"DATABASE_URL": "postgresql://a:b@db.invalid", "AMQP_URI": "amqp://a:b@mq.invalid"})
    cell.save_mode("production")
    cell.secrets.rotate_sealing_key()
    period_keys.ensure_file(cell)
    DepartmentList(cell).remove("CGJ")
    (cell.media / "photo").write_text("a lamp")
    (cell.departments / "ZJJ.env").write_text("export QIAOTOU_TOKEN=kept")
    return cell


def shared_pair(cell: Cell, storage: Path) -> Pair:
    hosts.share(cell, storage, FIRST)
    hosts.join(Cell(storage.parent / "second"), storage, SECOND)
    return Cell(cell.folder), Cell(storage.parent / "second")


@pytest.fixture
def pair(single: Cell, storage: Path) -> Pair:
    return shared_pair(single, storage)


def start(cell: Cell) -> socket.socket:
    with settings.apply_saved(cell.folder):
        hosts.register_start(cell)
    return socket.create_server(cell.gateway)


def test_both_hosts_are_the_cell_that_was_shared(single: Cell, storage: Path) -> None:
    def state(cell: Cell) -> tuple[object, ...]:
        return (
            keys.collect_from_cell(cell),
            cell.file,
            DepartmentList(cell).codes(),
            (cell.media / "photo").read_text(),
            (cell.vote_keys / "vote").read_text(),
        )

    (single.ensure_vote_keys() / "vote").write_text("key")
    before = state(single)
    assert [state(each) for each in shared_pair(single, storage)] == [before, before]
    # A copy would escape erasure and the destruction of keys.
    assert not (single.folder / "media/photo").exists()
    assert not (single.folder / "period-keys.json").exists()
    assert not (single.folder / "vote-keys/vote").exists()


def test_a_password_that_one_host_revokes_is_not_brought_back_by_the_other(pair: Pair) -> None:
    old = definitions.build_for_cell(pair[1], ("ZJJ",))
    pair[0].secrets.delete("broker:department.ZJJ")
    assert (
        definitions.build_for_cell(pair[0], ("ZJJ",)) == definitions.build_for_cell(pair[1], ("ZJJ",)) != old
    )


def test_a_gateway_has_its_own_metrics_and_changes_and_watches_the_other(pair: Pair) -> None:
    second = pair[1]
    gateway = GatewaySettings.from_env(
        build_applications(second, Servers(second), mode="test")[-1].environment
    )
    assert Path(gateway.metrics_dir).is_relative_to(second.folder)
    assert f'"live.changes.{gateway.host_number}"' in definitions.to_text(
        definitions.build_for_cell(pair[0], ())
    )
    with socket.socket() as stopped:
        stopped.bind(pair[0].gateway)
        (sample,) = probe_other_hosts(gateway)
    assert (sample.labels["process"], sample.value) == (second.hosts[0].gateway, 0)


def test_an_interrupted_copy_can_be_repeated(single: Cell, storage: Path) -> None:
    shutil.copy(single.folder / "cell.json", storage)
    (storage / "media").mkdir()
    (storage / "media/erased-since").touch()
    hosts.share(single, storage, FIRST)
    assert [each.name for each in Cell(single.folder).media.iterdir()] == ["photo"]


def test_sharing_needs_an_address_an_empty_folder_and_external_servers(single: Cell, storage: Path) -> None:
    with pytest.raises(OperatorError, match="IPv4"):
        hosts.share(single, storage, "first")
    (storage / "secrets.json").touch()
    with pytest.raises(OperatorError, match="empty folder"):
        hosts.share(single, storage, FIRST)
    settings.save(single, {"AMQP_URI": ""})
    with pytest.raises(OperatorError, match="its own PostgreSQL or RabbitMQ"):
        hosts.share(single, storage, FIRST)


def test_no_cell_is_replaced_by_joining_or_deleted_by_one_host(pair: Pair, storage: Path) -> None:
    other = Cell(storage.parent / "other")
    other.secrets.ensure("index key")
    with pytest.raises(OperatorError, match="holds another cell"):
        hosts.join(other, storage, SECOND)
    with pytest.raises(OperatorError, match="Other hosts"):
        delete_data(pair[0])


def test_a_host_without_its_mount_does_not_become_an_empty_district(pair: Pair, storage: Path) -> None:
    shutil.rmtree(storage)
    storage.mkdir()
    with pytest.raises(OperatorError, match="Mount it"):
        Cell(pair[1].folder)
    assert list(storage.iterdir()) == []


def test_a_host_does_not_start_beside_another_version(pair: Pair, monkeypatch: pytest.MonkeyPatch) -> None:
    with start(pair[1]):
        start(pair[0]).close()
        monkeypatch.setattr(hosts, "read_version", lambda: "99.0")
        with pytest.raises(OperatorError, match=f"down on {SECOND}"):
            start(pair[0])
    start(pair[0]).close()


@pytest.mark.parametrize(
    "command", ["people rotate-key", "restore --after-database --live", f"hosts remove {SECOND}"]
)
def test_what_would_break_a_running_host_is_refused(pair: Pair, command: str) -> None:
    with start(pair[1]):
        result = CliRunner().invoke(main, command, env={"QIAOTOU_FOLDER": str(pair[0].folder)})
    assert result.exit_code == 1
    assert f"down on {SECOND}" in " ".join(result.output.split())


def test_a_removed_host_starts_only_after_joining_again(pair: Pair, storage: Path) -> None:
    hosts.remove(pair[0], SECOND)
    with pytest.raises(OperatorError, match="was removed"):
        start(pair[1])
    hosts.join(pair[1], storage, SECOND)
    start(pair[1]).close()
