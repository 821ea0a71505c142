"""Runs the panels of `deploy/panels.py` against Prometheus, for the operations page."""

import math
import time
from collections.abc import Mapping
from datetime import UTC, datetime
from enum import StrEnum
from typing import NamedTuple

import msgspec
import requests
import structlog

from contracts.vocabulary import Name
from deploy.panels import DISK_DAYS_LEFT, PANELS, WINDOW, GraphPanel, GraphUnit
from gateway.operations.prometheus import fetch
from gateway.operations.words import list_part_names
from gateway.settings import GatewaySettings

log = structlog.get_logger()

# For all queries of one request. They run one after another, so that graphs take at most one core.
_TIMEOUT_S = 15.0
_MINUTE, _HOUR, _DAY = 60, 3600, 86400


class GraphPeriod(StrEnum):
    """How much time the graphs cover."""

    HOUR = "hour"
    DAY = "day"
    WEEK = "week"


class GraphsState(StrEnum):
    """Whether there are graphs.

    `not_running` means that the cell's own Prometheus is not running. `unreachable` means that the Prometheus
    at `QIAOTOU_PROMETHEUS_URL` cannot be reached. `failed` means that Prometheus answers too slowly or with
    an error.
    """

    OK = "ok"
    NOT_RUNNING = "not_running"
    UNREACHABLE = "unreachable"
    FAILED = "failed"


class GraphsQuery(msgspec.Struct, frozen=True, kw_only=True):
    """A period that ends at `until`, by default now."""

    period: GraphPeriod = GraphPeriod.HOUR
    until: datetime | None = None


class GraphLine(msgspec.Struct, frozen=True, kw_only=True):
    """A line with a value for each of the `times`; null where nothing was measured."""

    code: str
    name: Name
    values: tuple[float | None, ...]


class Graph(msgspec.Struct, frozen=True, kw_only=True):
    """One graph. Its rates and means cover the `window_s` before each point."""

    code: str
    title: Name
    hint: Name
    unit: GraphUnit
    logarithmic: bool
    window_s: int
    lines: tuple[GraphLine, ...]


class Graphs(msgspec.Struct, frozen=True, kw_only=True):
    """The graphs of a period; `times` are in seconds since the epoch.

    `disk_days_left` extends the trend of the week before the period's end. It needs six hours of data, and is
    at most 3650.
    """

    state: GraphsState
    times: tuple[int, ...]
    graphs: tuple[Graph, ...]
    disk_days_left: float | None


class _Resolution(NamedTuple):
    length_s: int
    step_s: int
    # Longer than a step by at least one scrape, so that nothing falls between two points.
    window_s: int
    smooth_window_s: int


_RESOLUTIONS = {
    GraphPeriod.HOUR: _Resolution(_HOUR, 15, _MINUTE, 5 * _MINUTE),
    GraphPeriod.DAY: _Resolution(_DAY, 5 * _MINUTE, 6 * _MINUTE, 30 * _MINUTE),
    GraphPeriod.WEEK: _Resolution(7 * _DAY, 30 * _MINUTE, 31 * _MINUTE, 2 * _HOUR),
}


class _Series(msgspec.Struct):
    metric: dict[str, str]
    values: list[tuple[float, str]]


class _Matrix(msgspec.Struct):
    result: list[_Series]


class _Prometheus:
    """Range queries that share one deadline."""

    def __init__(self, url: str) -> None:
        self._url = url
        self._deadline = time.monotonic() + _TIMEOUT_S

    def query(self, expression: str, times: range) -> list[_Series]:
        """Evaluate an expression at these times. Raises: RequestException, MsgspecError."""
        params = {"query": expression, "start": str(times[0]), "end": str(times[-1]), "step": str(times.step)}
        timeout_s = max(0.001, self._deadline - time.monotonic())
        return fetch(self._url, "query_range", _Matrix, params, timeout_s=timeout_s).result


def read_graphs(settings: GatewaySettings, query: GraphsQuery, *, names: Mapping[str, Name]) -> Graphs:
    """Return the graphs, or why there are none. `names` are those of the departments."""
    url = settings.prometheus_url or settings.own_prometheus
    state = GraphsState.UNREACHABLE if settings.prometheus_url else GraphsState.NOT_RUNNING
    try:
        return _read_all(_Prometheus(url), query, names)
    except (requests.ReadTimeout, requests.HTTPError, msgspec.MsgspecError) as error:
        # The error's text has the URL, which may hold a password.
        log.warning("operations.graphs_failed", error=type(error).__name__)
        state = GraphsState.FAILED
    except (OSError, ValueError) as error:
        log.info("operations.prometheus_unreachable", error=type(error).__name__)
    return Graphs(state=state, times=(), graphs=(), disk_days_left=None)


def _read_all(prometheus: _Prometheus, query: GraphsQuery, names: Mapping[str, Name]) -> Graphs:
    """Query Prometheus for every graph of the period."""
    resolution = _RESOLUTIONS[query.period]
    # Prometheus has the machine's time, also where a demo has moved the cell's clock.
    now = datetime.now(UTC)
    # Whole steps keep the curves from changing shape with each refresh.
    end = int(min(query.until or now, now).timestamp()) // resolution.step_s * resolution.step_s
    times = range(end - resolution.length_s, end + 1, resolution.step_s)
    graphs = []
    for panel in PANELS:
        window_s = resolution.smooth_window_s if panel.smooth else resolution.window_s
        found = prometheus.query(panel.expression.replace(WINDOW, f"{window_s}s"), times)
        values = {each.metric.get(panel.label, ""): _align_values(each, times) for each in found}
        graphs.append(_build_graph(panel, values, window_s=window_s, names=names))
    days = (_align_values(each, times)[-1] for each in prometheus.query(DISK_DAYS_LEFT, times[-1:]))
    return Graphs(
        state=GraphsState.OK, times=tuple(times), graphs=tuple(graphs), disk_days_left=next(days, None)
    )


def _align_values(series: _Series, times: range) -> tuple[float | None, ...]:
    """Return a value for each time, rounded to four significant digits; None if it is missing or NaN."""
    known = {at: float(f"{float(text):.4g}") for at, text in series.values if math.isfinite(float(text))}
    return tuple(map(known.get, times))


def _build_graph(
    panel: GraphPanel,
    values: Mapping[str, tuple[float | None, ...]],
    *,
    window_s: int,
    names: Mapping[str, Name],
) -> Graph:
    """Build a panel's graph from the values of its lines."""
    known = {**names, **list_part_names(values), **panel.lines}
    codes = [*sorted(values.keys() - panel.lines.keys()), *(each for each in panel.lines if each in values)]
    return Graph(
        code=panel.code,
        title=panel.title,
        hint=panel.hint,
        unit=panel.unit,
        logarithmic=panel.logarithmic,
        window_s=window_s,
        lines=tuple(
            GraphLine(code=code, name=known.get(code) or Name(zh=code, en=code), values=values[code])
            for code in codes
        ),
    )
