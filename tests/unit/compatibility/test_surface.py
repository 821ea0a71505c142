"""What is a break of metrics, environment variables and roles."""

from typing import Any

import pytest

from devtools.compatibility.surface import find_breaks

SURFACE: dict[str, Any] = {
    "commands": {},
    "packages": {},
    "metrics": {"counter steps": ["step"]},
    "variables": ["QIAOTOU_MODE"],
    "roles": {"GET /cases": ["clerk", "resident"], "GET /me": None},
}


def after(**today: Any) -> list[str]:
    return [f"{each.where}: {each.what}" for each in find_breaks(SURFACE, {**SURFACE, **today})]


@pytest.mark.parametrize(
    ("today", "said"),
    [
        ({"metrics": {"counter step": ["step"]}}, "counter steps: the metric is gone"),
        ({"metrics": {"gauge steps": ["step"]}}, "counter steps: the metric is gone"),
        ({"metrics": {"counter steps": ["taken"]}}, "counter steps step: the label is gone"),
        ({"variables": ["QIAOTOU_KIND"]}, "QIAOTOU_MODE: the variable is gone"),
        ({"roles": {"GET /cases": ["clerk"], "GET /me": None}}, "GET /cases resident: the role is gone"),
        ({"roles": {"GET /cases": None, "GET /me": ["clerk"]}}, "GET /me any: the role is gone"),
    ],
)
def test_what_others_rely_on_stays(today: dict[str, Any], said: str) -> None:
    assert after(**today) == [said]


def test_what_is_added_is_no_break() -> None:
    assert (
        after(
            metrics={"counter steps": ["step", "community"], "gauge open": []},
            variables=["QIAOTOU_KIND", "QIAOTOU_MODE"],
            roles={"GET /cases": ["clerk", "resident", "archivist"], "GET /me": None, "GET /new": []},
        )
        == []
    )
