"""Short-term history for alerts: when conditions began, and how much counters have increased."""

from collections import deque
from collections.abc import Collection, Iterable, Mapping, Sequence
from datetime import datetime, timedelta
from types import MappingProxyType

from gateway.operations.samples import Sample, Selector

NOTHING: Mapping[str, datetime] = MappingProxyType({})
_MAX_AGE, _APART = timedelta(minutes=5), timedelta(seconds=15)


class ConditionStarts:
    """Tracks when each condition became true."""

    def __init__(self) -> None:
        self._first: dict[tuple[str, str], datetime] = {}

    def note(
        self, what: str, codes: Collection[str], now: datetime, *, known: Mapping[str, datetime] = NOTHING
    ) -> dict[str, datetime]:
        """Record the codes for which a condition is now true; return when it began for each.

        `known` gives start times that lie before the first observation.
        """
        for key in [key for key in self._first if key[0] == what and key[1] not in codes]:
            del self._first[key]
        return {code: self._first.setdefault((what, code), known.get(code, now)) for code in codes}


class CounterHistory:
    """The counter values of the last five minutes."""

    def __init__(self, metrics: Collection[str]) -> None:
        self._metrics = metrics
        self._seen: deque[tuple[datetime, list[Sample]]] = deque()
        self._now: list[Sample] = []

    def note(self, samples: Iterable[Sample], now: datetime) -> None:
        """Record the current counter values."""
        self._now = [each for each in samples if each.name in self._metrics]
        if self._now and (not self._seen or now - self._seen[-1][0] >= _APART):
            self._seen.append((now, self._now))
        while self._seen and now - self._seen[0][0] > _MAX_AGE:
            self._seen.popleft()

    def increase(self, selector: Selector, within: timedelta) -> float:
        """Return the increase of counters within a period; a counter that was reset counts from zero."""
        if not self._seen or not self._now:
            return 0
        earliest = self._seen[-1][0] - within
        then = next(samples for at, samples in self._seen if at >= earliest)
        before = _index_values_by_labels(selector.of(then))
        now = _index_values_by_labels(selector.of(self._now))
        return sum(value - (old if (old := before.get(key, 0)) <= value else 0) for key, value in now.items())


def _index_values_by_labels(samples: Sequence[Sample]) -> dict[frozenset[tuple[str, str]], float]:
    return {frozenset(each.labels.items()): each.value for each in samples}
