"""A cluster of three broker nodes on this machine, with a proxy on every link to a node.

Each node has an epmd of its own, in which its peers are registered at the ports of proxies. So a node is cut
off without a firewall, and without root.
"""

import secrets
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from itertools import permutations
from pathlib import Path

from ops.cell import Cell
from ops.errors import OperatorError
from ops.ports import LOOPBACK
from ops.runtime.startup import delete_data
from ops.waiting import wait_until
from tools.fault.cluster import epmd
from tools.fault.cluster.node import ADMINISTRATOR, ClusterNode
from tools.fault.links import Link, Proxies

NODES = 3
_WHOLE_S, _PAUSE_S = 240.0, 2.0


class Cluster:
    """Three RabbitMQ nodes, with a proxy on each link between them and to their clients.

    The data of an earlier cluster in `folder` is deleted. If `address` is another address of this machine
    than the loopback, clients connect to the nodes there, without a proxy.
    """

    def __init__(self, folder: Path, *, address: str = LOOPBACK) -> None:
        self._address = address
        self._password, cookie = secrets.token_urlsafe(24), secrets.token_hex(24)
        self.nodes = [
            ClusterNode(
                _make_node_folder(folder / f"node-{number}", cookie), password=self._password, address=address
            )
            for number in range(1, NODES + 1)
        ]
        self._proxies = Proxies()

    def environment(self) -> dict[str, str]:
        """Return the environment variables that make a cell use all of these nodes."""
        ports = [
            self._proxies.port(_name_client_link(node)) if self._address == LOOPBACK else node.ports["amqp"]
            for node in self.nodes
        ]
        return {
            "AMQP_URI": ";".join(
                f"amqp://{ADMINISTRATOR}:{self._password}@{self._address}:{port}" for port in ports
            ),
            "RABBITMQ_API": ";".join(node.api for node in self.nodes),
        }

    @contextmanager
    def running(self) -> Iterator[None]:
        """Start the nodes, and always end them. Raises: OperatorError."""
        with ExitStack() as stack:
            stack.callback(self._proxies.close)
            self._start_proxies()
            for node in self.nodes:
                stack.callback(node.close)
                node.configure([each.name for each in self.nodes])
            # Each node looks its peers up in its own epmd, which is given the port of the link's proxy.
            for node, peer in permutations(self.nodes, 2):
                port = self._proxies.port(_name_peer_link(node, peer))
                stack.enter_context(epmd.register(node.ports["epmd"], node=peer.name, port=port))
            # Nodes that start together for the first time may each form a cluster of their own.
            for group in (self.nodes[:1], self.nodes[1:]):
                for node in group:
                    node.launch()
                for node in group:
                    node.wait_until_started()
            self.wait_until_whole()
            yield

    def links_to_peers(self, node: ClusterNode) -> list[Link]:
        """Return the links between a node and the others, whichever of them has connected."""
        pairs = (pair for pair in permutations(self.nodes, 2) if node in pair)
        return [self._proxies.link(_name_peer_link(*pair)) for pair in pairs]

    def link_to_clients(self, node: ClusterNode) -> Link:
        """Return the link over which the cell and the departments reach a node."""
        return self._proxies.link(_name_client_link(node))

    def wait_until_whole(self) -> None:
        """Wait until every node sees all others, and every queue has all replicas. Raises: OperatorError."""
        if not wait_until(self._is_whole, seconds=_WHOLE_S, pause_s=_PAUSE_S):
            raise OperatorError(f"Not within {_WHOLE_S:.0f} s: all nodes and replicas of the cluster run.")

    def _is_whole(self) -> bool:
        try:
            return all(_sees_all(node) for node in self.nodes) and all(
                len(queue.get("online", ())) == NODES
                for queue in self.nodes[0].listing("queues")
                if queue["durable"]
            )
        except OSError:
            return False

    def _start_proxies(self) -> None:
        targets = {_name_client_link(node): node.ports["amqp"] for node in self.nodes} | {
            _name_peer_link(node, peer): peer.ports["amqp-dist"] for node, peer in permutations(self.nodes, 2)
        }
        self._proxies.start(targets, taken=[port for node in self.nodes for port in node.ports.values()])


def _sees_all(node: ClusterNode) -> bool:
    """Whether this node lists every node of the cluster as running, without a partition."""
    healthy = [each for each in node.listing("nodes") if each["running"] and not each.get("partitions")]
    return len(healthy) == NODES


def _make_node_folder(path: Path, cookie: str) -> Cell:
    """Return a node's folder with new ports, and with the secret that all nodes share."""
    folder = Cell(path)
    delete_data(folder)
    folder.reset_identity()
    folder.secrets.restore({"erlang cookie": cookie}, sealing_version=1)
    return Cell(path)


def _name_client_link(node: ClusterNode) -> str:
    return f"clients to {node.name}"


def _name_peer_link(node: ClusterNode, peer: ClusterNode) -> str:
    return f"{node.name} to {peer.name}"
