"""Derives the status of processes, queues and disks from health checks and metrics."""

from collections import defaultdict
from collections.abc import Callable, Iterable, Mapping, Sequence
from datetime import datetime, timedelta

from msgspec.structs import replace

from contracts.naming import (
    PARTITIONS,
    name_command_queue,
    name_department_queue,
    name_inbox_queue,
    name_query_queue,
    name_reply_queue,
)
from contracts.topology import RPC_SERVICES
from gateway.operations.answers import DepartmentQueue, Disk, ProcessView, ServiceQueues
from gateway.operations.probes import BROKER, Probe
from gateway.operations.samples import Sample

DATABASE = "database"
UP, UNREAD, FREE = "up", "qiaotou_department_unread_messages", "qiaotou_disk_free_bytes"
MESSAGES, CONSUMERS = "rabbitmq_detailed_queue_messages", "rabbitmq_detailed_queue_consumers"
BROKER_ALARMS = {
    "rabbitmq_alarms_memory_used_watermark": "memory alarm",
    "rabbitmq_alarms_free_disk_space_watermark": "disk alarm",
    "rabbitmq_alarms_file_descriptor_limit": "no file descriptors left",
}
_BROKER_DISK, _BROKER_VERSION = "rabbitmq_disk_space_available_bytes", "rabbitmq_build_info"
_BROKER_UPTIME, _BROKER_TERMS = "rabbitmq_erlang_uptime_seconds", "rabbitmq_raft_term_total"
_UNSENT, _OLDEST = "qiaotou_outbox_unsent_messages", "qiaotou_outbox_oldest_seconds"
_WAITING, _PARKED = "qiaotou_inbox_waiting_events", "qiaotou_inbox_parked_messages"
# What Prometheus is asked for.
METRICS = (
    *(UP, MESSAGES, CONSUMERS, _UNSENT, _OLDEST, _WAITING, _PARKED),
    *(_BROKER_DISK, _BROKER_VERSION, _BROKER_UPTIME, _BROKER_TERMS, *BROKER_ALARMS),
)
_COUNTED_AFTER_S = 45
POSTGRES, MEDIA = "postgres", "media"
_DISPATCH = "dispatch"
_DEPARTMENT = name_department_queue("")
# Its queue is for trying things out, and nobody has to read it.
_SANDBOX = "SBX"


class Queues:
    """The messages and consumers of each queue."""

    def __init__(self, samples: Iterable[Sample]) -> None:
        self._values: dict[str, dict[str, float]] = defaultdict(dict)
        for each in samples:
            if each.name in {MESSAGES, CONSUMERS}:
                self._values[each.labels["queue"]][each.name] = each.value

    def total(self, names: Iterable[str], what: str) -> int | None:
        """Return the sum of a metric over some queues, or None if the broker reports none of them."""
        read_gauge = [self._values[name][what] for name in names if what in self._values.get(name, {})]
        return int(sum(read_gauge)) if read_gauge else None

    def list_reply_queues(self) -> list[str]:
        """Return the names of the queues in which the departments' messages wait for dispatch."""
        return [name for name in self._values if name.startswith(name_reply_queue(""))]

    def departments(self) -> list[DepartmentQueue]:
        """Return the queue of each department."""
        names = {
            name: name.removeprefix(_DEPARTMENT) for name in self._values if name.startswith(_DEPARTMENT)
        }
        return [
            DepartmentQueue(
                code=code,
                messages=self.total([name], MESSAGES) or 0,
                consumers=self.total([name], CONSUMERS) or 0,
                unread_since=None,
                replies=self.total([name_reply_queue(code)], MESSAGES) or 0,
            )
            for name, code in sorted(names.items())
            if code.isalpha() and code != _SANDBOX
        ]


def have_queues_stopped(values: Mapping[str, float]) -> bool:
    """Return whether the broker's metrics say that none of its quorum queues runs."""
    # The metric sums the queues' Raft terms, and a running queue's term is at least 1. A broker that has just
    # started reports 0 until it has counted them.
    return values.get(_BROKER_TERMS) == 0 and values.get(_BROKER_UPTIME, 0) >= _COUNTED_AFTER_S


