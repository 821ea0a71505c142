"""The links of a cell: one proxy between each process and each of its servers.

The proxies run in a separate process, `python -m tools.fault.links`, so that the threads of a fault run
do not slow them down. That process reads one JSON object per line and answers each with one line. The first
object has the server port of each link and the ports in use; the others are commands.
"""

import json
import select
import subprocess
import sys
from collections.abc import Callable
from typing import IO, Any
from urllib.parse import urlsplit, urlunsplit

import msgspec

from ops.cell import PROCESSES, REPOSITORY, Cell
from ops.errors import OperatorError
from ops.ports import LOOPBACK
from ops.program import get_base_environment
from tools.fault.event_loop import EventLoop
from tools.fault.proxy import Proxy

SERVERS = {"broker": "amqp", "postgres": "postgres"}
_ANSWER_S = 20.0


class LinkCommand(msgspec.Struct, frozen=True):
    """A command for one link's proxy. `do` names a method of `Proxy`; only `delay` uses `seconds`."""

    link: str
    do: str
    seconds: float = 0.0


class Link:
    """Controls the proxy of one link; `tools.fault.proxy.Proxy` describes the operations."""

    def __init__(self, name: str, send: Callable[[LinkCommand], None]) -> None:
        self.name = name
        self._send = send

    def black_hole(self) -> None:
        """Hold back all bytes."""
        self._send(LinkCommand(self.name, "black_hole"))

    def reset(self) -> None:
        """Reset every connection."""
        self._send(LinkCommand(self.name, "reset"))

    def half_close(self) -> None:
        """Close the connection towards the process, and leave it open towards the server."""
        self._send(LinkCommand(self.name, "half_close"))

    def delay(self, seconds: float) -> None:
        """Delay every byte, in each direction."""
        self._send(LinkCommand(self.name, "delay", seconds))

    def restore(self) -> None:
        """End every fault of this link."""
        self._send(LinkCommand(self.name, "restore"))


class Proxies:
    """Starts and controls a child process that runs a TCP proxy for each named link."""

    def __init__(self) -> None:
        self._process: subprocess.Popen[str] | None = None
        self._ports: dict[str, int] = {}

    def link(self, name: str) -> Link:
        """Return a link. Raises: OperatorError."""
        if name not in self._ports:
            raise OperatorError(f"There is no link {name}.")
        return Link(name, self._send_command)

    def port(self, name: str) -> int:
        """Return the port on which a link's proxy listens."""
        return self._ports[name]

    @property
    def pid(self) -> int:
        """The pid of the links' process, 0 if it does not run."""
        return self._process.pid if self._process else 0

    def close(self) -> None:
        """Close all links and end their process."""
        if self._process is None:
            return
        assert self._process.stdin is not None
        self._process.stdin.close()
        try:
            self._process.wait(_ANSWER_S)
        except subprocess.TimeoutExpired:
            self._process.kill()
            self._process.wait()
        assert self._process.stdout is not None
        self._process.stdout.close()
        self._process = None

    def start(self, targets: dict[str, int], *, taken: list[int]) -> None:
        """Start a proxy to the port of each link; none listens on a port that is `taken`."""
        self._process = subprocess.Popen(
            [sys.executable, "-W", "ignore", "-m", "tools.fault.links"],
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            text=True,
            cwd=REPOSITORY,
            env=get_base_environment(),
        )
        self._ports = self._request({"targets": targets, "taken": taken})

    def _send_command(self, command: LinkCommand) -> None:
        answer = self._request(msgspec.to_builtins(command))
        if answer != {}:
            raise OperatorError(f"{command.link} did not {command.do}: {answer}")

    def _request(self, content: dict[str, Any]) -> dict[str, Any]:
        """Send one JSON line to the child process, and return its answer. Raises: OperatorError."""
        process = self._process
        if process is None or process.stdin is None or process.stdout is None:
            raise OperatorError("The links have not been started.")
        process.stdin.write(json.dumps(content) + "\n")
        process.stdin.flush()
        readable, _, _ = select.select([process.stdout], [], [], _ANSWER_S)
        if not readable:
            raise OperatorError(f"The links did not answer within {_ANSWER_S:.0f} s.")
        answer: dict[str, Any] = json.loads(
            process.stdout.readline() or '{"trouble": "their process has ended"}'
        )
        return answer


class Links(Proxies):
    """All links of one cell. The proxy process starts with the first call of `url_through`."""

    def __init__(self, cell: Cell) -> None:
        super().__init__()
        self._cell = cell

    def of(self, process: str, server: str) -> Link:
        """Return the link between a process and its `broker` or its `postgres`."""
        return self.link(_name_link(process, server))

    def url_through(self, process: str, url: str) -> str:
        """Return a server's URL with the address of the proxy between `process` and that server."""
        if self._process is None:
            self._start()
        parts = urlsplit(url)
        server = "broker" if parts.scheme.startswith("amqp") else "postgres"
        user = parts.netloc.rpartition("@")[0]
        port = self.port(_name_link(process, server))
        return urlunsplit(parts._replace(netloc=f"{user}@{LOOPBACK}:{port}"))

    def _start(self) -> None:
        targets = {
            _name_link(process, server): self._cell.ports[port]
            for process in PROCESSES
            for server, port in SERVERS.items()
        }
        # The cell's own processes may not listen on their ports yet.
        self.start(targets, taken=list(self._cell.ports.values()))


def _name_link(process: str, server: str) -> str:
    return f"{process}-{server}"


def serve(requests: IO[str], answers: IO[str]) -> None:
    """Run the proxies and carry out commands until `requests` is closed."""
    loop = EventLoop()
    configuration: dict[str, Any] = json.loads(requests.readline())
    proxies = {
        name: Proxy(f"tcp://{LOOPBACK}:{port}", loop, taken=configuration["taken"])
        for name, port in configuration["targets"].items()
    }
    _write_answer(answers, {name: proxy.port for name, proxy in proxies.items()})
    for line in requests:
        command = msgspec.json.decode(line, type=LinkCommand)
        _write_answer(answers, _execute(proxies[command.link], command))
    for proxy in proxies.values():
        proxy.close()
    loop.close()


def _execute(proxy: Proxy, command: LinkCommand) -> dict[str, str]:
    try:
        if command.do == "delay":
            proxy.delay(command.seconds)
        else:
            {
                "black_hole": proxy.black_hole,
                "reset": proxy.reset,
                "half_close": proxy.half_close,
                "restore": proxy.restore,
            }[command.do]()
    except (OSError, KeyError) as error:
        return {"trouble": repr(error)}
    return {}


def _write_answer(answers: IO[str], answer: dict[str, Any]) -> None:
    answers.write(json.dumps(answer) + "\n")
    answers.flush()


if __name__ == "__main__":
    serve(sys.stdin, sys.stdout)
