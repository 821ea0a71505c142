from pathlib import Path

import pytest
from click.testing import CliRunner

from contracts.naming import PARTITIONS, is_queue_of, list_partitions, name_inbox_queue, name_reply_queue
from ops.cell import PROCESSES, SERVICES, Cell
from ops.cli import main
from ops.definitions import read_department_codes
from ops.errors import OperatorError
from ops.process_counts import read_counts
from ops.program import Program
from ops.runtime.processes import build_applications
from ops.servers.servers import Servers, save_servers


@pytest.fixture
def cell(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Cell:
    monkeypatch.setenv("DATABASE_URL", "postgresql://admin@127.0.0.1:1/postgres")
    monkeypatch.setenv("AMQP_URI", "amqp://127.0.0.1:1")
    made = Cell(tmp_path / "cell")
    save_servers(made)
    return made


def programs(cell: Cell) -> dict[str, Program]:
    return {each.name: each for each in build_applications(cell, Servers(cell), mode="test")}


def test_the_processes_of_a_service_share_its_partitions_and_nothing_else_changes(cell: Cell) -> None:
    before = programs(cell)
    assert tuple(before) == PROCESSES
    cell.save_process_counts({"intake": 3})
    after = programs(Cell(cell.folder))
    assert after.keys() - before.keys() == {"intake-2", "intake-3"}
    shares = [
        list_partitions(int(told["QIAOTOU_PROCESS"]), int(told["QIAOTOU_PROCESSES"]))
        for told in (after[name].environment for name in ("intake", "intake-2", "intake-3"))
    ]
    assert sorted(sum(shares, ())) == list(range(PARTITIONS))
    assert all(shares)
    assert after["dispatch"] == before["dispatch"]
    # It sends everything to one partition where no service has a second process.
    assert [each["relay"].environment["QIAOTOU_PROCESSES"] for each in (before, after)] == ["1", "3"]
    ports = [each.environment["QIAOTOU_METRICS_PORT"] for each in after.values()]
    assert len(set(ports)) == len(ports)
    cell.save_process_counts({"intake": 1})
    assert programs(Cell(cell.folder)) == before


def test_several_gateways_share_an_address_and_one_of_them_sends_alerts(
    cell: Cell, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("QIAOTOU_SMTP_URL", "smtps://127.0.0.1")
    monkeypatch.setenv("QIAOTOU_MAIL_FROM", "noreply@district.example")
    monkeypatch.setenv("QIAOTOU_ALERTS_TO", "duty@district.example")
    cell.save_process_counts({"gateway": 2})
    made = programs(cell)
    first, second = made["gateway"].environment, made["gateway-2"].environment
    assert first["QIAOTOU_HTTP_BIND"] == second["QIAOTOU_HTTP_BIND"]
    assert "QIAOTOU_ALERTS_TO" in first
    assert "QIAOTOU_ALERTS_TO" not in second
    assert f"gateway-2=127.0.0.1:{second['QIAOTOU_METRICS_PORT']}" in first["QIAOTOU_OBSERVED"]


@pytest.mark.parametrize(
    "text", ["intake", "intake=", "intake=0", "intake=5", "relay=2", "nobody=2", "gateway=-1"]
)
def test_a_number_that_cannot_be_is_refused(text: str) -> None:
    with pytest.raises(OperatorError):
        read_counts([text], services=SERVICES)


def test_the_command_keeps_the_numbers_for_the_next_start(cell: Cell) -> None:
    ran = CliRunner().invoke(main, ["processes", "--cell", str(cell.folder), "intake=2", "gateway=2"])
    assert ran.exit_code == 0, ran.output
    ran = CliRunner().invoke(main, ["processes", "--cell", str(cell.folder), "gateway=1"])
    assert Cell(cell.folder).process_counts == {"intake": 2}


@pytest.mark.parametrize("processes", [1, 2, 3, 4])
def test_each_queue_of_a_department_is_consumed_by_one_process(processes: int) -> None:
    queues = [name_reply_queue(code) for code in read_department_codes()] + [name_inbox_queue("dispatch", 0)]
    takers = [[k for k in range(processes) if is_queue_of(queue, k, processes)] for queue in queues]
    assert {len(each) for each in takers} == {1}
    assert {each[0] for each in takers} == set(range(processes))