def describe_broker(probes: Sequence[Probe], samples: Sequence[Sample], now: datetime) -> Probe:
    """Return the broker's health. It is up if a process is connected to it, or Prometheus has reached it."""
    own = [each for each in samples if each.labels.get("process") == BROKER]
    values = {each.name: each.value for each in own}
    connected = [each.health["broker"] for each in probes if "broker" in each.health]
    versions = (each.labels["rabbitmq_version"] for each in own if each.name == _BROKER_VERSION)
    uptime = values.get(_BROKER_UPTIME)
    return Probe(
        process=BROKER,
        # If neither a process nor Prometheus says anything about the broker, it counts as up.
        up=any(connected) or bool(values.get(UP, not connected)),
        health={
            "messages": not any(map(values.get, BROKER_ALARMS)),
            "queues": not have_queues_stopped(values),
        },
        version=next(versions, None),
        since=None if uptime is None else now - timedelta(seconds=uptime),
    )


def describe_processes(probes: Sequence[Probe]) -> tuple[ProcessView, ...]:
    """Return the status of each process, and of the database as the processes report it."""
    seen = [each.health[DATABASE] for each in probes if DATABASE in each.health]
    ours = [
        ProcessView(
            code=each.process,
            up=each.up,
            since=each.since,
            version=each.version,
            failing=tuple(name for name, well in each.health.items() if not well),
        )
        for each in probes
    ]
    return (*ours, ProcessView(code=POSTGRES, up=any(seen), since=None, version=None, failing=()))


def describe_services(samples: Sequence[Sample], queues: Queues) -> tuple[ServiceQueues, ...]:
    """Return the message counts of each service."""

    def read_gauge(metric: str, label: str, service: str) -> int | None:
        found = [each.value for each in samples if each.name == metric and each.labels.get(label) == service]
        return int(max(found)) if found else None

    def of(service: str) -> ServiceQueues:
        names = [name_command_queue(service), name_query_queue(service)]
        names += [name_inbox_queue(service, partition) for partition in range(PARTITIONS)]
        replies = queues.list_reply_queues() if service == _DISPATCH else []
        return ServiceQueues(
            code=service,
            messages=queues.total([*names, *replies], MESSAGES),
            consumers=queues.total(names, CONSUMERS),
            unsent=read_gauge(_UNSENT, "database", service),
            unsent_for_s=read_gauge(_OLDEST, "database", service),
            waiting=read_gauge(_WAITING, "service", service),
            parked=read_gauge(_PARKED, "service", service),
        )

    return tuple(map(of, RPC_SERVICES))


def describe_disks(samples: Iterable[Sample]) -> tuple[Disk, ...]:
    """Return the free space of each disk."""
    return tuple(
        Disk(code=each.labels["process"], free_bytes=int(each.value)) for each in samples if each.name == FREE
    )


def build_own_samples(
    probes: Iterable[Probe], samples: Iterable[Sample], free_bytes: Callable[[], int]
) -> list[Sample]:
    """Return the samples of disks and processes for `checks.yml`."""
    found = [Sample(FREE, {"process": MEDIA}, free_bytes())]
    found += [Sample(FREE, each.labels, each.value) for each in samples if each.name == _BROKER_DISK]
    for each in probes:
        found.append(Sample(UP, {"process": each.process}, each.up))
        found += [
            Sample(f"health_{name}", {"process": each.process}, well) for name, well in each.health.items()
        ]
    return found


def build_unread_samples(departments: Iterable[DepartmentQueue]) -> list[Sample]:
    """Return the queue length of each department whose software has stopped."""
    return [
        Sample(UNREAD, {"queue": name_department_queue(each.code)}, each.messages)
        for each in departments
        if not (each.consumers or each.without_software)
    ]


def track_unread_queues(
    departments: Iterable[DepartmentQueue], since: Mapping[str, datetime]
) -> tuple[DepartmentQueue, ...]:
    """Return the department queues, each with the time since which it has had no consumer."""
    return tuple(replace(each, unread_since=since.get(each.code)) for each in departments)
