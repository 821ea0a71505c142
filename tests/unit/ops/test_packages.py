from pathlib import Path
from typing import Any

import pytest

from ops.admin import doctor
from ops.cell import REPOSITORY
from ops.errors import OperatorError
from ops.servers import debian


@pytest.fixture
def machine(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> Any:
    """A machine without RabbitMQ, whose commands are written down instead of run."""
    made = _Machine(tmp_path / "policy-rc.d")
    monkeypatch.setattr(debian, "_POLICY", made.policy)
    monkeypatch.setattr(debian, "_UNITS", tmp_path)
    monkeypatch.setattr(debian, "_run", made.run)
    monkeypatch.setattr("ops.servers.postgres_programs.list_installations", lambda: made.postgresql)
    monkeypatch.setattr(debian, "find_root_prefix", lambda: made.root)
    monkeypatch.setattr(debian, "check_offered", lambda _packages: None)
    monkeypatch.setattr(debian, "find_server_script", lambda: made.script)
    monkeypatch.setattr("ctypes.util.find_library", lambda _name: "libmagic.so.1")
    monkeypatch.setattr("shutil.which", made.which)
    return made


class _Machine:
    def __init__(self, policy: Path) -> None:
        self.policy = policy
        self.root: list[str] | None = []
        self.script: Path | None = None
        self.programs = {"apt-get", "sudo", "ffmpeg", "ffprobe", "prometheus", "promtool"}
        self.installable = True
        self.postgresql = [15]
        self.enabled = policy.parent / "multi-user.target.wants"
        self.enabled.mkdir()
        self.commands: list[list[str]] = []

    def which(self, name: str) -> str | None:
        return f"/usr/bin/{name}" if name in self.programs else None

    def run(self, command: list[str]) -> None:
        self.commands.append(command)
        if command[0] == "sh":
            self.policy.write_text(command[-1])
        if command[0] == "rm":
            for path in command[2:]:
                Path(path).unlink()
        if "install" in command:
            assert "exit 101" in self.policy.read_text()
            if not self.installable:
                raise OperatorError("no network")
            self.script = Path("/usr/lib/rabbitmq/bin/rabbitmq-server")
            self.postgresql = [15] if "postgresql" in command else self.postgresql
            for unit in ("postgresql.service", "rabbitmq-server.service", "epmd.socket", "cron.service"):
                (self.enabled / unit).touch()
            self.programs |= {"ffmpeg", "ffprobe"} if "ffmpeg" in command else set()


def test_a_missing_package_is_installed_without_its_service_being_started(machine: _Machine) -> None:
    debian.install_missing(broker=True)
    assert ["apt-get", "update", "-q"] in machine.commands
    assert any("rabbitmq-server" in command for command in machine.commands)
    assert not machine.policy.exists()


def test_servers_that_are_installed_do_not_start_at_boot_and_others_still_do(machine: _Machine) -> None:
    machine.postgresql = []
    (machine.enabled / "nginx.service").touch()
    debian.install_missing(broker=True, database=True)
    assert machine.postgresql
    assert {link.name for link in machine.enabled.iterdir()} == {"nginx.service", "cron.service"}


def test_the_policy_goes_also_when_the_installation_fails(machine: _Machine) -> None:
    machine.installable = False
    with pytest.raises(OperatorError, match="no network"):
        debian.install_missing(broker=True)
    assert not machine.policy.exists()


def test_a_policy_of_the_machines_own_is_left_as_it_is(machine: _Machine) -> None:
    machine.policy.write_text("#!/bin/sh\nexit 101 # ours\n")
    debian.install_missing(broker=True)
    assert machine.policy.read_text().endswith("# ours\n")


def test_nothing_is_installed_where_nothing_is_missing(machine: _Machine) -> None:
    machine.script = Path("/usr/lib/rabbitmq/bin/rabbitmq-server")
    debian.install_missing(broker=True)
    assert machine.commands == []


def test_a_broker_of_somebody_elses_needs_no_package(machine: _Machine) -> None:
    debian.install_missing(broker=False)
    assert machine.commands == []


def test_who_may_not_install_is_told_the_container_command(machine: _Machine) -> None:
    machine.root = None
    with pytest.raises(OperatorError, match="docker run"):
        debian.install_missing(broker=True)


def test_ffmpeg_is_installed_where_it_is_absent_and_nothing_else_is(machine: _Machine) -> None:
    machine.programs -= {"ffmpeg", "ffprobe"}
    assert debian.install_optional() == {}
    (install,) = [command for command in machine.commands if "install" in command]
    assert install[-2:] == ["--no-install-recommends", "ffmpeg"]
    assert ["apt-get", "update", "-q"] in machine.commands
    machine.commands.clear()
    assert debian.install_optional() == {}
    assert machine.commands == []


@pytest.mark.parametrize(("root", "installable"), [(None, True), ([], False)])
def test_a_cell_starts_without_ffmpeg_and_says_what_that_means(
    machine: _Machine, root: list[str] | None, *, installable: bool
) -> None:
    machine.programs -= {"ffmpeg", "ffprobe"}
    machine.script = Path("/usr/lib/rabbitmq/bin/rabbitmq-server")
    machine.root, machine.installable = root, installable
    debian.install_missing(broker=True)
    (advice,) = debian.install_optional().values()
    assert "videos and recordings are refused" in advice
    finding = doctor._check_packages()
    assert (finding.verdict, finding.text) == (doctor.WARN, advice)


def test_doctor_says_how_to_install_prometheus(machine: _Machine) -> None:
    machine.script = Path("/usr/lib/rabbitmq/bin/rabbitmq-server")
    assert "prometheus" not in doctor._check_packages().text
    machine.programs -= {"prometheus"}
    finding = doctor._check_packages()
    assert (finding.verdict, "sudo apt-get install prometheus" in finding.text) == (doctor.GOOD, True)


def test_the_image_has_what_the_machine_is_given() -> None:
    assert "libmagic1 ffmpeg" in (REPOSITORY / "Dockerfile").read_text(encoding="utf-8")


def test_an_installation_waits_for_another_one(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    monkeypatch.setattr(debian, "_LOCK_PAUSE_S", 0.01)
    ended = tmp_path / "ended"
    locked = f"test -f {ended} || {{ touch {ended}; echo 'E: Could not get lock /var/lib' >&2; exit 100; }}"
    debian._run(["sh", "-c", locked])
    with pytest.raises(OperatorError, match="No space left"):
        debian._run(["sh", "-c", "echo 'E: No space left' >&2; exit 100"])
