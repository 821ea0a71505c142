"""Chooses the faults of a run and their order."""

from random import Random

from fault.faults.departments import department_kinds
from fault.faults.fault import Fault
from fault.faults.links import link_kinds
from fault.faults.messages import message_kinds
from fault.faults.processes import gateway_kinds, relay_kinds, service_kinds
from fault.faults.servers import BROKER, StoppedServer, broker_kinds, postgres_kinds

LEAST = 60
_LONG_OUTAGE_S = 60.0


def plan(random: Random, *, short: bool) -> list[Fault]:
    """Return the faults of one run in random order.

    A `short` plan has one fault per component. The long plan has every kind of fault, also stops the broker
    for a minute, and repeats random kinds until there are 60 faults.
    """
    components = _faults_by_component(random)
    if short:
        drawn = [random.choice(kinds) for kinds in components]
    else:
        drawn = [kind for kinds in components for kind in kinds]
        drawn.append(StoppedServer("broker stopped for a minute", BROKER, lasts_s=_LONG_OUTAGE_S))
        while len(drawn) < LEAST:
            # The component is chosen first: there are many kinds for links and few for the relay.
            drawn.append(random.choice(random.choice(_faults_by_component(random))))
    random.shuffle(drawn)
    return drawn


def _faults_by_component(random: Random) -> list[list[Fault]]:
    return [
        gateway_kinds(),
        service_kinds(),
        relay_kinds(),
        broker_kinds(),
        link_kinds(random),
        postgres_kinds(),
        message_kinds(),
        department_kinds(),
    ]
