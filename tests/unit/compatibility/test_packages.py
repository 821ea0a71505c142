"""What is a break of a package."""

from typing import Any

import pytest

from devtools.compatibility.packages import iter_javascript_names, iter_python_names
from devtools.compatibility.surface import find_signature_breaks


class Order:
    def __init__(self, number: str) -> None:
        self.number = number

    def sign(self, by: str, at: int = 0, *, note: str = "") -> None: ...


class Renamed:
    def __init__(self, number: str) -> None:
        self.no = number

    def accept(self, by: str, at: int = 0, *, note: str = "") -> None: ...


class Wider(Order):
    def sign(self, by: str, at: int = 0, more: int = 0, *, note: str = "", new: str = "") -> None: ...  # type: ignore[override]


class Reordered(Order):
    def sign(self, at: int = 0, by: str = "", *, note: str = "") -> None: ...


class Stricter(Order):
    def sign(self, by: str, at: int, *, note: str = "", seal: str) -> None: ...  # type: ignore[override]


class Poorer(Order):
    def sign(self, by: str, at: int = 0) -> None: ...  # type: ignore[override]


class Lost(Exception):  # noqa: N818
    ...


class LinkLost(Lost): ...


class Alone(Exception):  # noqa: N818
    ...


def after(released: Any, today: Any) -> list[str]:
    there = [dict(iter_python_names("kit.It", each)) for each in (released, today)]
    return [f"{each.where}: {each.what}" for each in find_signature_breaks("name", *there)]


@pytest.mark.parametrize(
    ("today", "said"),
    [
        (Renamed, ["kit.It.number: the name is gone", "kit.It.sign(): the name is gone"]),
        (Reordered, ["kit.It.sign(): its parameters were in the order self, by, at"]),
        (Stricter, ["kit.It.sign().at: it has to be sent now", "kit.It.sign().seal: it has to be sent now"]),
        (Poorer, ["kit.It.sign().note: it is gone"]),
    ],
)
def test_what_a_program_calls_goes_on_working(today: type, said: list[str]) -> None:
    assert after(Order, today) == said


def test_what_is_added_is_no_break() -> None:
    assert after(Order, Wider) == []


def test_an_error_is_caught_by_the_same_class() -> None:
    assert after(LinkLost, Alone) == ["kit.It is a Lost: the name is gone"]


@pytest.mark.parametrize(
    ("today", "said"),
    [
        ("export function make(a) {\n", []),
        ("export async function make(b, c = 1) {\n", []),
        ("export function make(a, b) {\n", ["receipts.mjs make().argument 2: it has to be sent now"]),
        ("function make(a) {\n", ["receipts.mjs make(): the name is gone"]),
    ],
)
def test_the_same_in_javascript(today: str, said: list[str]) -> None:
    there = [dict(iter_javascript_names(each)) for each in ("export function make(choice) {\n", today)]
    assert [f"{each.where}: {each.what}" for each in find_signature_breaks("name", *there)] == said
