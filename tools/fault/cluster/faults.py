"""Faults of one node of a cluster: killed, cut off from its peers, or cut off from everybody."""

import time
from abc import ABC, abstractmethod
from dataclasses import dataclass, field
from random import Random

from tools.fault.cluster.node import ClusterNode
from tools.fault.cluster.nodes import Cluster
from tools.fault.deliveries import Deliveries
from tools.fault.faults.fault import Fault, Measurements
from tools.fault.faults.servers import BROKER
from tools.fault.figures import NEVER
from tools.fault.links import Link
from tools.fault.target import Target

_FAILOVER_S = 120.0


@dataclass
class LostNode(ABC):
    """A fault that takes away the broker node with the most clients.

    The node stays away at least until an order has reached a department through the other two, or that wait
    has timed out.
    """

    name: str
    cluster: Cluster
    deliveries: Deliveries
    component: str = BROKER
    lasts_s: float = 15.0
    _facts: dict[str, float | int] = field(default_factory=dict, init=False)
    _node: ClusterNode | None = field(default=None, init=False)

    def inject(self, target: Target) -> None:
        """Take the node away, and measure `failover_s`: the time until a new report's order arrives."""
        clients = {node: node.connections() for node in self.cluster.nodes}
        node = self._node = max(clients, key=clients.__getitem__)
        self._facts = {"node": self.cluster.nodes.index(node) + 1, "clients": clients[node]}
        self._take_away(node)
        self.deliveries.count_from_now()
        first_s = self.deliveries.wait_for_first_s(within_s=_FAILOVER_S)
        self._facts["failover_s"] = NEVER if first_s is None else round(first_s, 3)
        target.wait(lambda: not node.is_serving(), "the lost node has stopped serving")

    def heal(self, target: Target) -> Measurements:  # noqa: ARG002 - the interface of a fault
        """Bring the node back, and wait until the cluster is whole."""
        began = time.monotonic()
        if self._node is not None:
            self._bring_back(self._node)
        self.cluster.wait_until_whole()
        return self._facts | {"back_s": round(time.monotonic() - began, 3)}

    @abstractmethod
    def _take_away(self, node: ClusterNode) -> None: ...

    @abstractmethod
    def _bring_back(self, node: ClusterNode) -> None: ...


class KilledNode(LostNode):
    """A node that is killed, and later started with its data."""

    def _take_away(self, node: ClusterNode) -> None:
        node.kill()

    def _bring_back(self, node: ClusterNode) -> None:
        node.launch()
        node.wait_until_started()


class PartitionedNode(LostNode):
    """A node that hears nothing from its peers. Its clients still reach it, until it pauses."""

    def _take_away(self, node: ClusterNode) -> None:
        for link in self._links(node):
            link.black_hole()

    def _bring_back(self, node: ClusterNode) -> None:
        for link in self._links(node):
            link.restore()

    def _links(self, node: ClusterNode) -> list[Link]:
        return self.cluster.links_to_peers(node)


class UnreachableNode(PartitionedNode):
    """A node that is silent for peers and clients alike, as if its cable were pulled."""

    def _links(self, node: ClusterNode) -> list[Link]:
        return [*super()._links(node), self.cluster.link_to_clients(node)]


def list_node_faults(cluster: Cluster, deliveries: Deliveries, random: Random) -> list[Fault]:
    """Return each fault of a node once, in random order."""
    faults: list[Fault] = [
        KilledNode("kill -9 of a node", cluster, deliveries),
        PartitionedNode("a node cut off from its peers", cluster, deliveries),
        UnreachableNode("a node cut off from everybody", cluster, deliveries),
    ]
    random.shuffle(faults)
    return faults
