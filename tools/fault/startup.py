"""Starts the cell of a fault run with proxied links, and always stops it."""

import os
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from random import Random

from ops.cell import SERVICES, Cell
from ops.errors import OperatorError
from ops.runtime.display import Display
from ops.runtime.processes import STOP_STAGES, Wiring
from ops.runtime.startup import Startup, install_packages
from ops.runtime.supervision import Supervisor
from ops.servers.servers import Servers, read_servers_from_environment
from tools.fault.cluster.nodes import Cluster
from tools.fault.links import Links
from tools.fault.target import Target

_OWN_SERVERS = "Fault runs need the cell's own servers: unset DATABASE_URL and AMQP_URI."


@contextmanager
def run_target(cell: Cell, display: Display, *, random: Random, mode: str = "test") -> Iterator[Target]:
    """Run a cell that every fault can be injected into. Raises: OperatorError."""
    links = Links(cell)
    try:
        Startup(cell, display, mode=mode, wiring=build_wiring(links)).run()
        yield build_target(cell, links, random=random)
    finally:
        Supervisor(cell).shut_down(STOP_STAGES)
        links.close()


@contextmanager
def run_cluster(folder: Path, display: Display) -> Iterator[Cluster]:
    """Run three broker nodes, and set the environment variables that make a new cell use them.

    Raises: OperatorError, also if the environment already names other servers.
    """
    if read_servers_from_environment().keys() & {"DATABASE_URL", "AMQP_URI"}:
        raise OperatorError(_OWN_SERVERS)
    install_packages(Cell(folder / "cell"), display, {})
    with ExitStack() as stack:
        with display.stage("Starting three RabbitMQ nodes"):
            cluster = Cluster(folder)
            stack.enter_context(cluster.running())
        os.environ.update(cluster.environment())
        for name in cluster.environment():
            stack.callback(os.environ.pop, name)
        yield cluster


@contextmanager
def run_target_on(cluster: Cluster, cell: Cell, display: Display, *, random: Random) -> Iterator[Target]:
    """Run a cell on a running cluster. Its own links have no proxies. Raises: OperatorError."""
    supervisor = Supervisor(cell)
    try:
        Startup(cell, display, mode="test").run()
        with display.stage("Waiting for three replicas of every queue"):
            cluster.wait_until_whole()
        yield Target(
            cell=cell, servers=Servers(cell), supervisor=supervisor, random=random, links=Links(cell)
        )
    finally:
        supervisor.shut_down(STOP_STAGES)


def build_wiring(links: Links) -> Wiring:
    """Return the wiring of a cell whose links have proxies, and whose services have handlers that fail."""
    return Wiring(links.url_through, dict.fromkeys(SERVICES, "tools.fault.faulty_service"))


def build_target(cell: Cell, links: Links, *, random: Random) -> Target:
    """Return the target for a cell that was started with `build_wiring(links)`. Raises: OperatorError."""
    servers = Servers(cell)
    if servers.postgres is None or servers.rabbitmq is None:
        raise OperatorError(_OWN_SERVERS)
    return Target(cell=cell, servers=servers, supervisor=Supervisor(cell), random=random, links=links)
