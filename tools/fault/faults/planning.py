"""Chooses the faults of a run and their order."""

from random import Random

from ops.cell import SERVICES
from tools.fault.faults.departments import list_department_faults
from tools.fault.faults.fault import Fault
from tools.fault.faults.links import list_link_faults
from tools.fault.faults.messages import list_message_faults
from tools.fault.faults.processes import (
    HungProcess,
    list_gateway_faults,
    list_relay_faults,
    list_service_faults,
)
from tools.fault.faults.servers import BROKER, StoppedServer, list_broker_faults, list_postgres_faults

MIN_FAULTS = 60
_LONG_OUTAGE_S = 60.0


def plan(random: Random, *, short: bool) -> list[Fault]:
    """Return the faults of one run in random order.

    A `short` plan has one fault per component. The long plan has every kind of fault, also stops the broker
    for a minute, and repeats random kinds until there are 60 faults. In both, one service hangs.
    """
    components = _group_faults_by_component(random)
    if short:
        drawn = [random.choice(kinds) for kinds in components]
    else:
        drawn = [kind for kinds in components for kind in kinds]
        drawn.append(StoppedServer("broker stopped for a minute", BROKER, lasts_s=_LONG_OUTAGE_S))
        while len(drawn) < MIN_FAULTS:
            # The component is chosen first: there are many kinds for links and few for the relay.
            drawn.append(random.choice(random.choice(_group_faults_by_component(random))))
    random.shuffle(drawn)
    drawn.insert(random.randrange(len(drawn)), HungProcess(random.choice(SERVICES)))
    return drawn


def _group_faults_by_component(random: Random) -> list[list[Fault]]:
    return [
        list_gateway_faults(),
        list_service_faults(),
        list_relay_faults(),
        list_broker_faults(),
        list_link_faults(random),
        list_postgres_faults(),
        list_message_faults(),
        list_department_faults(),
    ]
