"""Faults of the link between a process and a server."""

from collections.abc import Callable
from dataclasses import dataclass
from random import Random

from ops.cell import PROCESSES
from ops.runtime.processes import WITHOUT_DATABASE
from tools.fault.faults.fault import Fault, Measurements
from tools.fault.links import Link
from tools.fault.target import Target

LINK = "link"
# A second in each direction.
_ONE_WAY_S = 1.0
# Longer than every heartbeat, so that a process without time limits would hang.
_SILENT_S, _SLOW_S, _BROKEN_S = 15.0, 10.0, 2.0


@dataclass(frozen=True)
class LinkFailure:
    """One way to break a link, and how long it lasts."""

    name: str
    apply: Callable[[Link], None]
    lasts_s: float


LINK_FAILURES = (
    LinkFailure("black hole", Link.black_hole, _SILENT_S),
    LinkFailure("reset", Link.reset, _BROKEN_S),
    LinkFailure("half-close", Link.half_close, _BROKEN_S),
    LinkFailure("2 s latency", lambda link: link.delay(_ONE_WAY_S), _SLOW_S),
)


@dataclass
class BrokenLink:
    """A failure of the link between one process and one of its servers."""

    failure: LinkFailure
    process: str
    server: str
    component: str = LINK

    @property
    def name(self) -> str:
        """E.g. `black hole between intake and broker`."""
        return f"{self.failure.name} between {self.process} and {self.server}"

    @property
    def lasts_s(self) -> float:
        """The seconds for which the link stays broken."""
        return self.failure.lasts_s

    def inject(self, target: Target) -> None:
        """Break the link."""
        self.failure.apply(target.links.of(self.process, self.server))

    def heal(self, target: Target) -> Measurements:
        """Restore the link, and measure `reconnected_s`: how long the process took to reconnect."""
        target.links.of(self.process, self.server).restore()
        return {"reconnected_s": round(target.wait_until_healthy([self.process]), 3)}


def list_link_faults(random: Random) -> list[Fault]:
    """Return a fault for each kind of link failure and each server.

    The processes are assigned at random, so that each process is affected at least once.
    """
    others = [process for process in PROCESSES if process != WITHOUT_DATABASE]
    random.shuffle(others)
    to_postgres = others[: len(LINK_FAILURES)]
    to_broker = [WITHOUT_DATABASE, *others[len(LINK_FAILURES) :]]
    random.shuffle(to_broker)
    return [
        BrokenLink(failure, process, server)
        for server, processes in (("broker", to_broker), ("postgres", to_postgres))
        for failure, process in zip(LINK_FAILURES, processes, strict=True)
    ]
