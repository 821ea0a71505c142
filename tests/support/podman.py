"""A container engine for a machine without Docker: podman, with stand-ins for the official images.

It runs in namespaces of its own, so its containers have no way out and end with it. Only builds have a
network. Nothing is pulled, and the images stay in `CACHE` for the next run.
"""

import fcntl
import hashlib
import os
import shutil
import subprocess
from collections.abc import Iterable, Iterator, Mapping
from contextlib import ExitStack, contextmanager
from pathlib import Path

import psutil

from ops.cell import REPOSITORY

CACHE = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "qiaotou" / "containers"
_RECIPES = REPOSITORY / "tests" / "containers" / "stand_ins"
# With the names that the last release and the upgrade from it use.
_STAND_INS = {
    "postgres": ("library/postgres:18", "library/postgres:18-bookworm"),
    "python": ("library/python:3.14-slim-bookworm",),
    "rabbitmq": tuple(f"library/rabbitmq:{version}-management" for version in ("4.4", "4.3", "4.2")),
    "prometheus": ("prom/prometheus:v3.13.5", "prom/prometheus:v2.53.0"),
    "grafana": ("grafana/grafana:13.3.1", "grafana/grafana:11.1.0"),
}
# podman's own limits are more than some machines allow. Version 4.3 swaps soft and hard ones.
_LIMITS = ("nofile=16384:16384", "nproc=16384:16384")
_CONFIGURATION = """
[containers]
log_driver = "k8s-file"
default_ulimits = {limits}
[engine]
runtime = "runc"
cgroup_manager = "cgroupfs"
events_logger = "file"
pull_policy = "never"
compat_api_enforce_docker_hub = false
[network]
network_backend = "netavark"
network_config_dir = "/run/podman/networks"
"""
_STORAGE = '[storage]\ndriver = "overlay"\ngraphroot = "{cache}/storage"\nrunroot = "/run/podman/storage"\n'
# The first process of the namespaces. Without systemd, podman has no timers for health checks.
_ENGINE = """
resolver=$(readlink -f /etc/resolv.conf) servers=$(cat /etc/resolv.conf)
for each in /run /dev/shm; do mount -t tmpfs tmpfs $each; done
[ -e "$resolver" ] || { mkdir -p "${resolver%/*}"; echo "$servers" >"$resolver"; }
mkdir -p /run/podman/networks
ip link set lo up
podman rm --all --force >&2
podman volume prune --force >&2
podman system service --time=0 "$DOCKER_HOST" >&2 &
until [ -S "${DOCKER_HOST#unix://}" ]; do kill -0 $!; sleep 0.2; done
echo ready
while sleep 4; do
    for each in $(podman ps -q --filter health=starting --filter health=unhealthy); do
        podman healthcheck run $each || true
    done
done >/dev/null 2>&1
"""


class Podman:
    """The running engine."""

    def __init__(self, pid: int, environment: Mapping[str, str]) -> None:
        self._pid, self.environment = pid, environment
        self.compose = (str(CACHE / "compose" / "bin" / "docker-compose"),)

    def build(self, folder: Path, image: str, arguments: Mapping[str, str], *options: str) -> None:
        """Build an image, in place of `docker compose build`."""
        self._run_outside(
            *("podman", "build", "--layers", "--pull=never", "--network=host", "--format=docker"),
            *(f"--ulimit={each}" for each in _LIMITS),
            *(f"--build-arg={name}={value}" for name, value in arguments.items()),
            *(*options, f"--tag={image}", folder),
        )

    def provide_images(self) -> None:
        """Install Compose and build the stand-ins, unless an earlier run has done so."""
        if not Path(self.compose[0]).exists():
            self._run_outside(
                "micromamba", "create", "-qyp", CACHE / "compose", "-cconda-forge", "docker-compose"
            )
        recipes = b"".join(path.read_bytes() for path in sorted(_RECIPES.iterdir()))
        built = CACHE / f"built-{hashlib.sha256(recipes + repr(_STAND_INS).encode()).hexdigest()[:12]}"
        if built.exists():
            return
        context = CACHE / "context"
        shutil.rmtree(context, ignore_errors=True)
        shutil.copytree(_RECIPES, context)
        self._run_outside("env", f"--chdir={context}", "./fetch.sh")
        for target, names in _STAND_INS.items():
            first, *others = (f"docker.io/{name}" for name in names)
            self.build(context, first, {}, f"--target={target}", *(f"--tag={name}" for name in others))
        shutil.rmtree(context)
        built.touch()

    def remove_volumes(self, names: Iterable[str]) -> None:
        self._run_outside("podman", "volume", "rm", *names)

    def prune(self) -> None:
        """Remove the images that later builds have replaced."""
        self._run_outside("podman", "image", "prune", "--force")

    @contextmanager
    def network(self) -> Iterator[None]:
        """Move this thread, and those that it starts, to the network in which ports are published."""
        with (
            Path("/proc/thread-self/ns/net").open("rb") as own,
            Path(f"/proc/{self._pid}/ns/net").open("rb") as its,
        ):
            os.setns(its)
            try:
                yield
            finally:
                os.setns(own)

    def _run_outside(self, *command: str | Path) -> None:
        """Run a command with the engine's files and the network of this machine, which our parent is in."""
        enter = ("nsenter", f"--target={self._pid}", "--mount", "--pid", f"--net=/proc/{os.getppid()}/ns/net")
        subprocess.run(["nice", *enter, *command], env=self.environment, stdin=subprocess.DEVNULL, check=True)


@contextmanager
def start_podman(folder: Path) -> Iterator[Podman]:
    """Start the engine, with its settings and its socket in a folder; wait for another run to end first."""
    CACHE.mkdir(parents=True, exist_ok=True)
    (folder / "containers.conf").write_text(_CONFIGURATION.format(limits=list(_LIMITS)))
    (folder / "storage.conf").write_text(_STORAGE.format(cache=CACHE))
    environment = os.environ | {
        "CONTAINERS_CONF": str(folder / "containers.conf"),
        "CONTAINERS_STORAGE_CONF": str(folder / "storage.conf"),
        "DOCKER_HOST": f"unix://{folder}/engine.sock",
        "DOCKER_CONFIG": str(folder),
    }
    namespaces = ("unshare", "--net", "--mount", "--pid", "--mount-proc", "--kill-child")
    command = ["setpriv", "--pdeathsig=KILL", *namespaces, "bash", "-ec", _ENGINE]
    with ExitStack() as cleanup:
        fcntl.flock(cleanup.enter_context((CACHE / "lock").open("w")), fcntl.LOCK_EX)
        process = cleanup.enter_context(subprocess.Popen(command, env=environment, stdout=subprocess.PIPE))
        cleanup.callback(process.kill)
        assert process.stdout.readline() == b"ready\n"
        (first,) = psutil.Process(process.pid).children()
        engine = Podman(first.pid, environment)
        engine.provide_images()
        yield engine
        engine.prune()
