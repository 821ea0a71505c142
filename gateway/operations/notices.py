"""Decides which alerts to send: each once when it begins, and once when it is resolved. Pure."""

from collections.abc import Collection, Iterable
from datetime import datetime, timedelta
from typing import NamedTuple

from gateway.operations.answers import Operations, Urgency

# An alert, and the code of the process or department that it is about.
Key = tuple[str, str]
PROMETHEUS_DOWN = "PrometheusDown"

# Alerts that begin within this time are sent in one notice.
GATHERING = timedelta(seconds=30)
# What is back sooner was never over.
CALM = timedelta(minutes=2)
_TOGETHER = timedelta(minutes=1)


class Notice(NamedTuple):
    """The new and the resolved alerts for the next e-mail."""

    begun: tuple[Key, ...]
    over: tuple[Key, ...]

    def __bool__(self) -> bool:
        return bool(self.begun or self.over)


class Notices:
    """Tracks which alerts have been sent. `told` initially lists the alerts sent by an earlier process."""

    def __init__(self, told: Iterable[Key] = ()) -> None:
        self.told = set(told)
        self._begun: dict[Key, datetime] = {}
        self._gone: dict[Key, datetime] = {}

    def due(self, state: Operations, holding: Collection[Key]) -> Notice:
        """Return the alerts that must be sent now.

        `holding` has every alert whose condition is true, even if it has not lasted long enough to fire:
        after a restart, its start time is unknown.
        """
        fires = [
            (problem.alert, each.code)
            for problem in state.problems
            if problem.urgency is not Urgency.EARLY
            for each in problem.affected
        ]
        new = [key for key in fires if key not in self.told]
        self._begun = {key: self._begun.get(key, state.at) for key in new}
        gone = sorted(self.told.difference(holding))
        if (PROMETHEUS_DOWN, "") in holding:
            # While Prometheus is down, its alerts are missing but may not have ended.
            watched = {each.alert for each in state.alerts}
            gone = [key for key in gone if key[0] in watched]
        self._gone = {key: self._gone.get(key, state.at) for key in gone}
        is_time = any(state.at - since >= GATHERING for since in self._begun.values())
        is_over = any(state.at - since >= CALM for since in self._gone.values())
        return Notice(
            begun=tuple(new) if is_time else (),
            over=tuple(key for key in gone if is_over and state.at - self._gone[key] >= _TOGETHER),
        )

    def sent(self, notice: Notice) -> None:
        """Record that a notice was sent."""
        self.told.update(notice.begun)
        self.told.difference_update(notice.over)
