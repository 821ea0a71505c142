"""The offline folder installs a minimal Debian with no Python and no network. Needs root and debootstrap."""

import json
import platform
import shutil
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import psutil
import pytest

from ops.cell import REPOSITORY
from tests.support.installed import output_of

# The first process of the namespaces; when it ends, so do all others and the mounts.
MACHINE = """
ip link set lo up && mount -t proc proc proc && mount -t tmpfs tmpfs dev/shm && echo ready &&
exec chroot . bash -c 'while sleep 1; do :; done'
"""
NAMESPACES = ("--net", "--mount", "--pid", "--ipc")
FOLDER = "media/离线 安装"


class Machine:
    def __init__(self, root: Path, pid: int) -> None:
        self.root = root
        self._enter = ("nsenter", f"--target={pid}")

    def run(self, *command: str, expect: int = 0) -> str:
        environment = {
            "PATH": "/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin",
            "HOME": "/root",
            "LANG": "C.UTF-8",
        }
        return output_of(
            *self._enter, *NAMESPACES, "--root", "--wd", *command, expect=expect, env=environment
        )

    def visit(self, *command: str) -> str:
        """Run a program of this checkout in the machine's network."""
        return output_of(*self._enter, "--net", *command, cwd=REPOSITORY)


@pytest.fixture(scope="module")
def root(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Path]:
    root = tmp_path_factory.mktemp("debian")
    root.chmod(0o755)
    suite = platform.freedesktop_os_release()["VERSION_CODENAME"]
    mirrors = output_of(
        "apt-get", "indextargets", "--format=$(REPO_URI)", f"Release: {suite}", "Label: Debian"
    )
    output_of("unshare", "--mount", "debootstrap", "--variant=minbase", suite, root, *mirrors.split()[:1])
    (root / "etc" / "hosts").write_text(f"127.0.0.1 localhost {platform.node()}\n")
    output_of(REPOSITORY / "qiaotou", "offline", FOLDER, cwd=root)
    yield root
    shutil.rmtree(root)


@pytest.fixture(scope="module")
def machine(root: Path) -> Iterator[Machine]:
    command = ["unshare", *NAMESPACES, "--kill-child", "sh", "-c", MACHINE]
    with subprocess.Popen(command, cwd=root, stdout=subprocess.PIPE, text=True) as process:
        assert process.stdout.readline() == "ready\n"
        (first,) = psutil.Process(process.pid).children()
        yield Machine(root, first.pid)
        first.kill()


def test_a_machine_without_a_network_takes_a_case_to_the_archive(machine: Machine) -> None:
    assert [each["ifname"] for each in json.loads(machine.visit("ip", "--json", "link", "show", "up"))] == [
        "lo"
    ]
    machine.run("sh", "-c", "! command -v python3")
    machine.run("bash", f"{FOLDER}/install.sh")
    # A second time, as for a new version.
    machine.run("bash", f"{FOLDER}/install.sh")
    shutil.rmtree(machine.root / FOLDER)
    enabled = {each.stem for each in machine.root.glob("etc/systemd/system/*.wants/*")}
    assert enabled.isdisjoint({"postgresql", "rabbitmq-server", "epmd"})
    machine.run("ffprobe", "-version")
    machine.run("qiaotou", "up", "--detach", "--empty")
    address = json.loads(machine.run("qiaotou", "status", "--json"))["api"]
    assert machine.visit(sys.executable, "-m", "tests.support.one_case", address) == "archived\n"
    machine.run("qiaotou", "down")
