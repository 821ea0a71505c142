"""Tells Prometheus which services cannot work, since it does not read their health checks."""

from collections.abc import Iterator, Sequence

from prometheus_client.core import GaugeMetricFamily, Metric
from prometheus_client.registry import Collector

from contracts.topology import RPC_SERVICES
from gateway.operations.probes import Probe

FAILING = "qiaotou_service_failing"


class FailingServices(Collector):
    """The services of which a process is down, or cannot reach its database or the broker."""

    def __init__(self) -> None:
        self._failing: set[str] = set()

    def note(self, probes: Sequence[Probe]) -> None:
        """Record the state of the processes."""
        unwell = (each for each in probes if not (each.up and all(each.health.values())))
        self._failing = {each.process.partition("-")[0] for each in unwell}

    def collect(self) -> Iterator[Metric]:
        """Yield the last state as a Prometheus gauge."""
        about = "1 while a process of the service is down, or cannot reach its database or the broker"
        gauge = GaugeMetricFamily(FAILING, about, labels=["service"])
        for each in RPC_SERVICES:
            gauge.add_metric([each], each in self._failing)
        yield gauge
