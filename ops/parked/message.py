"""A message that could not be processed: what it blocks, and what can be done about it."""

from collections.abc import Iterable
from datetime import datetime, timedelta

import msgspec

from chassis.processing.settling import ReplayObstacle, find_replay_obstacle
from contracts.naming import name_department_queue
from contracts.topology import name_department_user

PARKED, DEAD = "parked", "dead"
REPLAYED, SKIPPED = "replayed", "skipped"
_REMEDIES = {
    ReplayObstacle.SENDER: "the broker checks the sender of messages on {queue} only when the sender "
    "publishes them. Ask the department to send it again, then skip this one",
    ReplayObstacle.FORK: "another event with its number was processed: compare both, then skip it",
    ReplayObstacle.UNKNOWN: "it has no ordering key, so no process of the cell has sent it: inspect it, then "
    "skip it",
}


class Parked(msgspec.Struct, frozen=True, kw_only=True):
    """A parked message or a dead letter, with the events of its aggregate that it blocks.

    `service` is the service that parked the message or, for a dead letter, the department's queue. `passed`
    is the aggregate's last sequence number that the service has processed.
    """

    service: str = ""
    message_key: str
    queue: str
    routing_key: str
    source: str | None
    aggregate: str | None
    sequence: int | None
    ordering_key: str | None
    type: str | None
    reason: str
    headers: dict[str, object]
    body: bytes
    state: str
    parked_at: datetime
    settled_at: datetime | None = None
    settled_by: str | None = None
    waiting: int = 0
    waiting_since: datetime | None = None
    passed: int = 0

    @property
    def key(self) -> str:
        """The key that identifies the message in commands; two services may have parked the same event."""
        return f"{self.service}/{self.message_key}"

    @property
    def is_open(self) -> bool:
        """Whether the message has been neither replayed nor skipped."""
        return self.state in (PARKED, DEAD)

    @property
    def holds(self) -> bool:
        """Whether the message blocks its aggregate. Conflicting events and dead letters never do."""
        return self.state == PARKED and self.sequence is not None and self.sequence > self.passed

    @property
    def held_back(self) -> int:
        """The number of later events that this message blocks."""
        return self.waiting if self.holds else 0

    @property
    def remedy(self) -> str | None:
        """Why the message must not be replayed and what to do instead; None if it can be replayed."""
        if self.state == DEAD:
            return None if self.ordering_key else _REMEDIES[ReplayObstacle.UNKNOWN]
        found = find_replay_obstacle(self.service, self)
        return None if found is None else _REMEDIES[found].format(queue=self.queue)

    def summary(self) -> dict[str, object]:
        """Return the message's fields, except its headers and body."""
        left_out = ("body", "headers", "message_key", "passed", "waiting", "waiting_since")
        facts = {name: getattr(self, name) for name in self.__struct_fields__ if name not in left_out}
        held = {"held_back": self.held_back, "held_since": self.waiting_since if self.holds else None}
        return {"key": self.key} | facts | held | {"holds": self.holds, "remedy": self.remedy}


class MessageFilter(msgspec.Struct, frozen=True, kw_only=True):
    """Selects messages; a field that is None matches all."""

    service: str | None = None
    department: str | None = None
    aggregate: str | None = None
    reason: str | None = None
    since: datetime | None = None

    def matches(self, each: Parked) -> bool:
        """Return whether a message passes the filter.

        The `aggregate` filter matches every message that mentions that case or order.
        """
        return (
            self.service in (None, each.service)
            and (self.department is None or _belongs_to_department(self.department, each))
            and (self.aggregate is None or _mentions_aggregate(self.aggregate, each))
            and (self.reason is None or self.reason.casefold() in each.reason.casefold())
            and (self.since is None or each.parked_at >= self.since)
        )


class MessageGroup(msgspec.Struct, frozen=True, kw_only=True):
    """The message that blocks an aggregate, and the number of events that wait for it."""

    first: Parked
    behind: int
    since: datetime | None


def group_by_aggregate(messages: Iterable[Parked]) -> list[MessageGroup]:
    """Return the first message of each aggregate, in the order in which they were parked.

    Messages that block nothing are returned one by one.
    """
    found = list(messages)
    holding: dict[tuple[str, str | None, str | None], list[Parked]] = {}
    for each in found:
        if each.holds:
            holding.setdefault(_get_aggregate_key(each), []).append(each)
    for held in holding.values():
        held.sort(key=lambda each: each.sequence or 0)
    result = []
    for each in found:
        held = holding.get(_get_aggregate_key(each), []) if each.holds else [each]
        if held[0] is each:
            behind = each.held_back + len(held) - 1
            result.append(MessageGroup(first=each, behind=behind, since=_find_blocked_since(each, held)))
    return result


def format_duration(time: timedelta) -> str:
    """Return e.g. `2 d 4 h`, `3 h 20 min`, `41 min` or `12 s`."""
    seconds = max(0, int(time.total_seconds()))
    days, hours, minutes = seconds // 86_400, seconds // 3600 % 24, seconds // 60 % 60
    if days:
        return f"{days} d {hours} h" if hours else f"{days} d"
    if hours:
        return f"{hours} h {minutes} min" if minutes else f"{hours} h"
    return f"{minutes} min" if minutes else f"{seconds} s"


def _find_blocked_since(each: Parked, held: list[Parked]) -> datetime | None:
    """Return when the first event began to wait behind a parked message, or None if none is waiting."""
    times = [other.parked_at for other in held[1:]]
    if each.held_back and each.waiting_since is not None:
        times.append(each.waiting_since)
    return min(times, default=None)


def _get_aggregate_key(each: Parked) -> tuple[str, str | None, str | None]:
    return each.service, each.source, each.aggregate


def _belongs_to_department(department: str, each: Parked) -> bool:
    return each.service == name_department_queue(department) or (
        each.headers.get("user-id") == name_department_user(department)
    )


def _mentions_aggregate(aggregate: str, each: Parked) -> bool:
    return aggregate in (each.aggregate, each.ordering_key) or aggregate.encode() in each.body
