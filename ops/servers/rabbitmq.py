"""A private RabbitMQ node of the installed package, with its own name, ports, folders and epmd."""

import json
import os
import shutil
import subprocess
import time
from collections.abc import Callable
from functools import cached_property
from hashlib import sha256
from pathlib import Path
from typing import NamedTuple

from contracts import naming, topology
from ops import definitions
from ops.cell import REPOSITORY, Cell
from ops.errors import OperatorError
from ops.ports import LOOPBACK, is_listening
from ops.program import (
    CELL_VARIABLE,
    CONFIGURATION_VARIABLE,
    Program,
    build_user_arguments,
    get_base_environment,
)
from ops.servers import broker_tls, certificates, erlang, quorum_paths, system_user
from ops.servers.broker_connection import connect_to_broker, fetch_queue_state
from ops.servers.broker_version import check_version, imports_topic_permissions, opens_data
from ops.servers.external_broker import check_permissions
from ops.servers.rabbitmq_programs import find_server_script, read_version

# A node that hangs is found earlier, by `check`.
_START_S = 1800
_MIB = 2**20
_NOT_RUNNING = "requires the 'rabbit' app to be running"
# Above this limit the broker blocks all publishers.
MEMORY_BYTES = 1024 * _MIB
# Its parser refuses Chinese characters, so the file of definitions is named relative to the node's folder.
_CONFIGURATION = """
# Written by ./qiaotou at every start.
listeners.tcp.1 = {host}:{port}
prometheus.tcp.ip = {host}
prometheus.tcp.port = {metrics}
load_definitions = definitions.json
vm_memory_high_watermark.absolute = {memory}
disk_free_limit.absolute = {disk}
raft.wal_max_size_bytes = {wal}
channel_max = {channels}
max_message_size = {largest}
heartbeat = 10
management_agent.disable_metrics_collector = {without_collector}
log.console = true
log.console.level = info
log.file = false
"""
_ADVANCED = REPOSITORY / "deploy" / "rabbitmq" / "advanced.config"
_PLUGINS = ("rabbitmq_consistent_hash_exchange", "rabbitmq_prometheus")


class _Programs(NamedTuple):
    """RabbitMQ's start script, and the PATH on which it finds Erlang."""

    script: Path
    search_path: str


