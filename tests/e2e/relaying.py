"""One person sends something, and the next person who needs it finds it where their page would show it.

`web/tests/wordsArrive.test.ts` checks that a case's page shows every field of `shown_words.json`.
"""

import json
from collections.abc import Callable, Iterator, Mapping
from pathlib import Path
from typing import Any, NamedTuple

from tests.e2e.conftest import District
from tests.e2e.district import a_word, eventually
from tests.e2e.operations import OPERATIONS
from tests.e2e.walking import DISPATCHER, Trail

_SHOWN = json.loads((Path(__file__).parents[1] / "support" / "shown_words.json").read_text("utf-8"))


class Answer(NamedTuple):
    """A field's value, and what its reader finds, if that differs. Either may be a function of the relay."""

    value: Any
    found: Any


class Move(NamedTuple):
    """Somebody sends an operation, and `reader` needs every answer.

    `more` has the fields that nobody reads, and `then` brings the case to its reader. With `step`, only the
    lines of the story that have this step count.
    """

    by: str
    operation: str
    answers: Mapping[str, Any]
    reader: str
    step: str = ""
    more: Mapping[str, Any] = {}
    then: Callable[[Relay], object] | None = None


Step = Move | Callable[["Relay"], object]


def word(_: Relay) -> str:
    """Return words that nobody else has written."""
    return f"写了{a_word()}"


class Relay:
    """The people of one case."""

    def __init__(self, district: District) -> None:
        self.trail = Trail(district)
        self.case_id = ""
        self.notes: dict[str, str] = {}

    def run(self, steps: tuple[Step, ...]) -> None:
        """Take the steps in turn; those that are no moves bring the case to where the next one starts."""
        for step in steps:
            if isinstance(step, Move):
                self._relay(step)
            else:
                step(self)

    def _relay(self, move: Move) -> None:
        sent, needed = {name: self._resolve(each) for name, each in move.more.items()}, {}
        for name, each in move.answers.items():
            sent[name] = self._resolve(each.value if isinstance(each, Answer) else each)
            needed[name] = self._resolve(each.found) if isinstance(each, Answer) else _text(name, sent[name])
        self._send(move, sent)
        if move.then:
            move.then(self)

        def look() -> tuple[list[str], str]:
            page = " ".join(self._read(move.reader, move.step))
            return [f"{move.operation}.{name}" for name, text in needed.items() if text not in page], page

        eventually(look, lambda seen: not seen[0], 30)

    def _resolve(self, value: Any) -> Any:
        return value(self) if callable(value) else value

    def _send(self, move: Move, fields: dict[str, Any]) -> None:
        template = OPERATIONS[move.operation].path
        ids = {"case_id": self.case_id, **self.notes}
        if "{order_id}" in template:
            ids["order_id"] = eventually(lambda: self._find_order(move.by), bool)
        body: dict[str, Any] = {}
        for name, value in fields.items():
            outer, _, inner = name.rpartition(".")
            if f"{{{name}}}" not in template:
                (body.setdefault(outer, {}) if outer else body)[inner] = value
        answer = self.trail.person(move.by).post(template.format_map(fields | ids), body)
        assert answer.ok, f"{move.operation}: {answer.text}"
        self.case_id = self.case_id or answer.json()["case_id"]

    def _find_order(self, login: str) -> str:
        """Return the id of the newest order, or of an officer's own; empty while there is none."""
        code = login.removeprefix("officer-").upper() if login.startswith("officer-") else ""
        orders = self.trail.person(DISPATCHER).get(f"/cases/{self.case_id}/orders").json()["items"]
        own = (each for each in orders if code in ("", each["department"], *each["co_handlers"]))
        return next((str(each["order_id"]) for each in own), "")

    def _read(self, login: str, step: str) -> Iterator[str]:
        """Yield the fields that somebody's page of the case shows."""

        def get(path: str) -> Any:
            answer = self.trail.person(login).get(path)
            return answer.json() if answer.ok else {}

        case = f"/cases/{self.case_id}"
        timeline, orders = get(f"{case}/timeline"), get(f"{case}/orders").get("items", [])
        if login.startswith("officer-") and (order := get(f"/department/orders/{self._find_order(login)}")):
            orders.append(order)
        yield from _read_story(timeline, orders, step)
        if not step:
            yield from _pick(get(case), "case")
            for note in get(f"{case}/notes").get("items", []):
                yield from _pick(note, "note")


def _read_story(timeline: dict[str, Any], orders: list[dict[str, Any]], step: str) -> Iterator[str]:
    for entry in timeline.get("entries", []):
        if step in ("", entry["step"]):
            resolution = timeline.get("resolutions", {}).get(entry["detail"].get("resolution_id"))
            yield from _pick(entry | entry["detail"] | ({"text": resolution} if resolution else {}), "detail")
    for order in orders:
        for entry in order.get("history", []):
            if step in ("", entry["step"]):
                yield from _pick(entry | entry["detail"], "detail", "order_detail")
        if not step:
            yield from _pick(order.get("ending") or {}, "detail")


def _pick(fields: dict[str, Any], *kinds: str) -> Iterator[str]:
    for name in {name for kind in kinds for name in _SHOWN[kind]} & fields.keys():
        yield f"{name}={json.dumps(fields[name]) if isinstance(fields[name], bool) else fields[name]}"


def _text(name: str, value: Any) -> str:
    """Return how a value stands among the fields that are shown. Words and codes may be under any name."""
    if isinstance(value, bool | int):
        return f"{name}={json.dumps(value)}"
    return ",".join(value) if isinstance(value, list) else str(value)
