"""Cursors that clients hold: what was given out once leads to the same place for ever."""

from datetime import UTC, date, datetime
from typing import Any
from uuid import UUID

import pytest

from chassis.cursors import Cursors
from contracts.intake.views.cases import PageOrder
from services.dispatch.work_order import queries as orders
from services.governance import paging
from services.intake.case.lists import filters as cases
from services.intake.figures import queries as figures
from services.notify.message import listing as messages

AT = datetime(2012, 6, 18, 12, 15, 0, 123456, tzinfo=UTC)
ID = UUID("0192f0c1-2d3e-7f40-8a5b-6c7d8e9f0a1b")
_TIME = "WyIyMDEyLTA2LTE4VDEyOjE1OjAwLjEyMzQ1NloiL"


@pytest.mark.parametrize(
    ("cursors", "place", "text"),
    [
        (
            cases.CURSORS,
            (AT, ID, PageOrder.OLDEST),
            f"{_TIME}CIwMTkyZjBjMS0yZDNlLTdmNDAtOGE1Yi02YzdkOGU5ZjBhMWIiLCJvbGRlc3QiXQ",
        ),
        (
            orders._CURSORS,
            (AT, ID, PageOrder.NEWEST),
            f"{_TIME}CIwMTkyZjBjMS0yZDNlLTdmNDAtOGE1Yi02YzdkOGU5ZjBhMWIiLCJuZXdlc3QiXQ",
        ),
        (
            cases.CURSORS,
            (AT, ID, PageOrder.DUE, True, AT),
            f"{_TIME}CIwMTkyZjBjMS0yZDNlLTdmNDAtOGE1Yi02YzdkOGU5ZjBhMWIiLCJkdWUiLHRydWUsIjIwMTItMDYtMThUMTI6MTU6MDAuMTIzNDU2WiJd",
        ),
        (paging.CURSORS, (AT, ID), f"{_TIME}CIwMTkyZjBjMS0yZDNlLTdmNDAtOGE1Yi02YzdkOGU5ZjBhMWIiXQ"),
        (messages.CURSORS, (AT, 7), f"{_TIME}Ddd"),
        (
            figures._CURSORS,
            (date(2012, 6, 18), ID),
            "WyIyMDEyLTA2LTE4IiwiMDE5MmYwYzEtMmQzZS03ZjQwLThhNWItNmM3ZDhlOWYwYTFiIl0",
        ),
    ],
    ids=["cases", "orders", "cases by due time", "governance", "messages", "figures"],
)
def test_a_cursor_has_the_form_that_it_always_had(cursors: Cursors[Any], place: Any, text: str) -> None:
    assert cursors.encode(place) == text
    decoded = cursors.decode(text)
    assert decoded is not None
    assert decoded[: len(place)] == place