class RabbitNode:
    """The broker of one cell."""

    def __init__(self, cell: Cell, departments: tuple[str, ...], *, plugins: tuple[str, ...] = ()) -> None:
        # For commands that run with another PATH than the start did, as a backup may.
        self._last_start = cell.run / "rabbitmq-programs.json"
        self._cell = cell
        self._departments = departments
        self._plugins = (*_PLUGINS, *plugins)
        self._user = system_user.choose_unprivileged_user("rabbitmq")
        self._home = system_user.choose_server_folder(cell, self._user) / "rabbitmq"
        self.name = cell.file.node

    @cached_property
    def _programs(self) -> _Programs:
        """Where RabbitMQ is installed now, or else where it was at the cell's last start.

        It is looked up on first use, because a command that only reads never needs it. Raises: OperatorError.
        """
        if script := find_server_script():
            return _Programs(script, os.environ.get("PATH", os.defpath))
        if self._last_start.exists():
            last_script, search_path = json.loads(self._last_start.read_text())
            if Path(last_script).exists():
                return _Programs(Path(last_script), search_path)
        raise OperatorError("RabbitMQ is not installed, or its rabbitmq-server is not on the PATH.")

    @cached_property
    def _version(self) -> str:
        return read_version(self._programs.script)

    def url(self, user: str) -> str:
        """Return the URL of a broker user of the cell."""
        password = self._cell.secrets.ensure(f"broker:{user}")
        port = self._cell.ports["amqp"]
        return f"amqp://{user}:{password}@{LOOPBACK}:{port}/{self._cell.name}"

    def prepare(self) -> tuple[Program, Program]:
        """Write the configuration; return epmd and the node, to be started in this order.

        Raises: OperatorError if the installed version is not supported, or cannot open the data.
        """
        if self._version:
            check_version(self._version)
        system_user.make_private_folder(self._home, self._user)
        self._discard_partial_start()
        if self.has_outdated_data():
            raise OperatorError(
                f"RabbitMQ {self._version} cannot open the queues that an earlier version has left. "
                "./qiaotou upgrade --rabbitmq makes new ones and fills them from the databases."
            )
        quorum_paths.relocate(self._home, self._build_environment()["HOME"])
        unfinished = self._last_start.with_suffix(".unfinished")
        unfinished.write_text(json.dumps([str(self._programs.script), self._programs.search_path]))
        unfinished.replace(self._last_start)
        self._write(".erlang.cookie", self._cell.secrets.ensure("erlang cookie"), mode=0o400)
        plugins = f"[{','.join(self._plugins)}].\n"
        configuration = self._format_configuration()
        configuration += self._prepare_tls()
        self._write("enabled_plugins", plugins)
        self._write("rabbitmq-env.conf", "")
        self._write_definitions()
        self._write("rabbitmq.conf", configuration)
        advanced = _ADVANCED.read_text("utf-8")
        self._write("advanced.config", advanced)
        self._write("preload", erlang.PRELOAD)
        node = self._build_program("rabbitmq", str(self._programs.script))
        node.environment["ERL_AFLAGS"] = "-eval file:eval(preload)"
        written = f"{plugins}{configuration}{advanced}"
        node.environment[CONFIGURATION_VARIABLE] = sha256(written.encode()).hexdigest()
        return self._build_epmd_program(), node

    def _prepare_tls(self) -> str:
        """Write or remove the certificate of the listener for departments; return its configuration."""
        # The authority exists before it is needed, so that restoring an earlier backup does not change it.
        broker_tls.load_authority(self._cell)
        # This node is in use, even if another broker is set for the next start.
        listener = broker_tls.read_listener(os.environ | {"AMQP_URI": ""})
        public = broker_tls.get_certificate_path(self._cell)
        if listener is None:
            public.unlink(missing_ok=True)
            (self._home / broker_tls.KEY_FILE).unlink(missing_ok=True)
            return ""
        key_and_chain = listener.provide_key_and_chain(self._cell)
        self._write(broker_tls.KEY_FILE, key_and_chain)
        public.write_text(certificates.extract_certificates(key_and_chain), encoding="ascii")
        return listener.format_configuration()

    def has_outdated_data(self) -> bool:
        """Return whether the node's data is too old for the installed version."""
        flags = self._home / "mnesia" / f"{self.name}-feature_flags"
        return flags.exists() and not opens_data(self._version, flags.read_text())

    def set_data_aside(self) -> Path:
        """Move a stopped node's data to another folder, so that it starts empty; return that folder."""
        return (self._home / "mnesia").rename(self._home / f"mnesia-{time.strftime('%Y%m%d-%H%M%S')}")

    def empty(self) -> None:
        """Delete the data of a stopped node; it imports its definitions at the next start."""
        shutil.rmtree(self._home / "mnesia", ignore_errors=True)

    def wait(self, check: Callable[[], None]) -> None:
        """Wait until the node accepts clients. Raises: OperatorError.

        `check` is called while waiting, and raises if the node has stopped or hangs.
        """
        until = time.monotonic() + _START_S
        while not self._accepts_clients():
            check()
            if time.monotonic() > until:
                raise OperatorError(f"RabbitMQ did not start within {_START_S} s; see its log.")
            time.sleep(0.1)
        self._first_start_marker.unlink(missing_ok=True)
        self._admit_restricted_users()

    def ctl(self, *arguments: str, timeout_s: float = 60) -> str:
        """Run rabbitmqctl for this node and return its output. Raises: OperatorError."""
        until = time.monotonic() + timeout_s
        try:
            done = self._run_ctl(arguments, timeout_s)
            while done.returncode and self._is_still_starting(done.stderr) and time.monotonic() < until:
                done = self._run_ctl(arguments, timeout_s)
        except subprocess.TimeoutExpired as error:
            raise OperatorError(
                f"rabbitmqctl {arguments[0]} did not answer within {timeout_s:.0f} s: the broker hangs, or "
                f"the machine is overloaded. See {self._cell.logs / 'rabbitmq.log'}."
            ) from error
        except OSError as error:
            raise OperatorError(f"rabbitmqctl cannot be run: {error}.") from error
        if done.returncode != 0:
            raise OperatorError(f"rabbitmqctl {arguments[0]}: {done.stderr.strip() or done.stdout.strip()}")
        return done.stdout

    def _is_still_starting(self, refusal: str) -> bool:
        """Return whether a refused command means that the node is still starting."""
        return _NOT_RUNNING in refusal and is_listening(self._cell.ports["amqp"])

    def _run_ctl(self, arguments: tuple[str, ...], timeout_s: float) -> subprocess.CompletedProcess[str]:
        return subprocess.run(  # type: ignore[no-any-return]
            [self._programs.script.parent / "rabbitmqctl", "-q", *arguments],
            capture_output=True,
            text=True,
            check=False,
            timeout=timeout_s,
            cwd=self._home,
            env=get_base_environment() | self._build_environment() | {"PATH": self._programs.search_path},
            **build_user_arguments(self._user),  # type: ignore[call-overload]
        )

    def import_definitions(self) -> None:
        """Import the cell's current definitions, and save them for the node's next start."""
        self._write_definitions()
        self.ctl("import_definitions", "definitions.json")
        self._admit_restricted_users()

    def delete_user(self, user: str) -> None:
        """Delete a broker user if it exists."""
        if user in self._list_users():
            self.ctl("delete_user", user)

    def close_connections(self, user: str) -> None:
        """Try to close the connections of a user."""
        self.ctl("close_all_user_connections", user, "its access has changed")

    def has_connections(self, user: str) -> bool:
        """Return whether a user has connections, including those that are being closed."""
        listed = self.ctl("list_connections", "user", "--formatter=json")
        return user in {row["user"] for row in json.loads(listed)}

    def check_departments(self) -> None:
        """Check the topic permissions and limits of each department user. Raises: OperatorError."""
        known = json.loads(self.ctl("export_definitions", "-"))
        rights = [row for row in known["topic_permissions"] if row["vhost"] == self._cell.name]
        limits = {row["name"]: row.get("limits", {}) for row in known["users"]}
        check_permissions(self._departments, rights, limits)

    @property
    def _first_start_marker(self) -> Path:
        """A file that exists until the first start has succeeded."""
        return self._home / "unfinished"

    def _discard_partial_start(self) -> None:
        """Delete the data left by an interrupted first start.

        The node would mistake it for data of an older version, and run without user limits and quorum queues.
        """
        if self._first_start_marker.exists():
            self.empty()
        if not (self._home / "mnesia").exists():
            self._first_start_marker.touch()

    def _list_users(self) -> set[str]:
        return {row["user"] for row in json.loads(self.ctl("list_users", "--formatter=json"))}

    def _write_definitions(self) -> None:
        content = definitions.build_for_cell(self._cell, self._departments)
        if not imports_topic_permissions(self._version):
            content = definitions.remove_topic_permissions(content)
        self._write("definitions.json", definitions.to_text(content))

    def _admit_restricted_users(self) -> None:
        """Set and check the topic permissions that were not imported, and only then let their users in.

        The node keeps both across restarts. Raises: OperatorError.
        """
        if imports_topic_permissions(self._version):
            return
        content = definitions.build_for_cell(self._cell, self._departments)
        self._write("topic-permissions.json", json.dumps(content["topic_permissions"]))
        self.ctl("eval", erlang.SET_TOPIC_PERMISSIONS)
        self.check_departments()
        self._write("permissions.json", definitions.to_text({"permissions": content["permissions"]}))
        self.ctl("import_definitions", "permissions.json")

    def _accepts_clients(self) -> bool:
        if not is_listening(self._cell.ports["amqp"]):
            return False
        # The last queue to be declared: clients may connect before all definitions are imported.
        last = topology.list_queues(self._departments)[-1].name
        try:
            with connect_to_broker(self.url("operator")) as connection:
                exists = fetch_queue_state(connection, last) is not None
                connection.close()
        except OperatorError:
            return False
        return exists

    def _format_configuration(self) -> str:
        return _CONFIGURATION.format(
            host=LOOPBACK,
            port=self._cell.ports["amqp"],
            metrics=self._cell.ports["rabbitmq-metrics"],
            memory=MEMORY_BYTES,
            disk=200 * _MIB,
            wal=64 * _MIB,
            channels=topology.CHANNELS_PER_CONNECTION,
            largest=naming.MAX_MESSAGE_BYTES,
            # Only the management plugin reads what it collects, at a third of an idle broker's CPU.
            without_collector=json.dumps("rabbitmq_management" not in self._plugins),
        )

    def _build_epmd_program(self) -> Program:
        """Return the program for epmd, Erlang's port mapper."""
        found = shutil.which("epmd") or next(
            iter(map(str, Path("/usr/lib/erlang").glob("erts-*/bin/epmd"))), ""
        )
        return self._build_program(
            "epmd", found, "-address", LOOPBACK, "-port", str(self._cell.ports["epmd"])
        )

    def _build_program(self, name: str, *command: str) -> Program:
        """Return a program that runs with the node's user, folder and environment."""
        return Program(
            name=name,
            command=command,
            environment=self._build_environment(),
            directory=self._home,
            user=self._user,
        )

    def _build_environment(self) -> dict[str, str]:
        # RabbitMQ fails on paths with Chinese characters. Its working directory is its home.
        home = str(self._home) if str(self._home).isascii() else "/proc/self/cwd"
        return {
            CELL_VARIABLE: str(self._cell.folder),
            "HOME": home,
            "ERL_EPMD_PORT": str(self._cell.ports["epmd"]),
            "ERL_EPMD_ADDRESS": LOOPBACK,
            "RABBITMQ_NODENAME": self.name,
            "RABBITMQ_NODE_IP_ADDRESS": LOOPBACK,
            "RABBITMQ_NODE_PORT": str(self._cell.ports["amqp"]),
            "RABBITMQ_DIST_PORT": str(self._cell.ports["amqp-dist"]),
            "RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS": erlang.build_options(),
            "RABBITMQ_CONF_ENV_FILE": f"{home}/rabbitmq-env.conf",
            "RABBITMQ_CONFIG_FILE": f"{home}/rabbitmq.conf",
            "RABBITMQ_ADVANCED_CONFIG_FILE": f"{home}/advanced.config",
            "RABBITMQ_ENABLED_PLUGINS_FILE": f"{home}/enabled_plugins",
            "RABBITMQ_MNESIA_BASE": f"{home}/mnesia",
            "RABBITMQ_GENERATED_CONFIG_DIR": f"{home}/config",
            "RABBITMQ_LOG_BASE": f"{home}/log",
            "RABBITMQ_LOGS": "-",
            "RABBITMQ_PID_FILE": f"{home}/pid",
        }

    def _write(self, name: str, content: str, *, mode: int = 0o600) -> None:
        """Write a file into the node's folder, owned by the node's user."""
        path = self._home / name
        path.unlink(missing_ok=True)
        path.write_text(content, encoding="utf-8")
        path.chmod(mode)
        if self._user is not None:
            shutil.chown(path, self._user)
