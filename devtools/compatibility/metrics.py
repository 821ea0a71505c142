"""The metrics of every process, with their labels."""

import os
from types import ModuleType

from prometheus_client.metrics import MetricWrapperBase

import chassis.metrics
import gateway.metrics
import services.dispatch.metrics
import services.governance.metrics
import services.intake.metrics
import services.notify.metrics
import services.registry.metrics
from chassis import health
from gateway.server.process_metrics import GunicornCollector

MODULES: tuple[ModuleType, ...] = (
    chassis.metrics,
    gateway.metrics,
    services.dispatch.metrics,
    services.governance.metrics,
    services.intake.metrics,
    services.notify.metrics,
    services.registry.metrics,
)


def describe_metrics() -> dict[str, list[str]]:
    """Return the labels of every metric, by its type and name."""
    declared = [each for module in MODULES for each in vars(module).values()]
    found = {
        f"{family.type} {family.name}": sorted(each._labelnames)  # noqa: SLF001 - nothing public tells them
        for each in declared
        if isinstance(each, MetricWrapperBase)
        for family in each.describe()
    }
    found |= {f"gauge {name}": ["service"] for name, _ in health.GAUGES}
    return found | {f"{each.type} {each.name}": [] for each in GunicornCollector(os.getpid()).collect()}
