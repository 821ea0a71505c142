"""Starts the cell of a fault run with proxied links, and always stops it."""

from collections.abc import Iterator
from contextlib import contextmanager
from random import Random

from fault.links import Links
from fault.target import Target
from ops.cell import SERVICES, Cell
from ops.errors import OperatorError
from ops.runtime.display import Display
from ops.runtime.processes import STOP_STAGES, Wiring
from ops.runtime.startup import Startup
from ops.runtime.supervision import Supervisor
from ops.servers.servers import Servers


@contextmanager
def running_target(cell: Cell, display: Display, *, random: Random, mode: str = "test") -> Iterator[Target]:
    """Run a cell that every fault can be injected into. Raises: OperatorError."""
    links = Links(cell)
    try:
        Startup(cell, display, mode=mode, wiring=wiring_through(links)).run()
        yield target_of(cell, links, random=random)
    finally:
        Supervisor(cell).shut_down(STOP_STAGES)
        links.close()


def wiring_through(links: Links) -> Wiring:
    """Return the wiring of a cell whose links have proxies, and whose services have handlers that fail."""
    return Wiring(links.url_through, dict.fromkeys(SERVICES, "fault.faulty_service"))


def target_of(cell: Cell, links: Links, *, random: Random) -> Target:
    """Return the target for a cell that was started with `wiring_through(links)`. Raises: OperatorError."""
    servers = Servers(cell)
    if servers.postgres is None or servers.rabbitmq is None:
        raise OperatorError("Fault runs need the cell's own servers: unset DATABASE_URL and AMQP_URI.")
    return Target(cell=cell, servers=servers, supervisor=Supervisor(cell), random=random, links=links)
