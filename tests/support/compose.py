"""docker-compose.yml in a copy of the checkout, with a name, an image and ports of its own."""

import json
import secrets
import shutil
import subprocess
import time
from ipaddress import IPv4Address
from pathlib import Path
from typing import Any

from ops import ports
from ops.cell import REPOSITORY
from tests.support.podman import Podman

# Grafana is left out: it only shows what Prometheus has.
_OVERRIDE = """
services:
  gateway: {{ ports: !override ["127.0.0.1:{http}:8480"] }}
  rabbitmq: {{ ports: !override ["127.0.0.1:{amqp}:5672"] }}
  prometheus: {{ ports: !override ["127.0.0.1:{prometheus}:9090"] }}
  grafana: {{ profiles: [grafana] }}
"""
_WITHIN_S = 1800


class Compose:
    """Runs `docker compose` as an administrator does, in a checkout with a file `.env`.

    The engine is Docker's, unless `podman` is given.
    """

    def __init__(self, folder: Path, podman: Podman | None) -> None:
        self._podman = podman
        self.checkout, self.backups, self.keys = folder / "qiaotou", folder / "backups", folder / "keys"
        _copy_checkout(self.checkout)
        for each in (self.backups, self.keys):
            each.mkdir()
            each.chmod(0o777)
        self.ports: dict[str, int] = {}
        for name in ("http", "amqp", "prometheus"):
            self.ports[name] = ports.pick_free(self.ports.values())
        (self.checkout / "docker-compose.override.yml").write_text(_OVERRIDE.format(**self.ports))
        self._settings: dict[str, str] = {}
        self.set(
            COMPOSE_PROJECT_NAME=f"qiaotou-test-{secrets.token_hex(3)}",
            QIAOTOU_IMAGE="qiaotou:test",
            QIAOTOU_DEPARTMENTS_BROKER=f"amqp://127.0.0.1:{self.ports['amqp']}",
        )
        self.change_passwords()

    def set(self, **settings: str) -> None:
        """Change lines of `.env`."""
        self._settings |= settings
        (self.checkout / ".env").write_text("".join(f"{k}={v}\n" for k, v in self._settings.items()))

    def back_up_to_folders(self) -> None:
        """Name folders for the backups and their keys, in place of the volumes."""
        self.set(QIAOTOU_BACKUPS=str(self.backups), QIAOTOU_KEYS=str(self.keys))

    def remove_volumes(self, *names: str) -> None:
        """Remove all containers, and these volumes."""
        self.run("--profile=*", "down", "--remove-orphans")
        volumes = [f"{self._settings['COMPOSE_PROJECT_NAME']}_{name}" for name in names]
        if self._podman is None:
            subprocess.run(["docker", "volume", "rm", *volumes], check=True)
        else:
            self._podman.remove_volumes(volumes)

    def change_passwords(self) -> None:
        self.set(POSTGRES_PASSWORD=secrets.token_hex(16), RABBITMQ_PASSWORD=secrets.token_hex(16))

    def run(self, *arguments: str, typed: str = "", code: int = 0) -> str:
        """Run a command that has to end with this code; return its output."""
        began = time.monotonic()
        ran = self._run(arguments, typed)
        print(f"{time.monotonic() - began:4.0f} s  docker compose {' '.join(arguments)}", flush=True)
        assert ran.returncode == code, f"{ran.stdout[-4000:]}\n{self._run(('logs', '--tail=15'), '').stdout}"
        return ran.stdout

    def read_configuration(self) -> Any:
        """Return the compose files as Compose has merged them, with the settings filled in."""
        return json.loads(self.run("--profile=*", "config", "--format=json"))

    def find_host_address(self) -> str:
        """Return this machine's address in the network of the running containers."""
        routes = self.run("exec", "-T", "backup", "cat", "/proc/net/route").splitlines()
        (router,) = (each[2] for each in map(str.split, routes) if each[1] == "00000000")
        return str(IPv4Address(bytes.fromhex(router)[::-1]))

    def build(self) -> None:
        if self._podman is None:
            self.run("build")
        else:
            prepare = self.read_configuration()["services"]["prepare"]
            self._podman.build(self.checkout, prepare["image"], prepare["build"].get("args", {}))

    def check_out(self, commit: str | None) -> None:
        """Replace the files of the checkout by those of a commit, or by the present ones."""
        for each in self.checkout.iterdir():
            if each.is_dir():
                shutil.rmtree(each)
        if commit is None:
            _copy_checkout(self.checkout)
        else:
            archive = subprocess.check_output(["git", "archive", commit], cwd=REPOSITORY)
            subprocess.run(["tar", "-x"], cwd=self.checkout, input=archive, check=True)

    def up(self) -> None:
        self.run("up", "--detach", "--wait")

    def remove(self) -> None:
        """Remove containers, volumes, and the backups, which belong to a container's user."""
        self.run("--profile=*", "down")
        folders = ("/cell/backups", "/cell/backup-keys")
        self.run("run", "--rm", "--entrypoint=find", "restore", *folders, "-mindepth", "1", "-delete")
        self.run("--profile=*", "down", "--volumes", "--remove-orphans")

    def _run(self, arguments: tuple[str, ...], typed: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run(
            [*(self._podman.compose if self._podman else ("docker", "compose")), *arguments],
            env=self._podman.environment if self._podman else None,
            cwd=self.checkout,
            input=typed,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            check=False,
            timeout=_WITHIN_S,
        )


def has_docker() -> bool:
    """Return whether this machine has a Docker engine with Compose."""
    probe = ["sh", "-c", "docker info && docker compose version"]
    return subprocess.run(probe, check=False, capture_output=True).returncode == 0


def _copy_checkout(folder: Path) -> None:
    listed = subprocess.check_output(["git", "ls-files", "-z"], cwd=REPOSITORY, text=True)
    for name in filter(None, listed.split("\0")):
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(REPOSITORY / name, folder / name)
