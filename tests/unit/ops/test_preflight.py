import subprocess
import sys

import pytest

from ops.cell import REPOSITORY
from ops.errors import OperatorError
from ops.servers import preflight


@pytest.fixture(autouse=True)
def bare_machine(tmp_path, monkeypatch):
    for name in ("DATABASE_URL", "AMQP_URI", preflight.POSTGRESQL_VARIABLE):
        monkeypatch.delenv(name, raising=False)
    monkeypatch.setenv("PATH", str(tmp_path))
    monkeypatch.setattr(preflight, "DEBIAN_POSTGRESQL", tmp_path)
    monkeypatch.setattr(preflight, "find_server_script", lambda: None)
    monkeypatch.setattr(preflight, "find_root_prefix", list)


def add_apt(folder, postgresql="17+278", rabbitmq="4.0.5-6"):
    answer = f"[ $2 = postgresql ] && echo Candidate: {postgresql} || echo Candidate: {rabbitmq}"
    for name in ("apt-get", "apt-cache"):
        (folder / name).write_text(f"#!/bin/sh\n{answer}\n")
        (folder / name).chmod(0o755)


def test_it_runs_without_any_package():
    command = [sys.executable, "-S", "-c", "import ops.servers.preflight"]
    assert subprocess.run(command, cwd=REPOSITORY, check=False).returncode == 0


def test_without_apt_only_the_server_that_is_not_named_is_asked_for(monkeypatch):
    monkeypatch.setenv("DATABASE_URL", "postgresql://127.0.0.1/qiaotou")
    with pytest.raises(OperatorError, match=r"(?s)needs rabbitmq-server, .*micromamba create"):
        preflight.check_servers()


@pytest.mark.parametrize("old", [{"postgresql": "14+238"}, {"rabbitmq": "3.9.27-0ubuntu0.2"}])
def test_a_server_that_is_too_old_is_not_installed(tmp_path, old):
    add_apt(tmp_path, **old)
    with pytest.raises(OperatorError, match=rf"(?s)system's {next(iter(old))}.*micromamba create"):
        preflight.check_servers()


def test_debian_13_is_accepted_unless_the_user_may_not_install(tmp_path, monkeypatch):
    add_apt(tmp_path)
    preflight.check_servers()
    monkeypatch.setattr(preflight, "find_root_prefix", lambda: None)
    with pytest.raises(OperatorError, match="apt-get install postgresql rabbitmq-server"):
        preflight.check_servers()
