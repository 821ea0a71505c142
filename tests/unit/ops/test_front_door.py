import os
import shutil
import subprocess
from pathlib import Path

import pytest

from ops.cell import REPOSITORY

SCRIPT = REPOSITORY / "qiaotou"
TOOLS = ("bash", "env", "dirname", "readlink", "mkdir", "flock", "rm", "cat", "sha256sum", "tail")


@pytest.fixture
def machine(tmp_path: Path) -> Path:
    """A folder with the script and a machine without any Python."""
    clone, tools = tmp_path / "clone", tmp_path / "bin"
    clone.mkdir()
    tools.mkdir()
    shutil.copy2(SCRIPT, clone / "qiaotou")
    (clone / "ops").mkdir()
    shutil.copy2(REPOSITORY / "ops" / "interpreter.py", clone / "ops")
    for tool in TOOLS:
        found = shutil.which(tool)
        assert found is not None
        (tools / tool).symlink_to(found)
    return tmp_path


def test_the_script_can_be_run() -> None:
    assert os.access(SCRIPT, os.X_OK)
    assert subprocess.run(["bash", "-n", SCRIPT], check=False).returncode == 0


def test_a_machine_without_python_is_told_what_to_install(machine: Path) -> None:
    assert "Qiaotou needs Python 3.14 or 3.15" in _failing(machine)


def test_another_python_than_the_tested_one_is_not_taken(machine: Path) -> None:
    _program(machine, "python3", "exit 1")
    assert "Qiaotou needs Python 3.14 or 3.15" in _failing(machine)


def test_a_python_that_cannot_make_environments_is_told_which_package_can(machine: Path) -> None:
    """Debian's python3 without ensurepip: it answers, but `-m venv` fails."""
    _program(machine, "python3", '[ -f "$1" ] && echo plain; exit 1')
    assert "apt-get install python3-venv" in _failing(machine)
    assert not (machine / "clone" / ".venv").exists()


def test_debians_package_for_environments_is_installed(machine: Path) -> None:
    log = machine / "steps"
    _program(machine, "sudo", 'shift; exec "$@"')
    _program(machine, "apt-get", f'case "$*" in *" install "*python3-venv) echo installed >{log};; esac')
    answers = f'*interpreter.py) echo plain;; "-m venv /"*) [ -f {log} ] && echo made >>{log};; *) exit 1;;'
    _program(machine, "python3", f'case "$*" in {answers} esac')
    subprocess.run([machine / "clone" / "qiaotou"], check=False, env={"PATH": str(machine / "bin")})
    assert log.read_text().split() == ["installed", "made"]


def test_a_python_built_with_optimizations_is_preferred(machine: Path) -> None:
    log = machine / "asked"
    _program(machine, "python3", f'[ -f "$1" ] && echo plain || echo "plain $*" >>{log}; exit 1')
    _program(machine, "python3.15", f'[ -f "$1" ] && echo optimized || echo "optimized $*" >>{log}; exit 1')
    _failing(machine)
    tried = [line.split()[0] for line in log.read_text().splitlines()]
    assert tried[0] == "optimized"
    # It cannot make an environment here, so the other one is tried as well.
    assert "plain" in tried


def test_the_python_for_which_every_library_has_a_wheel_comes_first(machine):
    log = machine / "asked"
    _program(machine, "python3", f'[ -f "$1" ] && echo optimized || echo 3.15 >>{log}; exit 1')
    _program(machine, "python3.14", f'[ -f "$1" ] && echo plain || echo 3.14 >>{log}; exit 1')
    _failing(machine)
    assert list(dict.fromkeys(log.read_text().split())) == ["3.14", "3.15"]


@pytest.mark.parametrize("has_new_python", [True, False])
def test_an_environment_of_an_old_python_is_replaced_but_keeps_a_running_cells_libraries(
    machine, has_new_python
):
    venv = machine / "clone" / ".venv"
    for folder in ("bin", "lib/python3.11"):
        (venv / folder).mkdir(parents=True)
    (venv / ".qiaotou-runtime").touch()
    _program(venv, "python", 'case "$*" in *interpreter.py) exit 1;; esac')
    if has_new_python:
        _program(machine, "python3.14", '[ -f "$1" ] && echo plain; exit 1')
    assert ("needs Python 3.14" in _failing(machine)) is not has_new_python
    left = {each.name for each in venv.iterdir()}
    assert left == ({"lib"} if has_new_python else {"lib", "bin", ".qiaotou-runtime"})
    assert (venv / "lib" / "python3.11").is_dir()


def test_what_pip_said_is_shown_if_it_cannot_install(machine):
    clone = machine / "clone"
    for name in ("requirements/runtime.txt", "clients/department/pyproject.toml", ".venv/bin/python"):
        (clone / name).parent.mkdir(parents=True)
        (clone / name).touch()
    _program(clone / ".venv", "python", 'case "$*" in *" install "*) echo no mirror; exit 1;; esac')
    assert "no mirror" in _failing(machine)


@pytest.mark.parametrize("system", ["darwin24", "msys"])
def test_other_systems_are_pointed_to_containers_and_wsl(machine, system):
    (machine / "bin" / "flock").unlink()
    said = _failing(machine, OSTYPE=system)
    assert ("containers.md" in said, "wsl" in said, "flock" in said) == (True, True, False)


@pytest.mark.parametrize(("offered", "is_too_old"), [("3.13.5", True), ("3.14.3", False)])
def test_a_system_with_an_old_python_is_told_another_source(machine, offered, is_too_old):
    _program(machine, "apt-cache", f"echo '  Candidate: {offered}-1'")
    assert ("micromamba create" in _failing(machine)) is is_too_old


def test_missing_servers_are_named_before_anything_is_installed(machine):
    answers = "*interpreter.py) echo plain;; *preflight) echo no servers >&2; exit 1;;"
    _program(machine, "python3", f'case "$*" in {answers} esac')
    assert _failing(machine, "up") == "no servers\n"


def _program(machine: Path, name: str, body: str) -> None:
    path = machine / "bin" / name
    path.write_text(f"#!/usr/bin/env bash\n{body}\n")
    path.chmod(0o755)


def _failing(machine: Path, command="status", **variables) -> str:
    ran = subprocess.run(
        [machine / "clone" / "qiaotou", command],
        cwd="/",
        env={"PATH": str(machine / "bin"), **variables},
        capture_output=True,
        text=True,
        check=False,
        timeout=30,
    )
    assert ran.returncode == 1
    return ran.stderr
