"""Reads alerts and current values from the HTTP API of Prometheus."""

import os
from collections.abc import Iterable, Mapping
from datetime import datetime

import msgspec
import requests

from gateway.operations.samples import Sample

_TIMEOUT_S = 3.0


class Alert(msgspec.Struct, frozen=True, rename="camel"):
    """One series for which a rule's condition has held since `active_at`."""

    labels: Mapping[str, str]
    active_at: datetime
    value: float


class Report(msgspec.Struct, frozen=True):
    """The alerts of each rule that Prometheus evaluates, and the latest values of some metrics."""

    alerts: Mapping[str, list[Alert]]
    samples: list[Sample]


class _Rule(msgspec.Struct):
    name: str
    health: str
    alerts: list[Alert] = []


class _Group(msgspec.Struct):
    rules: list[_Rule]


class _Groups(msgspec.Struct):
    groups: list[_Group]


class _Series(msgspec.Struct):
    metric: dict[str, str]
    value: tuple[float, float]


class _Vector(msgspec.Struct):
    result: list[_Series]


class _Answer(msgspec.Struct):
    data: msgspec.Raw


def fetch[T](url: str, path: str, kind: type[T], params: Mapping[str, str], *, timeout_s: float) -> T:
    """Return the data of an answer. Raises: OSError, ValueError; their text may hold the URL's password."""
    answer = requests.get(
        f"{url.rstrip('/')}/api/v1/{path}",
        params=params,
        timeout=timeout_s,
        verify=os.environ.get("SSL_CERT_FILE") or True,
    )
    answer.raise_for_status()
    data = msgspec.json.decode(answer.content, type=_Answer).data
    # Prometheus writes numbers as text.
    return msgspec.json.decode(data, type=kind, strict=False)


def fetch_report(url: str, metrics: Iterable[str]) -> Report | None:
    """Return the alerts and the values of `metrics`; None if Prometheus does not answer."""
    any_metric = "|".join(metrics)
    query = f'{{__name__=~"{any_metric}"}}'
    try:
        groups = fetch(url, "rules", _Groups, {"type": "alert"}, timeout_s=_TIMEOUT_S).groups
        series = fetch(url, "query", _Vector, {"query": query}, timeout_s=_TIMEOUT_S).result
    except OSError, ValueError, msgspec.MsgspecError:
        return None
    evaluated = [rule for group in groups for rule in group.rules if rule.health != "err"]
    return Report(
        alerts={rule.name: rule.alerts for rule in evaluated},
        # A series' `value` is a pair of a time and a number.
        samples=[Sample(each.metric["__name__"], each.metric, each.value[1]) for each in series],
    )
