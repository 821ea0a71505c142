"""Which of several installations of PostgreSQL a cell takes."""

import os
from pathlib import Path

import pytest

from ops.cell import Cell
from ops.errors import OperatorError
from ops.runtime.display import Display
from ops.servers import postgres_programs, rabbitmq, rabbitmq_programs, system_user
from ops.servers.postgres import PostgresServer
from ops.upgrade.postgresql import upgrade_postgresql


@pytest.fixture
def cell(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Cell:
    """A new cell of an ordinary user, on a machine with Debian's versions 13 and 15."""
    monkeypatch.setattr(system_user, "is_root", lambda: False)
    monkeypatch.setattr(postgres_programs, "_DEBIAN", tmp_path / "debian")
    monkeypatch.setenv("PATH", str(tmp_path / "path"))
    monkeypatch.delenv(postgres_programs.VARIABLE, raising=False)
    for major in (13, 15):
        install(tmp_path / "debian" / str(major) / "bin", major)
    return Cell(tmp_path / "cell")


def install(folder: Path, major: int) -> Path:
    folder.mkdir(parents=True)
    for name in ("postgres", "initdb"):
        (folder / name).write_text(f"#!/bin/sh\necho 'postgres (PostgreSQL) {major}.1'\n")
        (folder / name).chmod(0o755)
    return folder


def store(cell: Cell, major: int) -> None:
    data = PostgresServer(cell).data
    data.mkdir(parents=True)
    (data / "PG_VERSION").write_text(f"{major}\n")


def test_a_new_cell_takes_the_named_version_or_else_the_newest(
    cell: Cell, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    assert [each.major for each in postgres_programs.list_installations()] == [15]
    install(tmp_path / "path", 17)
    assert PostgresServer(cell).major() == 17
    monkeypatch.setenv(postgres_programs.VARIABLE, str(install(tmp_path / "named", 16)))
    assert PostgresServer(cell).major() == 16


@pytest.mark.parametrize("named", ["nowhere", "debian/13/bin"])
def test_a_setting_that_is_of_no_use_is_refused(
    cell: Cell, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, named: str
) -> None:
    monkeypatch.setenv(postgres_programs.VARIABLE, str(tmp_path / named))
    with pytest.raises(OperatorError, match=r"QIAOTOU_POSTGRESQL names .* 15 or later"):
        PostgresServer(cell).prepare()


def test_a_cell_keeps_its_version_when_a_newer_one_is_installed(cell: Cell, tmp_path: Path) -> None:
    store(cell, 15)
    install(tmp_path / "path", 18)
    assert PostgresServer(cell).major() == 15


def test_data_of_18_takes_an_installed_18_and_is_never_downgraded(
    cell: Cell, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    store(cell, 18)
    other = install(tmp_path / "path", 18)
    monkeypatch.setenv(postgres_programs.VARIABLE, str(tmp_path / "debian/15/bin"))
    assert PostgresServer(cell).tool("postgres").parent == other
    upgrade_postgresql(cell, Display())
    assert "nothing to do" in capsys.readouterr().out


def test_data_whose_version_is_missing_is_refused_with_the_command_that_installs_it(cell: Cell) -> None:
    store(cell, 18)
    with pytest.raises(OperatorError, match=r"micromamba create .* -c conda-forge postgresql=18"):
        PostgresServer(cell).prepare()


def test_a_later_command_finds_the_programs_without_the_setting(
    cell: Cell, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    store(cell, 17)
    named = install(tmp_path / "named", 17)
    monkeypatch.setenv(postgres_programs.VARIABLE, str(named))
    PostgresServer(cell).prepare()
    monkeypatch.delenv(postgres_programs.VARIABLE)
    assert PostgresServer(cell).tool("postgres").parent == named


def test_a_rabbitmq_on_the_path_is_started_by_its_own_script_and_not_by_a_wrapper(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    scripts = tmp_path / "sbin"
    scripts.mkdir()
    for name in ("rabbitmq-server", "rabbitmq-script-wrapper"):
        (scripts / name).touch(mode=0o755)
    (tmp_path / "rabbitmq-server").symlink_to(scripts / "rabbitmq-script-wrapper")
    monkeypatch.setattr(rabbitmq_programs, "_SCRIPTS", tmp_path / "none")
    monkeypatch.setenv("PATH", os.fspath(tmp_path))
    assert rabbitmq_programs.find_server_script() == scripts / "rabbitmq-server"


def test_a_later_command_finds_the_rabbitmq_and_the_erlang_that_the_start_found(
    cell: Cell, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    scripts, erlang = tmp_path / "sbin", tmp_path / "erlang"
    for path, text in {
        scripts / "rabbitmq-server": "",
        scripts / "rabbitmqctl": "exec erl",
        erlang / "erl": "echo answered",
    }.items():
        path.parent.mkdir(exist_ok=True)
        path.write_text(f"#!/bin/sh\n{text}\n")
        path.chmod(0o755)
    monkeypatch.setattr(rabbitmq_programs, "_SCRIPTS", tmp_path / "none")
    monkeypatch.setenv("PATH", f"{scripts}:{erlang}")
    rabbitmq.RabbitNode(cell, ()).prepare()
    monkeypatch.setenv("PATH", os.fspath(tmp_path / "none"))
    assert rabbitmq.RabbitNode(cell, ()).ctl("status") == "answered\n"
