"""A cell starts in the mode that was asked for, or not at all."""

from pathlib import Path

import pytest
from click.testing import CliRunner

from demo.__main__ import main as demo
from ops import container
from ops.cell import Cell
from ops.cli import main
from ops.errors import OperatorError
from ops.runtime.display import Display
from ops.runtime.mode import read_requested_mode, resolve_mode
from ops.runtime.production import check_passwords
from ops.runtime.startup import Startup
from ops.servers.servers import load_saved_servers
from tools.bench.__main__ import main as bench


@pytest.fixture
def cell(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Cell:
    monkeypatch.delenv("QIAOTOU_MODE", raising=False)
    monkeypatch.setattr("ops.commands.up.Startup", started_for_nothing)
    return Cell(tmp_path / "cell")


def started_for_nothing(*_: object, **__: object) -> None:
    pytest.fail("the cell was started")


def refused(cell: Cell, *arguments: str) -> str:
    """Run a command that has to fail; return its one sentence, in one line."""
    ran = CliRunner().invoke(main, [arguments[0], "--cell", str(cell.folder), *arguments[1:]])
    assert ran.exit_code == 1, ran.output
    assert not isinstance(ran.exception, OperatorError)
    return " ".join(ran.output.split())


def test_a_new_cell_is_a_demo_unless_somebody_asks_for_another_mode(cell: Cell) -> None:
    assert resolve_mode(cell, None) == "demo"
    assert resolve_mode(cell, "test") == "test"
    cell.save_mode("production")
    assert resolve_mode(cell, None) == resolve_mode(cell, "production") == "production"


def test_the_environment_is_obeyed(cell: Cell, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("QIAOTOU_MODE", "production")
    assert read_requested_mode() == read_requested_mode("production") == "production"
    assert "not prepared for production yet. ./qiaotou init" in refused(cell, "up")


def test_an_unknown_mode_is_refused(cell: Cell, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("QIAOTOU_MODE", "prod")
    assert "QIAOTOU_MODE is 'prod', and has to be one of demo, production, test." in refused(cell, "up")


def test_two_modes_at_once_are_refused(cell: Cell, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("QIAOTOU_MODE", "production")
    assert "--mode demo contradicts QIAOTOU_MODE=production" in refused(cell, "up", "--mode", "demo")


def test_production_has_to_be_prepared(cell: Cell) -> None:
    assert "./qiaotou init creates its first administrator" in refused(cell, "up", "--mode", "production")


def test_a_demo_never_becomes_a_real_district(cell: Cell) -> None:
    cell.save_mode("demo")
    assert "holds a demo, whose passwords are public" in refused(cell, "up", "--mode", "production")
    keys = cell.folder.parent / "keys"
    assert "./qiaotou init --replace" in refused(cell, "init", "--keys", str(keys))


@pytest.mark.parametrize("mode", ["demo", "test"])
def test_a_real_district_never_becomes_a_demo(cell: Cell, mode: str, monkeypatch: pytest.MonkeyPatch) -> None:
    cell.save_mode("production")
    assert f"a production cell, which cannot become a {mode}" in refused(cell, "up", "--mode", mode)
    monkeypatch.setenv("QIAOTOU_MODE", mode)
    assert f"a production cell, which cannot become a {mode}" in refused(cell, "up")


def test_production_is_not_shown_to_a_network_without_tls(cell: Cell) -> None:
    cell.save_mode("production")
    assert "--lan would send the passwords of a production cell without TLS" in refused(cell, "up", "--lan")


@pytest.mark.parametrize("command", [demo, bench])
def test_nothing_invented_runs_in_a_real_district(
    cell: Cell, command: object, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("demo.__main__.Supervisor", started_for_nothing)
    cell.save_mode("production")
    photo = cell.media / "photo"
    photo.touch()
    ran = CliRunner().invoke(command, ["--cell", str(cell.folder)])  # type: ignore[arg-type]
    assert ran.exit_code != 0
    assert "holds a production cell, which is not for" in f"{ran.output}{ran.exception}"
    assert photo.exists()


@pytest.mark.parametrize(
    ("variable", "url"),
    [
        ("DATABASE_URL", "postgresql://postgres:postgres@db/postgres"),
        ("DATABASE_URL", "postgresql://chief:chief@db/postgres"),
        ("AMQP_URI", "amqp://broker"),
        ("AMQP_URI", "amqp://guest:guest@broker/"),
        ("AMQP_URI", "amqp://chief:x7Qf21m2@one/;amqp://guest:guest@two/"),
    ],
)
def test_a_default_password_is_refused(variable: str, url: str) -> None:
    with pytest.raises(OperatorError, match=f"{variable} contains a default password"):
        check_passwords({variable: url})


def test_a_refused_server_is_not_remembered(cell: Cell, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("DATABASE_URL", "postgresql://postgres:postgres@db/postgres")
    with pytest.raises(OperatorError, match="DATABASE_URL contains a default password"):
        Startup(cell, Display(quiet=True), mode="production").run()
    with pytest.raises(OperatorError, match="DATABASE_URL contains a default password"):
        container.prepare(cell, mode="production")
    assert "DATABASE_URL contains a default password" in refused(
        cell, "init", "--keys", f"{cell.folder}.keys"
    )
    assert load_saved_servers(cell) == {}


def test_a_random_password_is_accepted() -> None:
    check_passwords(
        {"DATABASE_URL": "postgresql://chief:x7Qf%21m2@db/postgres", "AMQP_URI": "amqp://a:7hq@b"}
    )
    check_passwords({"DATABASE_URL": "postgresql://chief@db/postgres"})


@pytest.mark.parametrize(
    ("own", "asked", "reason"),
    [
        ("demo", "production", "holds a demo, whose passwords are public"),
        ("production", "demo", "holds a production cell, which cannot become a demo"),
    ],
)
def test_a_container_obeys_the_mode_or_ends(
    cell: Cell,
    monkeypatch: pytest.MonkeyPatch,
    capsys: pytest.CaptureFixture[str],
    *,
    own: str,
    asked: str,
    reason: str,
) -> None:
    monkeypatch.setenv("QIAOTOU_FOLDER", str(cell.folder))
    monkeypatch.setattr(container, "prepare", started_for_nothing)
    monkeypatch.setenv("QIAOTOU_MODE", asked)
    cell.save_mode(own)
    assert container.main(["prepare"]) == 1
    assert reason in capsys.readouterr().err
    monkeypatch.setenv("QIAOTOU_MODE", "real")
    assert container.main(["prepare"]) == 1


def test_a_container_prepares_what_it_was_told(cell: Cell, monkeypatch: pytest.MonkeyPatch) -> None:
    prepared: list[str] = []
    monkeypatch.setenv("QIAOTOU_FOLDER", str(cell.folder))
    monkeypatch.setattr(container, "prepare", lambda _cell, *, mode: prepared.append(mode))
    monkeypatch.setenv("QIAOTOU_MODE", "production")
    assert container.main(["prepare"]) == 0
    assert prepared == ["production"]
