"""A measured value, whether the gateway has measured it or Prometheus."""

from collections.abc import Mapping

import msgspec


class Sample(msgspec.Struct, frozen=True):
    """One value of a metric."""

    name: str
    labels: Mapping[str, str]
    value: float
