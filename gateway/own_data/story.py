"""Puts a case into lines for a person's file.

Every field that holds prose gets a line, so new text fields of a case appear without a change here. A code,
a number or a date gets a line only if `texts.yml` has a label `field_…` for it. Pure.
"""

import re
from collections.abc import Iterator, Mapping
from datetime import datetime
from operator import itemgetter
from typing import NamedTuple
from uuid import UUID

import msgspec

from contracts.terms import TERMS
from contracts.vocabulary import Name
from gateway.own_data.views import JoinedCase, OwnReport
from gateway.site.words import Words

# Fields that people type are always included, even if they look like a code, such as the answer 302.
_TYPED = frozenset({"text", "question", "answer", "reason", "address"})
_PROSE = re.compile(r"[^\x00-\x7f]|(^| )[A-Za-z]+ ")
_STEP_NAMES = {**TERMS.life_cycles["order"].steps, **TERMS.life_cycles["case"].steps}


class StoryStep(NamedTuple):
    """A step of a case or of one of its orders, with what was written and decided in it."""

    at: datetime
    title: str
    lines: list[str]


class Story(NamedTuple):
    """The lines that tell a case: what was reported, the steps, and as `details` all remaining facts."""

    report: list[str]
    steps: list[StoryStep]
    details: list[str]


class _Field(NamedTuple):
    """A value to print. `name` is the field whose label it gets, or empty if it gets none."""

    name: str
    value: str

    @property
    def key(self) -> object:
        """The key for removing duplicates. Prose is compared by its value alone, so that it appears once."""
        return self.value if _PROSE.search(self.value) else self


class StoryWriter:
    """Turns cases into readable lines for the file of a person's own data, in the language of `words`.

    `texts` has the labels of fields and of their coded values, and `names` the names of departments.
    """

    def __init__(self, words: Words, texts: Mapping[str, Name], names: Mapping[str, Name]) -> None:
        self._words, self._texts, self._names = words, texts, names

    def write(self, case: OwnReport | JoinedCase) -> Story:
        """Return the story of a case. Its details leave out whatever the report or a step already says."""
        said = {"text": case.text, "address": case.address} if isinstance(case, OwnReport) else {}
        report = self._list_fields(said)
        steps = [(at, step, self._list_fields(detail)) for at, step, detail in _list_steps(case)]
        told = {each.key for each in report} | {each.key for *_, fields in steps for each in fields}
        record = msgspec.structs.replace(case.record, timeline=None)
        everything = self._list_fields(msgspec.to_builtins(msgspec.structs.replace(case, record=record)))
        details = {each.key: self._format(each) for each in everything if each.key not in told}
        return Story(
            report=[self._format(each) for each in report],
            steps=[
                StoryStep(at, self._name_step(step), [self._format(each) for each in fields])
                for at, step, fields in steps
            ],
            details=list(details.values()),
        )

    def _list_fields(self, value: object) -> list[_Field]:
        return list(self._walk(value, key="", label=""))

    def _walk(self, value: object, *, key: str, label: str) -> Iterator[_Field]:
        """Yield the values in a nested structure that are prose, or whose field has a label.

        `key` is the field that holds `value`, and `label` the nearest enclosing field that has a label.
        """
        has_label = f"field_{key}" in self._texts
        label = key if has_label else label
        if key == "building":
            return  # The address begins with its name.
        if isinstance(value, dict):
            for name, each in value.items():
                yield from self._walk(each, key=name, label=label)
        elif isinstance(value, list | tuple):
            for each in value:
                yield from self._walk(each, key=key, label=label)
        elif value not in {None, ""}:
            is_prose = key in _TYPED or _PROSE.search(str(value))
            if has_label or is_prose:
                yield _Field(label, str(value))

    def _format(self, field: _Field) -> str:
        """Return a field as a line with its label. A code is replaced by its name, if it has one."""
        if not field.name:
            return field.value
        if field.name == "department":
            known = self._names.get(field.value)
        else:
            known = self._texts.get(f"{field.name}_{field.value.lower()}")
        return self._words(f"field_{field.name}", value=self._words.of(known) if known else field.value)

    def _name_step(self, step: str) -> str:
        return self._words.of(_STEP_NAMES[step]) if step in _STEP_NAMES else step


def _list_steps(case: OwnReport | JoinedCase) -> list[tuple[datetime, str, dict[str, str]]]:
    """Return the time, name and details of each step of a case and of its orders, oldest first.

    Left out are facts that came too late to change the case, and the case's copy of an order's result.
    """
    timeline = case.record.timeline
    steps = []
    history = [entry for order in case.record.orders for entry in order.history]
    is_result_told = any(each.step == "complete" for each in history)
    for entry in timeline.entries if timeline else ():
        if entry.late or (is_result_told and entry.step == "work_order.completed"):
            continue
        detail = dict(entry.detail)
        if entry.step == "refuse":
            # Here the reason and the channel are codes, which the case has under these names.
            detail |= {"refusal": detail.pop("reason", ""), "lawful_channel": detail.pop("channel", "")}
        if timeline and "resolution_id" in detail:
            detail["text"] = timeline.resolutions.get(UUID(detail["resolution_id"]), "")
        steps.append((entry.at, entry.step, detail))
    steps += [(each.at, each.step, {"department": each.department, **each.detail}) for each in history]
    return sorted(steps, key=itemgetter(0))
