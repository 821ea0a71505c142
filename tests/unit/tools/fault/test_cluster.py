"""A cluster run takes away the node that matters, and passes only if the others carry on."""

from pathlib import Path
from random import Random
from typing import Any
from unittest.mock import create_autospec

import pytest
from click.testing import CliRunner

from ops.errors import OperatorError
from ops.runtime.display import Display
from tools.fault.__main__ import main
from tools.fault.cluster.faults import list_node_faults
from tools.fault.cluster.node import ClusterNode
from tools.fault.cluster.nodes import Cluster
from tools.fault.deliveries import Deliveries
from tools.fault.figures import NEVER
from tools.fault.links import Link, LinkCommand, Proxies
from tools.fault.startup import run_cluster
from tools.fault.target import Target

BETWEEN_PEERS = {"two to one", "one to two", "two to three", "three to two"}


class Network:
    """Records which links are silent."""

    def __init__(self) -> None:
        self.silent: set[str] = set()

    def send(self, command: LinkCommand) -> None:
        {"black_hole": self.silent.add, "restore": self.silent.remove}[command.do](command.link)


def a_node(name: str, clients: int) -> Any:
    node = create_autospec(ClusterNode, instance=True)
    node.name, node.connections.return_value = name, clients
    node.listing.side_effect = {"nodes": [{"running": True}] * 3, "queues": []}.get
    return node


@pytest.fixture
def network(monkeypatch: pytest.MonkeyPatch) -> Network:
    made = Network()
    monkeypatch.setattr(Proxies, "link", lambda _self, name: Link(name, made.send))
    return made


@pytest.fixture
def cluster(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Cluster:
    nodes = iter([a_node("one", 2), a_node("two", 30), a_node("three", 0)])
    monkeypatch.setattr("tools.fault.cluster.nodes._make_node_folder", lambda *_: None)
    monkeypatch.setattr("tools.fault.cluster.nodes.ClusterNode", lambda *_, **__: next(nodes))
    return Cluster(tmp_path)


@pytest.mark.parametrize(
    ("name", "silent"),
    [
        ("kill -9 of a node", set()),
        ("a node cut off from its peers", BETWEEN_PEERS),
        ("a node cut off from everybody", {*BETWEEN_PEERS, "clients to two"}),
    ],
)
@pytest.mark.parametrize(("first_s", "failover_s"), [(4.0, 4.0), (None, NEVER)])
def test_the_node_with_the_most_clients_is_taken_away_and_brought_back(
    *,
    cluster: Cluster,
    network: Network,
    name: str,
    silent: set[str],
    first_s: float | None,
    failover_s: float,
) -> None:
    deliveries, target = create_autospec(Deliveries, instance=True), create_autospec(Target, instance=True)
    deliveries.wait_for_first_s.return_value = first_s
    [fault] = [each for each in list_node_faults(cluster, deliveries, Random(1)) if each.name == name]
    fault.inject(target)
    assert network.silent == silent
    facts = fault.heal(target)
    assert network.silent == set()
    assert (facts["node"], facts["clients"], facts["failover_s"]) == (2, 30, failover_s)
    nodes: list[Any] = cluster.nodes
    restarted = [(node.kill.called, node.launch.called) for node in nodes]
    assert restarted == [(False, False), (not silent, not silent), (False, False)]


@pytest.mark.parametrize(
    ("nodes", "queues"),
    [
        ([{"running": True}, {"running": True}, {"running": False}], []),
        ([{"running": True}, {"running": True}, {"running": True, "partitions": ["two"]}], []),
        ([{"running": True}] * 3, [{"durable": True, "online": ["one", "three"]}]),
        ([{"running": True}] * 3, [{"durable": True}]),
    ],
)
def test_a_cluster_that_lacks_a_node_or_a_replica_is_not_whole(
    cluster: Cluster, monkeypatch: pytest.MonkeyPatch, nodes: list[Any], queues: list[Any]
) -> None:
    monkeypatch.setattr("tools.fault.cluster.nodes._WHOLE_S", 0)
    monkeypatch.setattr(cluster.nodes[0], "listing", {"nodes": nodes, "queues": queues}.get)
    with pytest.raises(OperatorError, match="all nodes and replicas"):
        cluster.wait_until_whole()


@pytest.mark.parametrize("variable", ["AMQP_URI", "DATABASE_URL"])
def test_a_cluster_run_does_not_touch_the_servers_of_its_environment(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, variable: str
) -> None:
    monkeypatch.setenv(variable, "somewhere")
    with pytest.raises(OperatorError, match="unset"), run_cluster(tmp_path, Display(quiet=True)):
        pass
    assert list(tmp_path.iterdir()) == []


def test_a_cluster_run_has_no_short_form() -> None:
    ran = CliRunner().invoke(main, ["--cluster", "--short"])
    assert (ran.exit_code, "leave out --short" in ran.output) == (2, True)
