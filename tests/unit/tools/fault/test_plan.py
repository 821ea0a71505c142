"""The seed chooses the faults of a run, and every kind of fault is included."""

from itertools import pairwise
from random import Random

import pytest

from ops.cell import PROCESSES
from tools.fault.faults import MIN_FAULTS, plan
from tools.fault.faults.fault import Fault
from tools.fault.faults.links import BrokenLink
from tools.fault.faults.processes import HungProcess

COMPONENTS = {"gateway", "service", "relay", "broker", "link", "postgres", "message", "department"}
SEEDS = range(5)
LONGEST_S = 560.0


def kinds(faults: list[Fault]) -> set[tuple[str, str]]:
    """Return the kinds: those of links by failure and server, whatever the process."""
    faults = [fault for fault in faults if not isinstance(fault, HungProcess)]
    return {
        (fault.failure.name, fault.server) if isinstance(fault, BrokenLink) else (fault.component, fault.name)
        for fault in faults
    }


@pytest.mark.parametrize("seed", SEEDS)
def test_a_run_has_every_kind_of_fault_whatever_the_seed(seed: int) -> None:
    faults = plan(Random(seed), short=False)
    assert len(faults) >= MIN_FAULTS
    assert kinds(faults) == kinds(plan(Random(99), short=False))
    processes = {fault.process for fault in faults if isinstance(fault, BrokenLink)}
    assert processes == set(PROCESSES)
    assert {fault.component for fault in faults} == COMPONENTS
    assert sum(fault.lasts_s >= 60 for fault in faults) == 1
    assert sum(fault.lasts_s for fault in faults) < LONGEST_S


@pytest.mark.parametrize("seed", SEEDS)
def test_a_short_run_has_one_fault_for_each_component(seed: int) -> None:
    faults = plan(Random(seed), short=True)
    assert sorted(fault.component for fault in faults) == sorted([*COMPONENTS, "service"])
    assert max(fault.lasts_s for fault in faults) <= 20


@pytest.mark.parametrize("short", [True, False])
def test_one_service_hangs_in_every_run(*, short: bool) -> None:
    assert sum(isinstance(fault, HungProcess) for fault in plan(Random(1), short=short)) == 1


def test_the_seed_decides_the_faults() -> None:
    def names(seed: int) -> list[str]:
        return [fault.name for fault in plan(Random(seed), short=False)]

    assert names(1) == names(1)
    assert names(1) != names(2)


def test_the_components_come_in_random_order() -> None:
    components = [fault.component for fault in plan(Random(4), short=False)]
    changes = sum(one != other for one, other in pairwise(components))
    assert changes > len(COMPONENTS) * 3


def test_no_fault_is_planned_twice_as_the_same_object() -> None:
    faults = plan(Random(3), short=False)
    assert len({id(fault) for fault in faults}) == len(faults)
