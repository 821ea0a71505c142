"""A cell's identity and settings stay with its folder."""

import os
import socket
import subprocess

import pytest
from click.testing import CliRunner

from ops import settings
from ops.cell import Cell
from ops.cli import main
from ops.errors import OperatorError
from ops.program import Program
from ops.recovery import keys
from ops.recovery.restore import check_cell_is_empty
from ops.runtime import mode
from ops.runtime.display import Display
from ops.runtime.startup import Startup
from ops.runtime.supervision import build_configuration
from ops.servers import system_user

URL, KEY = "QIAOTOU_PUBLIC_URL", "QIAOTOU_MAP_KEY"
SITE = "https://district.example"


@pytest.fixture
def cell(tmp_path, monkeypatch):
    for name in settings.NAMES:
        monkeypatch.delenv(name, raising=False)
    return Cell(tmp_path / "eastside")


def run(cell, *words, typed=None):
    return CliRunner().invoke(main, ["settings", *words, "--cell", str(cell.folder)], input=typed)


def move(cell):
    return Cell(cell.folder.rename(cell.folder.with_name("data")))


def leave_earlier_start(cell, cell_mode, **variables):
    program = Program(name="gateway", command=("true",), environment=variables, directory=cell.folder)
    (cell.run / "supervisor.conf").write_text(build_configuration(cell, [program]))
    (cell.run / "mode").write_text(cell_mode)


def test_a_renamed_cell_keeps_its_identity(cell):
    cell.save_mode("production")
    before = cell.file
    assert move(cell).file == before


def test_a_cell_of_an_earlier_version_adopts_its_last_start_even_after_a_move(cell):
    leave_earlier_start(
        cell,
        "production",
        QIAOTOU_AMQP_URI="amqp://gateway:pw@127.0.0.1:5672/qiaotou_eastside",
        RABBITMQ_NODENAME="qiaotou-1234@localhost",
        QIAOTOU_MAP_KEY="a%2Fb,c=d",
    )
    (cell.run / "servers.json").write_text('{"DATABASE_URL": "postgresql://db"}')
    (cell.folder / "processes.json").write_text('{"intake": 2}')
    moved = move(cell)
    settings.save_environment(moved)
    (moved.run / "supervisor.conf").unlink()
    assert (moved.name, moved.file.node) == ("qiaotou_eastside", "qiaotou-1234@localhost")
    assert (moved.known_mode, moved.process_counts) == ("production", {"intake": 2})
    assert settings.load_saved(moved) == {"DATABASE_URL": "postgresql://db", KEY: "a%2Fb,c=d"}


def test_the_simulations_cheap_hashes_are_not_adopted(cell):
    leave_earlier_start(cell, "demo", QIAOTOU_ARGON2="1,1024,1", QIAOTOU_MODE="demo")
    cell.save_mode("production")
    assert settings.load_saved(cell) == {}


def test_the_environment_wins_and_is_remembered(cell, monkeypatch):
    settings.save(cell, {URL: "https://old.example", KEY: "k", "QIAOTOU_MAP_CREDIT": "Survey"})
    monkeypatch.setenv(URL, SITE)
    monkeypatch.setenv("QIAOTOU_MAP_CREDIT", "")
    with settings.apply_saved(cell.folder):
        assert (os.environ[URL], os.environ[KEY]) == (SITE, "k")
        settings.save_environment(cell)
    assert KEY not in os.environ
    assert settings.load_saved(cell) == {URL: SITE, KEY: "k"}


def test_a_secret_travels_with_the_keys_only(cell):
    assert run(cell, "set", f"{URL}={SITE}", KEY, typed="hush\n").exit_code == 0
    assert run(cell, "list").output == f"{KEY}=(secret)\n{URL}={SITE}\n"
    assert b"hush" not in settings.encode_for_backup(cell) + (cell.folder / "cell.json").read_bytes()
    assert "hush" in keys.collect_from_cell(cell).secrets.values()
    run(cell, "unset", KEY)
    assert "hush" not in cell.secrets.read_all().values()


