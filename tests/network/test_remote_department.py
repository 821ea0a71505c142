"""A department on another machine, which has nothing of the cell but its settings file."""

import json
import shutil
import socket
import subprocess
import sys
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path

import pytest

from contracts import topology
from ops import settings
from ops.admin.doctor import GOOD, check_broker_listener
from ops.cell import REPOSITORY, Cell
from ops.ports import is_listening, pick_free
from ops.runtime.department_settings import get_settings_path
from ops.servers.certificates import Authority
from tests.support.cells import own_cell, start
from tests.support.namespaces import Host, network
from tests.support.nginx import nginx

pytestmark = [pytest.mark.extended, pytest.mark.timeout(900)]
KIT = '"$PYTHON" -m qiaotou_department'


@dataclass
class District:
    cell: Cell
    address: str
    port: int
    host: Host
    folder: Path

    def operate(self, command: str, *arguments: str) -> None:
        line = [sys.executable, "-m", "ops", command, "--cell", str(self.cell.folder), *arguments]
        done = subprocess.run(line, cwd=REPOSITORY, capture_output=True, text=True, check=False)
        assert done.returncode == 0, done.stdout + done.stderr

    def hand_over_settings(self) -> None:
        shutil.copy(get_settings_path(self.cell, "SBX"), self.folder)

    def remotely(self, script: str, *, succeeds: bool = True) -> str:
        installed = (f"PYTHON={sys.executable}", f"PYTHONPATH={REPOSITORY}/clients/department/src")
        command = self.host.command("env", "-i", *installed, "/bin/sh", "-ec", f". ./SBX.env; {script}")
        done = subprocess.run(
            command, cwd=self.folder, capture_output=True, text=True, check=False, timeout=120
        )
        assert (done.returncode == 0) == succeeds, done.stdout + done.stderr
        return done.stdout if succeeds else done.stderr

    def complete_an_order(self) -> None:
        order = json.loads(self.remotely(f"{KIT} sandbox 0202 --json"))["order_id"]
        self.remotely(self.until(order, "completed", f"{KIT} listen --auto"))

    @staticmethod
    def until(order: str, state: str, program: str) -> str:
        """Return a script that runs a program until an order has a state."""
        reached = f"""{KIT} show {order} | grep -q '"state": "{state}"'"""
        return f"{program} & until {reached}; do kill -0 $!; sleep 1; done; kill $!; wait"


@pytest.fixture(scope="module")
def district(tmp_path_factory: pytest.TempPathFactory) -> Iterator[District]:
    with (
        network() as lan,
        own_cell("remote") as cell,
        nginx(tmp_path_factory.mktemp("nginx"), start(cell).base, host=lan.address) as website,
    ):
        made = District(cell, lan.address, pick_free(), lan.hosts[0], tmp_path_factory.mktemp("department"))
        settings.save(cell, {"QIAOTOU_PUBLIC_URL": website.base})
        bind = f"{lan.address}:{made.port}"
        made.operate("department", "open", "--bind", bind, "--authority", str(website.certificate))
        made.hand_over_settings()
        yield made


def test_it_completes_an_order_over_tls(district: District) -> None:
    broker, api = district.remotely("echo $QIAOTOU_AMQP_URI $QIAOTOU_API").split()
    assert broker.startswith("amqps://")
    assert api.startswith(f"https://{district.address}")
    district.complete_an_order()
    with settings.apply_saved(district.cell.folder):
        assert check_broker_listener(district.cell).verdict == GOOD


def test_the_example_with_kombu_alone_signs_an_order(district: District) -> None:
    order = json.loads(district.remotely(f"{KIT} sandbox 0202 --json"))["order_id"]
    example = f'"$PYTHON" {REPOSITORY}/clients/department/examples/plain_kombu.py'
    district.remotely(district.until(order, "signed", example))


def test_the_cells_own_users_are_refused_from_there(district: District) -> None:
    for user in topology.list_process_users():
        login = f"{user.name}:{district.cell.secrets.ensure(f'broker:{user.name}')}"
        script = f"QIAOTOU_AMQP_URI=amqps://{login}@${{QIAOTOU_AMQP_URI#*@}} {KIT} reconcile"
        assert "Login was refused" in district.remotely(script, succeeds=False)


def test_its_file_still_works_after_a_restore_and_the_port_never_moves(district: District) -> None:
    district.operate("backup")
    district.operate("down")
    district.operate("restore", "--replace", "--yes")
    district.operate("down")
    with (
        socket.create_server((district.address, district.port)),
        pytest.raises(AssertionError, match="cannot listen for departments"),
    ):
        district.operate("up", "--detach", "--mode", "test")
    district.operate("up", "--detach", "--mode", "test")
    district.complete_an_order()


def test_the_operators_certificate_takes_over_and_closing_ends_all_access(
    district: District, tmp_path: Path
) -> None:
    authority, certificate, trusted = Authority("private"), tmp_path / "broker.pem", tmp_path / "trusted.pem"
    certificate.write_text(authority.issue(district.address, now=datetime.now(UTC)))
    trusted.write_text(
        authority.build_certificate() + district.remotely('echo "$QIAOTOU_API_CA" | base64 -d')
    )
    district.operate("department", "open", "--certificate", str(certificate), "--authority", str(trusted))
    assert "CERTIFICATE_VERIFY_FAILED" in district.remotely(f"{KIT} reconcile", succeeds=False)
    district.hand_over_settings()
    district.complete_an_order()
    district.operate("department", "close")
    assert not is_listening(district.port, host=district.address)
    assert "amqp://" in get_settings_path(district.cell, "SBX").read_text()
