"""The event types to which each service subscribes."""

import re
from functools import cache

# The streams that each service subscribes to. They are whole: an event of an unknown type only advances the
# cursor.
STREAMS: dict[str, tuple[str, ...]] = {
    "registry": (
        "governance.roll.#",
        "governance.election.#",
        "governance.courtyard.#",
        "intake.alarm.#",
        "intake.announcement.#",
        "intake.approval.#",
        "intake.incident.#",
        "notify.notices.#",
    ),
    "intake": ("registry.#", "dispatch.work_order.#", "governance.resolution.#"),
    "dispatch": ("registry.#", "intake.case.#"),
    "governance": ("registry.#", "intake.case.#"),
    "notify": (
        "registry.#",
        "intake.case.#",
        "intake.incident.#",
        "intake.week.#",
        "dispatch.work_order.#",
        "governance.vote.#",
        "governance.election.#",
        "governance.topic.#",
        "governance.task.#",
        "governance.meeting.#",
        "governance.departure.#",
    ),
}

# Sources whose events are never deleted: a later service has to know every place, department and calendar.
KEPT_SOURCES = frozenset({"registry"})
# Except those whose type begins so: they only tell somebody of something, or hold encrypted names.
PASSING_TYPES = (
    "registry.announcement.",
    "registry.committee.",
    "registry.courtyard.",
    "registry.local_staff.",
    "registry.party.",
    "registry.person.changed.",
    "registry.roll_call.",
    "registry.care.",
    "registry.update.",
    "registry.watch.",
)


@cache
def is_subscribed(service: str, type_: str) -> bool:
    """Return whether a service's queues are bound to an event type; `#` matches any words, `*` one."""
    return any(
        re.fullmatch(re.escape(pattern).replace(r"\#", ".*").replace(r"\*", "[^.]+"), type_)
        for pattern in STREAMS.get(service, ())
    )