@pytest.mark.parametrize(
    ("assignment", "advice"),
    [
        ("QIAOTOU_PUBLIC_URI=x", f"Did you mean {URL}?"),
        (f"{URL}=district.example", "such as https://"),
        ("QIAOTOU_TRUSTED_PROXIES=yes", "trusted_proxies"),
        ("QIAOTOU_ALERTS_TO=it@district.example", "QIAOTOU_SMTP_URL"),
        (f'{KEY}=a"b', "double quote"),
    ],
)
def test_a_setting_that_would_stop_the_next_start_is_refused(cell, assignment, advice):
    result = run(cell, "set", assignment)
    assert advice in " ".join(result.output.split())
    assert (result.exit_code, settings.load_saved(cell)) == (1, {})


def test_a_restore_keeps_newer_settings_and_leaves_the_originals_broker_alone(cell, tmp_path):
    settings.save(cell, {URL: SITE, KEY: "old", "AMQP_URI": "amqp://live"})
    cell.save_process_counts({"intake": 2})
    target = Cell(tmp_path / "restored")
    settings.save(target, {KEY: "new"})
    target.secrets.ensure("postgres")
    target.reset_identity()
    check_cell_is_empty(target)
    keys.install(keys.collect_from_cell(cell), target)
    assert settings.restore(target, settings.encode_for_backup(cell)) == ["AMQP_URI"]
    assert settings.load_saved(target) == {URL: SITE, KEY: "new"}
    assert target.process_counts == {"intake": 2}


def test_a_damaged_file_is_named(cell):
    (cell.folder / "cell.json").write_text("{")
    assert "is damaged" in " ".join(run(cell, "list").output.split())


def test_production_keeps_its_port(cell):
    port = cell.ports["gateway"]
    with socket.create_server(("127.0.0.1", port)), pytest.raises(OperatorError, match="up --port"):
        Startup(cell, Display(quiet=True), mode="production").run()
    assert Cell(cell.folder).ports["gateway"] == port


def test_no_demo_takes_the_place_of_a_moved_district(cell, monkeypatch, tmp_path):
    monkeypatch.setattr(mode, "DEFAULT_FOLDER", cell.folder)
    monkeypatch.setattr(mode, "_PRODUCTION_MARKER", tmp_path / "marker")
    mode.record_mode(cell, "production")
    move(cell)
    with pytest.raises(OperatorError, match="If you have moved it"):
        mode.resolve_mode(Cell(cell.folder), None)
    assert mode.resolve_mode(Cell(cell.folder), "demo") == "demo"


def test_servers_do_not_start_empty_beside_data_that_they_cannot_reach(cell, monkeypatch):
    monkeypatch.setattr(system_user, "can_access", lambda *_: False)
    (cell.folder / "postgres").mkdir()
    with pytest.raises(OperatorError, match="chmod"):
        system_user.choose_server_folder(cell, "postgres")


def test_servers_do_not_start_empty_when_their_data_was_left_behind(cell, tmp_path):
    (cell.folder / "elsewhere").symlink_to(tmp_path / "old-machine")
    with pytest.raises(OperatorError, match="old-machine"):
        system_user.choose_server_folder(cell, "postgres")


def test_another_user_cannot_make_the_settings_unreadable(cell, monkeypatch):
    monkeypatch.setattr(os, "geteuid", lambda: cell.run.stat().st_uid + 1)
    assert "sudo -u" in run(cell, "set", f"{URL}={SITE}").output
    assert settings.load_saved(cell) == {}


def test_a_host_stops_without_its_shared_folder(cell, tmp_path):
    (cell.folder / "shared").symlink_to(tmp_path / "unmounted")
    with subprocess.Popen(["sleep", "10"], env={"QIAOTOU_CELL": str(cell.folder)}) as process:
        CliRunner().invoke(main, ["down", "--cell", str(cell.folder)])
        assert process.poll() is not None
