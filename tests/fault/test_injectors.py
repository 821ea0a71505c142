"""Each fault is injected into an idle cell and healed; afterwards the cell works as before."""

import time
from collections.abc import Iterator

import psycopg
import pytest

from ops.parked.repository import ParkedMessages
from ops.ports import LOOPBACK
from ops.runtime.department_settings import read_settings
from ops.waiting import wait_until
from services.registry.demo import PASSWORD
from tests.support.cells import RunningCell, fault_target
from tools.bench.loop import Loops
from tools.bench.participants import DEPARTMENT, sign_in_participants
from tools.fault.faults.departments import list_department_faults
from tools.fault.faults.fault import Fault, Measurements
from tools.fault.faults.links import LINK_FAILURES, BrokenLink
from tools.fault.faults.messages import PARKED_WITHIN_S, list_message_faults
from tools.fault.faults.processes import list_gateway_faults, list_relay_faults, list_service_faults
from tools.fault.faults.servers import list_postgres_faults
from tools.fault.inconsistencies import Inconsistencies, find_inconsistencies
from tools.fault.links import SERVERS
from tools.fault.target import Target

pytestmark = pytest.mark.extended

LASTS_S = 1.0
# One service is enough here: its faults are the same for all of them. Those of the broker are injected in
# `test_faults_of_the_broker.py`.
PROCESSES_AND_SERVERS = [
    *list_gateway_faults(),
    *(fault for fault in list_service_faults() if "intake" in fault.name),
    *list_relay_faults(),
    *list_postgres_faults(),
]
LINKS = [BrokenLink(failure, "dispatch", server) for failure in LINK_FAILURES for server in SERVERS]
# The third process that receives a deadly message parks it.
MOST_EXITS = 2
DELETE_FIRST = (
    "DELETE FROM inbox WHERE position = (SELECT min(position) FROM inbox WHERE source = 'intake') "
    "RETURNING source, aggregate, sequence, event_id, type"
)
APPEND = "INSERT INTO inbox (source, aggregate, sequence, event_id, type) VALUES (%s, %s, %s, %s, %s)"
ADD_WAITING = (
    "INSERT INTO inbox_waiting (source, aggregate, sequence, event_id, body) "
    "VALUES ('intake', 'nobody', 2, gen_random_uuid(), '')"
)


@pytest.fixture(scope="module")
def target() -> Iterator[Target]:
    """A cell apart: the last two tests count all its cases, and spoil an inbox."""
    with fault_target("injected") as made:
        yield made


def inject_and_heal(target: Target, fault: Fault) -> Measurements:
    """Inject a fault, heal it after a moment, and check that every component is healthy."""
    fault.inject(target)
    time.sleep(min(LASTS_S, fault.lasts_s))
    facts = fault.heal(target)
    print(fault.name, dict(facts))
    # A connection pool notices a restart of the database only when it is used next.
    RunningCell(target.cell).wait_until_healthy(within_s=60)
    return facts


@pytest.mark.parametrize("fault", PROCESSES_AND_SERVERS, ids=lambda fault: fault.name)
def test_every_component_is_healthy_after_a_fault(target: Target, fault: Fault) -> None:
    pids = {name: process.pid for name, process in target.supervisor.processes().items()}
    inject_and_heal(target, fault)
    if fault.name.startswith(("kill -9", "SIGTERM")) and "of one" not in fault.name:
        process = fault.name.split()[-1]
        assert target.pid(process) != pids[process]


@pytest.mark.parametrize("fault", LINKS, ids=lambda fault: fault.name)
def test_a_process_survives_a_broken_link(target: Target, fault: BrokenLink) -> None:
    pid = target.pid(fault.process)
    inject_and_heal(target, fault)
    assert target.pid(fault.process) == pid


@pytest.mark.parametrize("fault", list_message_faults(), ids=lambda fault: fault.name)
def test_a_poison_message_is_parked_while_others_are_applied(target: Target, fault: Fault) -> None:
    facts = inject_and_heal(target, fault)
    assert (facts["poison"], facts["parked"], facts["applied"]) == (1, 1, facts["bystanders"])
    assert float(facts["slowest_park_s"]) < PARKED_WITHIN_S
    assert facts["exits"] == (MOST_EXITS if "kills" in fault.name else 0)
    assert ParkedMessages(databases=target.servers.databases, broker=target.servers.broker).all() == []


@pytest.mark.parametrize("fault", list_department_faults(), ids=lambda fault: fault.name)
def test_a_misbehaving_department_affects_only_itself(target: Target, fault: Fault) -> None:
    facts = inject_and_heal(target, fault)
    first, then = list(facts.values())[:2]
    assert int(first) >= 1
    assert then == first


def test_cases_are_archived_after_all_faults(target: Target) -> None:
    participants = sign_in_participants(
        LOOPBACK, target.cell.ports["gateway"], PASSWORD, read_settings(target.cell, DEPARTMENT)
    )
    loops = Loops(
        LOOPBACK, target.cell.ports["gateway"], participants, total=20, in_flight=8, retry_for_s=60.0
    )
    tally = loops.run(within_s=120)
    assert (len(tally.ended), tally.errors) == (20, []), tally.errors


def left_over(target: Target, *departments: str) -> Inconsistencies:
    return find_inconsistencies(target.servers.databases.url, received=(), departments=departments)


def test_inconsistencies_in_the_databases_are_found(target: Target) -> None:
    """Uses the cases of the test above; rows that are removed here are added again."""
    assert wait_until(lambda: left_over(target) == Inconsistencies(), seconds=60), left_over(target)
    assert left_over(target, DEPARTMENT).never_heard > 0
    url = target.servers.databases.url
    with psycopg.connect(url("notify"), autocommit=True) as notify:
        row = notify.execute(DELETE_FIRST).fetchone()
        assert left_over(target) == Inconsistencies(never_applied=1)
        notify.execute(APPEND, row)
        assert left_over(target) == Inconsistencies(applied_out_of_order=1)
        notify.execute(ADD_WAITING)
        assert left_over(target) == Inconsistencies(applied_out_of_order=1, left_standing=1)
    with psycopg.connect(url("intake"), autocommit=True) as intake:
        intake.execute("UPDATE case_seal SET log_index = NULL WHERE log_index = 0")
        assert left_over(target).unlogged in (0, 1)
