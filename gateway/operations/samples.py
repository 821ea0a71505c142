"""Parses and selects the Prometheus samples that processes export."""

import re
from collections.abc import Iterable, Mapping

import msgspec
from prometheus_client.parser import text_string_to_metric_families


class Sample(msgspec.Struct, frozen=True):
    """One value of a metric."""

    name: str
    labels: Mapping[str, str]
    value: float


class Pattern(msgspec.Struct, frozen=True):
    """A label matcher: a pattern that the whole label value must, or must not, match."""

    label: str
    text: str
    wanted: bool = True


class Selector(msgspec.Struct, frozen=True):
    """A Prometheus selector: a metric name and label matchers."""

    metric: str
    patterns: tuple[Pattern, ...] = ()

    def of(self, samples: Iterable[Sample]) -> list[Sample]:
        """Return the samples that match."""
        return [each for each in samples if each.name == self.metric and self._matches(each.labels)]

    def _matches(self, labels: Mapping[str, str]) -> bool:
        return all(
            (re.fullmatch(each.text, labels.get(each.label, "")) is not None) is each.wanted
            for each in self.patterns
        )


def parse(text: str, *, wanted: frozenset[str]) -> list[Sample]:
    """Parse the samples of the `wanted` metrics, skipping all others."""
    lines = [line for line in text.splitlines() if re.split(r"[{ ]", line, maxsplit=1)[0] in wanted]
    families = text_string_to_metric_families("\n".join([*lines, ""]))
    return [Sample(each.name, each.labels, each.value) for family in families for each in family.samples]
